package io.gossip.spring.boot.loadbalancer.retry;

import io.gossip.spring.boot.internal.Outcome;
import io.gossip.spring.boot.loadbalancer.internal.Attempts;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.gateway.server.mvc.common.MvcUtils;
import org.springframework.cloud.gateway.server.mvc.config.RouteProperties;
import org.springframework.cloud.gateway.server.mvc.handler.HandlerFunctionDefinition;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.servlet.function.HandlerFilterFunction;
import org.springframework.web.servlet.function.HandlerFunction;
import org.springframework.web.servlet.function.ServerRequest;
import org.springframework.web.servlet.function.ServerResponse;

/**
 * Repeats refused calls of the WebMVC gateway. Runs directly before its load balancer, and so inside a route's
 * {@code Retry} filter. A call with a body is not repeated: the body arrives only once, and the servlet API does not
 * tell whether the client has read a part of it.
 *
 * <p>To repeat calls after other failures, a route needs the filter {@code Retry} with
 * {@code org.springframework.web.client.ResourceAccessException} among its {@code exceptions}. If {@code spring-retry}
 * is on the class path, the application also needs
 * {@code spring.cloud.gateway.server.webmvc.use-framework-retry-filter=true}.
 */
final class RetryHandlerFilter implements HandlerFilterFunction<ServerResponse, ServerResponse> {

    private static final String BODY = MvcUtils.CLIENT_RESPONSE_INPUT_STREAM_ATTR;

    private final RefusedCalls calls;

    RetryHandlerFilter(RefusedCalls calls) {
        this.calls = calls;
    }

    @Override
    public ServerResponse filter(ServerRequest request, HandlerFunction<ServerResponse> next) throws Exception {
        boolean empty = request.servletRequest().getInputStream().isFinished();
        Attempts attempts = attemptsOf(request);
        ServerResponse response = calls.repeat(attempts, () -> empty, () -> next.handle(request));
        // The gateway copies the body from an attribute after all filters have run, unless one replaces the response.
        if (attempts.awaitsBody() && MvcUtils.getAttribute(request, BODY) instanceof InputStream body) {
            MvcUtils.putAttribute(request, BODY, WatchedBody.of(() -> body, attempts));
        } else {
            attempts.end(Outcome.SUCCEEDED);
        }
        return response;
    }

    /** The first call must be on the thread of the request. A circuit breaker runs the filters within it on another one. */
    private static Attempts attemptsOf(ServerRequest request) {
        if (request.servletRequest().getAttribute(Attempts.ATTRIBUTE) instanceof Attempts earlier) {
            return earlier;
        }
        Attempts attempts = new Attempts(request.method().name());
        request.servletRequest().setAttribute(Attempts.ATTRIBUTE, attempts);
        RequestAttributes scope = RequestContextHolder.getRequestAttributes();
        if (scope != null) {
            scope.registerDestructionCallback(
                    Attempts.ATTRIBUTE, () -> attempts.end(Outcome.SUCCEEDED), RequestAttributes.SCOPE_REQUEST);
        }
        return attempts;
    }

    /**
     * Adds the filter to every route with an address such as {@code lb://inventory}. The gateway builds these routes
     * with the bean of this name.
     */
    static final class Routes implements BeanPostProcessor {

        private final ObjectProvider<RefusedCalls> calls;

        Routes(ObjectProvider<RefusedCalls> calls) {
            this.calls = calls;
        }

        @Override
        @SuppressWarnings("unchecked")
        public Object postProcessAfterInitialization(Object bean, String name) {
            return name.equals("lbHandlerFunctionDefinition") && bean instanceof Function<?, ?> definitions
                    ? ((Function<RouteProperties, HandlerFunctionDefinition>) definitions).andThen(this::withFilter)
                    : bean;
        }

        private HandlerFunctionDefinition withFilter(HandlerFunctionDefinition route) {
            List<HandlerFilterFunction<ServerResponse, ServerResponse>> outer =
                    new ArrayList<>(route.lowerPrecedenceFilters());
            outer.add((request, next) -> {
                attemptsOf(request);
                return next.handle(request);
            });
            List<HandlerFilterFunction<ServerResponse, ServerResponse>> inner =
                    new ArrayList<>(route.higherPrecedenceFilters());
            inner.add(0, new RetryHandlerFilter(calls.getObject()));
            return new HandlerFunctionDefinition.Default("lb", route.handlerFunction(), outer, inner);
        }
    }
}
