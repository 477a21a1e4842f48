package io.gossip.spring.boot.loadbalancer.retry;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.gateway.server.mvc.config.RouteProperties;
import org.springframework.cloud.gateway.server.mvc.handler.HandlerFunctionDefinition;
import org.springframework.web.servlet.function.HandlerFilterFunction;
import org.springframework.web.servlet.function.HandlerFunction;
import org.springframework.web.servlet.function.ServerRequest;
import org.springframework.web.servlet.function.ServerResponse;

/**
 * Repeats refused calls of the WebMVC gateway. Runs directly before its load balancer, and so inside a route's
 * {@code Retry} filter. A call with a body is not repeated: the body arrives only once, and the servlet API does not
 * tell whether the client has read a part of it.
 */
final class RetryHandlerFilter implements HandlerFilterFunction<ServerResponse, ServerResponse> {

    private final RefusedCalls calls;

    RetryHandlerFilter(RefusedCalls calls) {
        this.calls = calls;
    }

    @Override
    public ServerResponse filter(ServerRequest request, HandlerFunction<ServerResponse> next) throws Exception {
        boolean empty = request.servletRequest().getInputStream().isFinished();
        Attempts attempts = (Attempts) request.servletRequest().getAttribute(Attempts.class.getName());
        if (attempts == null) {
            attempts = new Attempts(request.method().name());
            request.servletRequest().setAttribute(Attempts.class.getName(), attempts);
        }
        return calls.repeat(attempts, () -> empty, () -> next.handle(request));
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
            List<HandlerFilterFunction<ServerResponse, ServerResponse>> filters = new ArrayList<>();
            filters.add(new RetryHandlerFilter(calls.getObject()));
            filters.addAll(route.higherPrecedenceFilters());
            return new HandlerFunctionDefinition.Default(
                    "lb", route.handlerFunction(), route.lowerPrecedenceFilters(), filters);
        }
    }
}
