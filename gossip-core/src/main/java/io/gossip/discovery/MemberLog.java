package io.gossip.discovery;

import io.gossip.internal.Internal;
import io.gossip.runtime.Printable;
import io.gossip.serf.Cause;
import io.gossip.serf.Member;
import io.gossip.serf.MemberEvent;
import io.gossip.serf.MemberStatus;
import io.gossip.serf.SerfEvent;
import io.gossip.wire.Address;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs changes of the other members, one line for each event, with the services they offer and the cause:
 * {@code billing at 10.0.0.7:8080 (web3) failed: no answer for 5.2 s, reported by web1, confirmed by web2}.
 *
 * <p>The first list of a large cluster gets one line, and its members are logged at the level DEBUG.
 */
@Internal
public final class MemberLog implements Consumer<SerfEvent> {

    private static final Logger log = LoggerFactory.getLogger(MemberLog.class);

    /** A first list with more members than this is logged in one line. */
    private static final int FEW = 32;

    /** The services of each member that offers any, as last logged. */
    private final Map<String, String> services = new HashMap<>();

    /** The members of the first list whose events are still to come. */
    private final Set<String> firstList = new HashSet<>();

    /** How many more joins may be the beginning of the first list. A few other new nodes can come before it. */
    private final AtomicInteger earlyJoins = new AtomicInteger(FEW);

    private volatile Supplier<List<Member>> members = List::of;
    private volatile String self = "";

    /** Creates a log with no members. */
    public MemberLog() {}

    /**
     * Excludes the events of this node itself, which are logged elsewhere.
     *
     * @param name this node's name from now on, when it starts or restarts
     */
    public void leaveOut(String name) {
        self = name;
        earlyJoins.set(FEW);
    }

    /**
     * Lets this log recognise the first list of a large cluster.
     *
     * @param current returns the node's members, including those whose events are still to come
     */
    public void lookAheadIn(Supplier<List<Member>> current) {
        members = current;
    }

    /**
     * Logs an event.
     *
     * @param event the next event; must not be called concurrently
     */
    @Override
    public void accept(SerfEvent event) {
        if (event instanceof MemberEvent change && !change.member().name().equals(self)) {
            accept(change.type(), change.member());
        }
    }

    private void accept(MemberEvent.Type type, Member member) {
        String name = Printable.of(member.name());
        String offered = services(member);
        String before = services.getOrDefault(member.name(), "");
        String who = subject(member);
        switch (type) {
            case JOIN -> joined(member);
            case LEAVE, FAILED -> log.info("{}", describe(member));
            case REAP -> log.debug("{} removed from the member list", who);
            case UPDATE -> {
                if (offered.equals(before)) {
                    log.debug("{} changed its tags", who);
                } else if (offered.isEmpty()) {
                    log.info("{} ({}) is no longer available", before, name);
                } else {
                    log.info("{} is available", who);
                }
            }
        }
        firstList.remove(member.name());
        if (offered.isEmpty() || type == MemberEvent.Type.REAP) {
            services.remove(member.name());
        } else {
            services.put(member.name(), offered);
        }
    }

    private void joined(Member member) {
        if (earlyJoins.get() > 0) {
            int logged = FEW - earlyJoins.getAndDecrement();
            List<Member> all = members.get();
            if (all.size() - 1 - logged > FEW) {
                earlyJoins.set(0);
                all.forEach(listed -> firstList.add(listed.name()));
                log.info("Found a cluster of {} members", all.size());
            }
        }
        if (firstList.contains(member.name())) {
            log.debug("{}", describe(member));
        } else {
            log.info("{}", describe(member));
        }
    }

    /**
     * Describes the last change of a member in a sentence for logs, with its services and the {@linkplain Cause cause}.
     *
     * @param member the member after the change
     * @return the text, without a full stop
     */
    public static String describe(Member member) {
        String cause = member.cause().toString();
        boolean cutOff = member.status() == MemberStatus.FAILED && member.suspected();
        return subject(member) + " " + change(member) + (cause.isEmpty() ? "" : ": " + cause)
                + (cutOff ? "; most members failed together, so this node is probably cut off" : "");
    }

    private static String change(Member member) {
        return switch (member.status()) {
            case ALIVE ->
                member.suspected()
                        ? "is suspected"
                        : member.cause().reason() == Cause.Reason.RECOVERED ? "recovered" : "joined";
            case LEAVING -> "is leaving";
            case LEFT -> "left";
            case FAILED -> "failed";
        };
    }

    private static String subject(Member member) {
        String name = Printable.of(member.name());
        String offered = services(member);
        return offered.isEmpty() ? name + " at " + member.address() : offered + " (" + name + ")";
    }

    private static String services(Member member) {
        List<ServiceInstance> instances = ServiceTags.fromMember(member);
        return instances.stream()
                .map(instance ->
                        Printable.of(instance.service()) + " at " + Address.text(instance.host(), instance.port()))
                .collect(Collectors.joining(", "));
    }
}
