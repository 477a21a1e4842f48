package io.gossip.spring.boot.loadbalancer;

import io.gossip.spring.boot.loadbalancer.internal.BalancedService;
import io.gossip.spring.boot.loadbalancer.internal.Outcome;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.LoadBalancerLifecycle;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.cloud.client.loadbalancer.ResponseData;
import org.springframework.http.HttpStatusCode;
import org.springframework.util.ClassUtils;
import org.springframework.web.servlet.function.ServerResponse;

/** Tells a {@link BalancedService} when the calls of any client begin, and how they end. */
final class CallResults implements LoadBalancerLifecycle<Object, Object, ServiceInstance> {

    private static final boolean WEB_MVC = ClassUtils.isPresent(
            "org.springframework.web.servlet.function.ServerResponse", CallResults.class.getClassLoader());

    private final BalancedService service;

    CallResults(BalancedService service) {
        this.service = service;
    }

    @Override
    public void onStart(Request<Object> request) {}

    @Override
    public void onStartRequest(Request<Object> request, Response<ServiceInstance> chosen) {
        ServiceInstance instance = chosen.getServer();
        if (instance != null) {
            service.started(instance, request);
        }
    }

    @Override
    public void onComplete(CompletionContext<Object, ServiceInstance, Object> call) {
        Response<ServiceInstance> chosen = call.getLoadBalancerResponse();
        ServiceInstance instance = chosen != null && chosen.hasServer() ? chosen.getServer() : null;
        Request<Object> request = call.getLoadBalancerRequest();
        if (instance != null && request != null) {
            service.ended(instance, request, outcome(call));
        }
    }

    /** Spring Cloud reports any response as a success. A refused connection is left to {@link CallOutcomes}. */
    private static Outcome outcome(CompletionContext<Object, ServiceInstance, Object> call) {
        if (call.status() == CompletionContext.Status.SUCCESS) {
            HttpStatusCode status = status(call.getClientResponse());
            return status != null && status.is5xxServerError() ? Outcome.FAILED : Outcome.ANSWERED;
        }
        return CallFailure.of(call.getThrowable()) == CallFailure.BROKEN ? Outcome.FAILED : Outcome.UNRELATED;
    }

    private static @Nullable HttpStatusCode status(@Nullable Object response) {
        if (response instanceof ResponseData data) {
            return data.getHttpStatus();
        }
        return WEB_MVC && response instanceof ServerResponse ofGateway ? ofGateway.statusCode() : null;
    }
}
