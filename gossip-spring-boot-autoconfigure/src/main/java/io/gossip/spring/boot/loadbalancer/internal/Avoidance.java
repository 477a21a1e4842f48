package io.gossip.spring.boot.loadbalancer.internal;

import java.time.Duration;

/**
 * The schedule of trial calls for a sick instance. Trials come in rounds, one call at a time. A round ends as soon as
 * its results are clear: usually after one bad call or three good ones, later if the other instances have bad calls too.
 *
 * @param reason {@link Reason#FAILING} or {@link Reason#SLOW}
 * @param interval the nanoseconds between rounds
 * @param due when the next trial may begin
 * @param evidence the {@linkplain Results evidence} of the current round; 0 between rounds
 * @param reported whether the instance itself reported errors when {@code due} was set
 * @param noisy whether the other instances have bad calls too; trials are then picked at random, in case those follow a
 *     pattern
 */
record Avoidance(Reason reason, long interval, long due, double evidence, boolean reported, boolean noisy) {

    static final long SHORTEST = Duration.ofSeconds(1).toNanos();

    /** Short enough for a recovered instance to have its share within 30 seconds. */
    static final long LONGEST = Duration.ofSeconds(20).toNanos();

    /** Callers share the trials of an instance that reports errors, because it tells them all when one succeeds. */
    private static final long SHORTEST_IF_REPORTED = Duration.ofSeconds(5).toNanos();

    /** Among bad calls of other causes a round may fail by chance, so there must be time for another one. */
    private static final long LONGEST_IF_NOISY = Duration.ofSeconds(8).toNanos();

    /** How long a round waits for an idempotent call to begin with. */
    private static final long PATIENCE = Duration.ofSeconds(3).toNanos();

    private static final double PICKED = 0.3;
    private static final int GROWTH = 3;
    private static final double STILL_SICK = 3;
    private static final double RECOVERED = -2;

    /** @param random from 0 to 1; spreads the trials of different callers */
    static Avoidance of(Reason reason, long interval, boolean reported, long now, double random) {
        long wait = reported
                ? SHORTEST_IF_REPORTED + (long) (random * (LONGEST - SHORTEST_IF_REPORTED))
                : interval - (long) (random * interval / 4);
        return new Avoidance(reason, interval, now + wait, 0, reported, false);
    }

    boolean isDue(boolean idempotent, boolean reportsErrors, long now, double random) {
        if (noisy && random > PICKED) {
            return false;
        }
        return (reported && !reportsErrors && idempotent) || now - due >= (idempotent || evidence != 0 ? 0 : PATIENCE);
    }

    /** Expects the trial to fail, so that one without a result does not hold up the schedule. */
    Avoidance withTrial(boolean reportsErrors, long now, double random) {
        long next = evidence == 0 ? Math.min(GROWTH * interval, LONGEST) : interval;
        return new Avoidance(
                reason, next, of(reason, next, reportsErrors, now, random).due, evidence, reportsErrors, noisy);
    }

    /** Allows the next trial at once if the round is not decided. */
    Avoidance withResult(double added, boolean noisy, long now) {
        double sum = evidence + added;
        return sum >= STILL_SICK || added >= STILL_SICK
                ? new Avoidance(
                        reason, interval, noisy ? now + Math.min(due - now, LONGEST_IF_NOISY) : due, 0, reported, false)
                : new Avoidance(reason, interval, now, sum, reported, noisy);
    }

    Avoidance with(Reason other) {
        return new Avoidance(other, interval, due, evidence, reported, noisy);
    }

    boolean isOver() {
        return evidence <= RECOVERED;
    }
}
