package io.gossip.agent.eureka;

import org.springframework.http.HttpStatus;

/** Why a request is not served. The message is for the client and the log. */
final class Refusal extends RuntimeException {

    private final HttpStatus status;

    Refusal(HttpStatus status, String message) {
        super(message, null, false, false);
        this.status = status;
    }

    static Refusal invalid(String message) {
        return new Refusal(HttpStatus.BAD_REQUEST, message);
    }

    HttpStatus status() {
        return status;
    }
}
