package io.gossip.simulator.check;

import io.gossip.discovery.Catalog;
import io.gossip.discovery.ServiceInstance;
import io.gossip.serf.Member;
import io.gossip.serf.MemberStatus;
import io.gossip.simulator.Life;
import io.gossip.simulator.internal.Instance;
import io.gossip.simulator.internal.Pod;
import io.gossip.simulator.internal.Pods;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** What the catalog of one pod offers. */
final class Caller {

    final Life life;
    final Pod pod;

    private final Pods pods;
    private Catalog catalog = Catalog.EMPTY;
    private Map<Instance, ServiceInstance> offered = Map.of();

    Caller(Life life, Pods pods) {
        this.life = life;
        this.pod = life.pod().orElseThrow();
        this.pods = pods;
    }

    /** Reads the catalog, and reports how it has changed since the last time. */
    @SuppressWarnings("ReferenceEquality") // the catalog is the same object until it changes
    void look(Consumer<Instance> added, Consumer<Instance> dropped) {
        if (pod.catalog() == catalog) {
            return;
        }
        catalog = pod.catalog();
        Map<Instance, ServiceInstance> before = offered;
        offered = new LinkedHashMap<>();
        for (String service : catalog.services()) {
            catalog.instances(service).forEach(listed -> offered.put(pods.instance(listed.instanceId()), listed));
        }
        before.keySet().stream().filter(each -> !offered.containsKey(each)).forEach(dropped);
        offered.keySet().stream().filter(each -> !before.containsKey(each)).forEach(added);
    }

    Map<Instance, ServiceInstance> offered() {
        return offered;
    }

    /** What its node knows of the member that announces an instance. */
    Optional<Member> memberOf(Instance instance) {
        return pod.member(instance.member());
    }

    /** Whether it offers an instance as the last one of its service, because the member has failed together with most others. */
    boolean keeps(Instance instance) {
        return memberOf(instance).filter(Caller::isKept).isPresent();
    }

    /** Whether the members that it keeps outnumber the live ones. It cannot tell their end from a cut. */
    boolean hasLostMost() {
        List<Member> members = pod.members();
        return members.stream().filter(Caller::isKept).count()
                > members.stream()
                        .filter(member -> member.status() == MemberStatus.ALIVE)
                        .count();
    }

    private static boolean isKept(Member member) {
        return member.status() == MemberStatus.FAILED && member.suspected();
    }

    /** An instance and its member, for the report of a violation. */
    String show(Instance instance) {
        return instance + " ("
                + memberOf(instance)
                        .map(member -> member.name() + " " + member.status() + (member.suspected() ? " suspected" : "")
                                + " " + member.incarnation() + " at " + member.address())
                        .orElse("of no member")
                + ")";
    }

    @Override
    public String toString() {
        return life.toString();
    }
}
