package io.gossip.applications.clients;

import org.springframework.core.NestedExceptionUtils;

/** A client that is set up to call one service. */
@FunctionalInterface
interface Sender {

    /** Returns the body of the response, which is the name of the server. */
    String send(Call call);

    /** Returns the name of the server, or a description of the failure. */
    default String outcomeOf(Call call) {
        try {
            return String.valueOf(send(call));
        } catch (RuntimeException failure) {
            return failure + ", caused by " + NestedExceptionUtils.getMostSpecificCause(failure);
        }
    }
}
