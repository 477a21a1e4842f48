package io.gossip.agent.eureka;

import org.springframework.http.HttpStatus;

/** Why a request is not served. The message is for the client and the log. */
final class RejectedRequestException extends RuntimeException {

    private final HttpStatus status;

    RejectedRequestException(HttpStatus status, String message) {
        super(message, null, false, false);
        this.status = status;
    }

    static RejectedRequestException invalid(String message) {
        return new RejectedRequestException(HttpStatus.BAD_REQUEST, message);
    }

    HttpStatus status() {
        return status;
    }
}
