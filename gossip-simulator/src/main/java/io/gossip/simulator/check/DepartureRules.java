package io.gossip.simulator.check;

import io.gossip.serf.Member;
import io.gossip.serf.MemberStatus;
import io.gossip.simulator.Life;
import io.gossip.simulator.SimulationListener;
import io.gossip.simulator.internal.Instance;
import io.gossip.simulator.internal.Pods;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks {@link Safety#S35} after every step of a pod: no catalog begins to offer an instance that has left. A caller that has seen it leave
 * has no excuse. The others are excused by the causes in {@link #excuse}, which are counted.
 */
final class DepartureRules implements SimulationListener {

    /** For how long news that was sent before a departure may be under way. */
    private static final Duration UNDER_WAY = Duration.ofSeconds(3);

    private record Seen(Caller caller, Instance instance) {}

    private final Checker checker;
    private final Pods pods;
    private final Map<Life, Caller> callers = new LinkedHashMap<>();

    /** The instances that each caller has offered. */
    private final Set<Seen> known = new HashSet<>();

    /** The instances that each caller has dropped because they left. */
    private final Set<Seen> seenLeaving = new HashSet<>();

    /** The instances whose departure has reached another member. */
    private final Set<Instance> heard = new HashSet<>();

    DepartureRules(Checker checker, Pods pods) {
        this.checker = checker;
        this.pods = pods;
    }

    /** Those that run. */
    Collection<Caller> callers() {
        return callers.values();
    }

    @Override
    public void begun(Life life) {
        callers.put(life, new Caller(life, pods));
    }

    @Override
    public void ended(Life life) {
        callers.remove(life);
    }

    @Override
    public void stepped(Life life) {
        Caller caller = callers.get(life);
        if (caller != null) {
            caller.look(instance -> added(caller, instance), instance -> dropped(caller, instance));
        }
    }

    private void dropped(Caller caller, Instance instance) {
        Set<MemberStatus> informed =
                instance.isProxied() ? Set.of(MemberStatus.ALIVE) : Set.of(MemberStatus.LEAVING, MemberStatus.LEFT);
        if (instance.isWithdrawn()
                && caller.memberOf(instance)
                        .map(Member::status)
                        .filter(informed::contains)
                        .isPresent()) {
            seenLeaving.add(new Seen(caller, instance));
            if (!caller.life.name().equals(instance.member())) {
                heard.add(instance);
                checker.count("instance seen leaving");
            }
        }
    }

    private void added(Caller caller, Instance instance) {
        Seen seen = new Seen(caller, instance);
        boolean isNew = known.add(seen);
        if (instance.isWithdrawn() && seenLeaving.contains(seen)) {
            violated(caller, instance, "again, after it has seen it leave");
        }
        instance.leftFor()
                .ifPresent(left -> excuse(caller, instance, left)
                        .ifPresentOrElse(
                                cause -> checker.count("offered after it left: " + cause),
                                () -> violated(
                                        caller,
                                        instance,
                                        (isNew ? "for the first time, " : "again, ") + Violation.seconds(left)
                                                + " after it has left")));
    }

    private Optional<String> excuse(Caller caller, Instance instance, Duration left) {
        if (!heard.contains(instance)) {
            return Optional.of("no member has heard of it");
        }
        if (left.compareTo(UNDER_WAY) < 0) {
            return Optional.of("older news was under way");
        }
        if (caller.keeps(instance)) {
            return Optional.of("the last resort of a caller that is cut off");
        }
        return Optional.empty();
    }

    private void violated(Caller caller, Instance instance, String how) {
        throw checker.violated(
                Safety.S35.name(),
                caller.toString(),
                "that " + Safety.S35.meaning(),
                "it offers " + caller.show(instance) + " " + how);
    }
}
