package io.gossip.spring.boot.registry;

import io.gossip.spring.boot.internal.ServedCalls;
import jakarta.servlet.AsyncEvent;
import jakarta.servlet.AsyncListener;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.web.util.DisconnectedClientHelper;

/** Records how the calls of a servlet application end. It wraps and changes nothing. */
final class ServletOutcomes implements Filter, Ordered {

    private static final String HANDLER = "org.springframework.web.servlet.HandlerMapping.bestMatchingHandler";

    /** The gateway sets the first on a route with a name, and the second when it knows where to pass a call on. */
    private static final String ROUTE = "GatewayServerMvc.gatewayRouteId";

    private static final String TARGET = "GatewayServerMvc.gatewayRequestUrl";

    private final ServedCalls calls;

    ServletOutcomes(ServedCalls calls) {
        this.calls = calls;
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        try {
            chain.doFilter(request, response);
        } catch (IOException | ServletException | RuntimeException e) {
            if (!DisconnectedClientHelper.isClientDisconnectedException(e) && !isRouted(request)) {
                HttpOutcomes.record(calls, HttpServletResponse.SC_INTERNAL_SERVER_ERROR, request.getAttribute(HANDLER));
            }
            throw e;
        }
        if (!isRouted(request) && response instanceof HttpServletResponse http) {
            if (request.isAsyncStarted()) {
                request.getAsyncContext().addListener(new Completion(http, request.getAttribute(HANDLER)));
            } else {
                HttpOutcomes.record(calls, http.getStatus(), request.getAttribute(HANDLER));
            }
        }
    }

    /** The errors of a gateway's routes are those of other services. */
    private static boolean isRouted(ServletRequest request) {
        return request.getAttribute(ROUTE) != null || request.getAttribute(TARGET) != null;
    }

    /** Before security and the application's filters, which may fail as well. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE + 10;
    }

    private final class Completion implements AsyncListener {

        private final HttpServletResponse response;
        private final @Nullable Object handler;
        private volatile boolean ignored;

        Completion(HttpServletResponse response, @Nullable Object handler) {
            this.response = response;
            this.handler = handler;
        }

        @Override
        public void onStartAsync(AsyncEvent event) {
            event.getAsyncContext().addListener(this);
        }

        /** The regular end of a long poll, although its status is 503. */
        @Override
        public void onTimeout(AsyncEvent event) {
            ignored = true;
        }

        @Override
        public void onError(AsyncEvent event) {
            if (DisconnectedClientHelper.isClientDisconnectedException(event.getThrowable())) {
                ignored = true;
            }
        }

        @Override
        public void onComplete(AsyncEvent event) {
            if (!ignored) {
                HttpOutcomes.record(calls, response.getStatus(), handler);
            }
        }
    }
}
