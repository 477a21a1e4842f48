package io.gossip.spring.boot.actuate;

/** How much something matters to an operator, the worst first. */
enum Level {
    BAD,
    WARN,
    /** Too little is known to call it good or bad. */
    UNSURE,
    OK,
    /** Worth knowing, but part of an ordinary day. */
    NOTE;

    boolean isAlarm() {
        return this == BAD || this == WARN;
    }
}
