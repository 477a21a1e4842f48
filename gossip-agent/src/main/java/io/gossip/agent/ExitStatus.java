package io.gossip.agent;

/** How a command ends. Scripts rely on the numbers. */
enum ExitStatus {
    FOUND(0),
    NOT_FOUND(1),
    INVALID(2),
    NO_ANSWER(3);

    private final int code;

    ExitStatus(int code) {
        this.code = code;
    }

    int code() {
        return code;
    }
}
