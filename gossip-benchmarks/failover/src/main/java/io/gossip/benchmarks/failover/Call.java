package io.gossip.benchmarks.failover;

/**
 * A call that has ended.
 *
 * @param began milliseconds since the epoch
 * @param micros how long it took
 * @param port that of the instance that answered, or 0 if the call failed
 */
record Call(long began, long micros, int port) {

    static Call parse(String text) {
        String[] parts = text.split(":", 3);
        return new Call(Long.parseLong(parts[0]), Long.parseLong(parts[1]), Integer.parseInt(parts[2]));
    }

    String text() {
        return began + ":" + micros + ":" + port;
    }

    long ended() {
        return began + micros / 1_000;
    }

    boolean failed() {
        return port == 0;
    }
}
