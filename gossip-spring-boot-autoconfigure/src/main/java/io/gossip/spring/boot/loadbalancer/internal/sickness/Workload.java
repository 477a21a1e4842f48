package io.gossip.spring.boot.loadbalancer.internal.sickness;

/**
 * How busy an instance is with the calls of this caller. One thread at a time writes it, and any may compare it.
 *
 * <p>A late call may wait in a long queue, which is when the count matters most. But it may also be a long poll, or a
 * call whose end is never reported. So late calls count only until the instance ends another call in time, and only
 * while it has a recent call, which can show that.
 */
final class Workload {

    private final RecentResults losses = new RecentResults();
    private int onTime;
    private int overdue;

    /** Written last and read first, so that readers also see how earlier calls have ended. */
    private volatile int openCalls;

    void started() {
        count(onTime + 1, overdue);
    }

    void becameLate() {
        count(onTime - 1, overdue + 1);
    }

    /** @param lost whether the call has not succeeded, for whatever reason */
    void ended(boolean late, boolean lost) {
        losses.add(lost);
        count(late ? onTime : onTime - 1, late ? Math.max(0, overdue - 1) : 0);
    }

    boolean hasOverdueCalls() {
        return overdue > 0;
    }

    /** An instance that fails or rejects calls at once has few open ones, so it must not have lost more either. */
    boolean isLighterThan(Workload other) {
        return openCalls < other.openCalls && losses.rateAmongLast(Long.SIZE) <= other.losses.rateAmongLast(Long.SIZE);
    }

    private void count(int onTime, int overdue) {
        this.onTime = onTime;
        this.overdue = overdue;
        openCalls = onTime == 0 ? 0 : onTime + overdue;
    }
}
