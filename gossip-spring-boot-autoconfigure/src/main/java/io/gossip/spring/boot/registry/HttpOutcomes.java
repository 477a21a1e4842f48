package io.gossip.spring.boot.registry;

import io.gossip.spring.boot.internal.Outcome;
import io.gossip.spring.boot.internal.ServedCalls;
import org.jspecify.annotations.Nullable;
import org.springframework.web.method.HandlerMethod;

/** What an answer over HTTP says about the application that gives it. */
final class HttpOutcomes {

    private HttpOutcomes() {}

    /**
     * Records an answer, unless it is the actuator's.
     *
     * @param handler what has handled the request, if that is known
     */
    static void record(ServedCalls calls, int status, @Nullable Object handler) {
        if (!isActuator(handler)) {
            calls.record(Outcome.ofHttpStatus(status));
        }
    }

    /** Goes by the handler, because endpoints and probes can have any path and port. */
    private static boolean isActuator(@Nullable Object handler) {
        String type =
                handler instanceof HandlerMethod method ? method.getBeanType().getName() : "";
        return type.startsWith("org.springframework.boot.") && type.contains(".actuate.");
    }
}
