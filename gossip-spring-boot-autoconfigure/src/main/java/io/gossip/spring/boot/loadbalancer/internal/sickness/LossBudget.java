package io.gossip.spring.boot.loadbalancer.internal.sickness;

import java.util.function.DoubleSupplier;

/**
 * How many calls one kind of move may still lose beyond what round robin would lose.
 *
 * <p>A budget begins with a reserve for bad luck. Each call refills that a little, and each moved call adds what it
 * saves. Each lost call takes one off. When nothing is left, the moves pause, for longer each time. After the pause,
 * the reserve is full again.
 *
 * <p>The end of a pause forgives the debt, because an outage of the whole service looks like harm too, and must not
 * stop the moves for hours.
 */
final class LossBudget {

    /** Moves may lose one call in 200. */
    private static final double ALLOWANCE = 0.005;

    /** The smallest reserve, which survives one lost call. */
    private static final double MIN_RESERVE = 1.5;

    /** Savings are not kept beyond so many calls, or an overload would be noticed late. */
    private static final int MAX_SAVINGS = 50;

    /** The reserve grows by so many standard deviations of one call's loss, because chance matters more where calls are often lost. */
    private static final int DEVIATIONS_IN_RESERVE = 50;

    /** The allowance grows by so many of them, for the same reason. That is at most two calls in a hundred. */
    private static final double DEVIATIONS_IN_ALLOWANCE = 0.04;

    private final Backoff pause;
    private double reserve = MIN_RESERVE;

    /** Relative to a full reserve. */
    private double balance;

    private boolean paused;

    LossBudget(DoubleSupplier random) {
        pause = Backoff.ofPauses(random, 0);
    }

    /** Returns whether the budget is overdrawn. */
    boolean add(double saved) {
        balance = Math.min(balance + saved, MAX_SAVINGS - reserve);
        return balance < -reserve;
    }

    /**
     * Books a result, and returns whether the budget is overdrawn.
     *
     * @param expected the share of such calls that round robin would lose
     */
    boolean book(double expected, boolean lost) {
        double savings = balance;
        earn(expected);
        balance = Math.max(balance, savings);
        return add(expected - (lost ? 1 : 0));
    }

    /** Adds the allowance of a call. Savings end when the moves do. */
    void earn(double expected) {
        double deviation = Math.sqrt(expected * (1 - expected));
        reserve = MIN_RESERVE + DEVIATIONS_IN_RESERVE * deviation;
        balance = Math.min(balance + ALLOWANCE + DEVIATIONS_IN_ALLOWANCE * deviation, 0);
    }

    void pause(long now) {
        paused = true;
        pause.begin(now);
    }

    /** Returns whether a pause has ended. */
    boolean resume(long now) {
        boolean resumes = paused && pause.isOver(now);
        if (resumes) {
            paused = false;
            balance = 0;
        }
        return resumes;
    }

    boolean isPaused() {
        return paused;
    }
}
