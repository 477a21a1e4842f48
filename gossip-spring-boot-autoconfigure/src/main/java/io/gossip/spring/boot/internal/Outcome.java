package io.gossip.spring.boot.internal;

/** How a call has ended. Callers and servers share this type, so that they agree on what a failure is. */
public enum Outcome {
    SUCCEEDED,
    /** Lost, but not through a fault of the instance: the request was wrong. */
    REJECTED,
    /** It never reached the instance, so it does not tell whether the instance would have rejected it. */
    UNSENT,
    /** Turned away because of a limit, which may be that of one user or of the instance. */
    SHED,
    /** With a server error, a timeout or a broken connection. */
    FAILED,
    /** The caller stopped waiting for an answer. After an unusually long time, that is a timeout. */
    ABANDONED;

    /** Whether the call was lost in a way that too much load can cause. */
    public boolean mayComeFromLoad() {
        return this != SUCCEEDED && this != REJECTED && this != UNSENT;
    }

    /** 501 and 505 blame the request, like 4xx. */
    public static Outcome ofHttpStatus(int status) {
        if (status < 400) {
            return SUCCEEDED;
        }
        if (status == 429) {
            return SHED;
        }
        return status < 500 || status == 501 || status == 505 ? REJECTED : FAILED;
    }
}
