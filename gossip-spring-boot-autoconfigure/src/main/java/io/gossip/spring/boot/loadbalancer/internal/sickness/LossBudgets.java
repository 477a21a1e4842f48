package io.gossip.spring.boot.loadbalancer.internal.sickness;

import io.gossip.spring.boot.internal.Outcome;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.DoubleSupplier;
import java.util.stream.Collectors;

/**
 * Decides which kinds of move pay, and pauses the others. Each kind has a {@link LossBudget} of its own, and each bears
 * the whole harm, so the calls that avoiding a failing instance saves never pay for avoiding a slow one.
 *
 * <p>Moves can do harm, because they may overload the healthy instances. A caller cannot know the capacity of those
 * instances, so it counts the calls that moving saves and loses, compared with round robin. A call that ends in 4xx
 * counts as lost, because an overloaded instance may answer 429. Moves from a slow or unhealthy instance save no calls,
 * so the caller does not keep avoiding such an instance at the price of lost calls.
 *
 * <p>A caller learns of harm only from the results of its calls. So each try costs a few calls, and more if the
 * remaining instances have a quota or long queues, or if the calls come in large batches.
 */
final class LossBudgets {

    /** One call lets at most this much of a pause pass, so that a pause spans many calls even if they are rare. */
    private static final long MAX_STEP = Duration.ofMillis(100).toNanos();

    /** A call that is rejected in place of a failed one counts twice, so that trading one kind of loss for another does not pay. */
    private static final int COST_OF_REJECTION = 2;

    /** The few trials of an unhealthy instance may have missed the rejected requests by chance, so its rate gets this many standard errors. */
    private static final int DOUBT_OF_FEW_TRIALS = 4;

    /**
     * A saving counts by this power of its probability, and so fully only if it is certain. An instance at its limit loses every further
     * call, including those of callers that keep no budget.
     */
    private static final int CAUTION = 3;

    /** The kinds of move, the most valuable first. */
    private static final List<MoveReason> KINDS =
            List.of(MoveReason.ZONE, MoveReason.FAILING, MoveReason.UNHEALTHY, MoveReason.SLOW);

    /** Set when a pause has begun or ended. */
    boolean changed;

    private final Set<MoveReason> moving = EnumSet.noneOf(MoveReason.class);

    private final Baseline baseline;
    private final Map<MoveReason, LossBudget> budgets = new LinkedHashMap<>();

    /** Has no savings, so it shows any harm. */
    private final LossBudget harm;

    private final QueueWatch queues;
    private long lastPause;
    private long lastResult;
    private long clock;

    LossBudgets(Baseline baseline, DoubleSupplier random, long now) {
        this.baseline = baseline;
        KINDS.forEach(kind -> budgets.put(kind, new LossBudget(random)));
        harm = new LossBudget(random);
        queues = new QueueWatch(now);
        lastPause = now;
        lastResult = now;
    }

    /** Notes which kinds of move are made from now on. */
    void nowMoving(Collection<MoveReason> kinds, boolean spreading) {
        moving.clear();
        moving.addAll(kinds);
        moving.addAll(spreading ? Set.of(MoveReason.ZONE) : Set.of());
        changed = false;
    }

    boolean isPaused(MoveReason kind) {
        return of(kind).isPaused();
    }

    /** The reasons of single instances for which no call is moved now. */
    Set<MoveReason> pausedForInstances() {
        return KINDS.stream()
                .filter(kind -> kind != MoveReason.ZONE && isPaused(kind))
                .collect(Collectors.toSet());
    }

    void pause(MoveReason kind, long now) {
        if (!isPaused(kind)) {
            changed = true;
            lastPause = now;
            of(kind).pause(clock);
        }
    }

    /**
     * Books what a moved call saves. It costs if its new instance rejects more calls than the old one.
     *
     * @param lost how likely the call would have been lost.
     * @param share the share of the caller's zone in all instances if the call leaves it, else 1. The caller does not
     *     see the harm to those who call the other zones, so it counts only this part of the saving.
     */
    void moved(MoveReason kind, CalledInstance from, CalledInstance to, double lost, double share, long now) {
        double saved = share * Math.max(0, Math.pow(lost, CAUTION) - baseline.lossOf(to));
        int errors = kind == MoveReason.UNHEALTHY && !from.rejections.isFull() ? DOUBT_OF_FEW_TRIALS : 1;
        double rejected =
                to.rejections.lately(-1) - Math.max(from.rejections.lately(errors), from.rejections.usually(0));
        if (of(kind).add(saved - COST_OF_REJECTION * Math.max(0, rejected))) {
            pause(kind, now);
        }
    }

    /** Books a result of an instance that is not avoided, and returns whether such instances lose more calls than usual. */
    boolean book(CalledInstance instance, Outcome outcome, long began, long now) {
        boolean lost = outcome.mayComeFromLoad();
        long delay = baseline.delayOf(instance, now - began);
        double expected = baseline.lossOf(instance);
        clock += Math.max(0, Math.min(now - lastResult, MAX_STEP));
        lastResult = now;
        budgets.forEach((kind, budget) -> {
            if (!isBurdened(instance, kind)) {
                budget.earn(kind == MoveReason.ZONE ? 0 : expected);
            } else if (budget.book(expected, lost)) {
                pause(kind, now);
            }
            // Waiting for a good call makes an outage cost only one pause. A dead zone has none to wait for.
            if ((!lost && delay == 0) || (lost && kind == MoveReason.ZONE)) {
                changed |= budget.resume(clock);
            }
        });
        if (outcome == Outcome.SUCCEEDED || (outcome == Outcome.FAILED && delay > 0)) {
            watchQueues(instance, lost ? QueueWatch.ENDLESS : delay, began, now);
        }
        boolean harmed = harm.book(expected, lost);
        harm.add(harmed ? 1 : 0);
        return harmed;
    }

    private LossBudget of(MoveReason kind) {
        return Objects.requireNonNull(budgets.get(kind));
    }

    private boolean isBurdened(CalledInstance instance, MoveReason kind) {
        return moving.contains(kind) && (kind != MoveReason.ZONE || instance.remote);
    }

    /** Pauses the least valuable kind of move if a queue grows at one instance, or at all together. */
    private void watchQueues(CalledInstance instance, long delay, long began, long now) {
        double usually = delay > 0 ? baseline.delays.usually(1) : 0;
        boolean here = instance.queue.grows(began, delay, usually, lastPause);
        if (queues.grows(began, delay, usually, lastPause) || here) {
            KINDS.stream()
                    .filter(kind -> isBurdened(instance, kind))
                    .reduce((first, last) -> last)
                    .ifPresent(kind -> pause(kind, now));
        }
    }
}
