package io.gossip.serf.internal.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.memberlist.Node;
import io.gossip.runtime.ConfigurationException;
import io.gossip.serf.Coalescing;
import io.gossip.serf.Member;
import io.gossip.serf.MemberEvent;
import io.gossip.serf.MemberStatus;
import io.gossip.serf.UserEvent;
import io.gossip.serf.Vectors;
import io.gossip.serf.internal.member.LifecycleRig;
import io.gossip.virtual.VirtualEventLoop;
import io.gossip.virtual.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Combining events: protocol reference, section 11. */
class CoalescerTest {

    private final VirtualTime time = new VirtualTime();
    private final VirtualEventLoop loop = time.eventLoop();
    private final List<List<String>> batches = new ArrayList<>();
    private final Coalescer<String> coalescer = new Coalescer<>(
            new Coalescing(Duration.ofSeconds(3), Duration.ofSeconds(1)),
            (task, nanos) -> loop.schedule(nanos, task),
            batches::add);

    private void advance(int millis) {
        time.advance(Duration.ofMillis(millis));
    }

    @Test
    void waitsUntilNothingHappensForAWhile() {
        coalescer.accept("a");
        advance(900);
        coalescer.accept("b");
        advance(999);
        assertThat(batches).isEmpty();
        advance(1);
        assertThat(batches).containsExactly(List.of("a", "b"));
    }

    @Test
    void doesNotWaitForeverAndRepeatsNothing() {
        for (int i = 0; i < 5; i++) {
            coalescer.accept("" + i);
            advance(700);
        }
        assertThat(batches).containsExactly(List.of("0", "1", "2", "3", "4"));
        coalescer.accept("5");
        advance(10_000);
        assertThat(batches).hasSize(2).endsWith(List.of("5"));
    }

    @Test
    void passesOnWhatItKeptForAClosedNodeWithTheNextEvent() {
        boolean[] closed = {true};
        Coalescer<String> restarted = new Coalescer<>(
                new Coalescing(Duration.ofSeconds(3), Duration.ofSeconds(1)),
                (task, nanos) -> {
                    if (!closed[0]) {
                        loop.schedule(nanos, task);
                    }
                },
                batches::add);
        restarted.accept("a");
        closed[0] = false;
        restarted.accept("b");
        advance(1_000);
        assertThat(batches).containsExactly(List.of("a", "b"));

        closed[0] = true;
        restarted.accept("c");
        closed[0] = false;
        for (int i = 0; i < 5; i++) {
            restarted.accept("" + i);
            advance(700);
        }
        assertThat(batches).hasSize(2).endsWith(List.of("c", "0", "1", "2", "3", "4"));
    }

    @Test
    void keepsTheLatestEventOfEachName() {
        UserEvent first = event("deploy", "v1", 3);
        UserEvent second = event("deploy", "v2", 5);
        UserEvent sameTime = event("deploy", "v3", 5);
        UserEvent other = event("scale", "2", -1);
        assertThat(Coalescer.latest(List.of(first, second, event("scale", "1", 4), first, sameTime, other)))
                .containsExactly(second, sameTime, other);
    }

    @Test
    void tellsOnlyWhatIsNewToTheListener() {
        Member known = member("known", MemberStatus.ALIVE);
        Member failed = member("failed", MemberStatus.FAILED);
        Coalescer.MemberChanges changes = new Coalescer.MemberChanges(List.of(known, failed));
        assertThat(changes.combine(List.of(
                        change(MemberEvent.Type.FAILED, known),
                        change(MemberEvent.Type.JOIN, member("brief", MemberStatus.ALIVE)),
                        change(MemberEvent.Type.JOIN, failed),
                        change(MemberEvent.Type.FAILED, member("brief", MemberStatus.FAILED)),
                        change(MemberEvent.Type.JOIN, known))))
                .containsExactly(change(MemberEvent.Type.JOIN, failed), change(MemberEvent.Type.UPDATE, known));
        assertThat(changes.combine(List.of(change(MemberEvent.Type.REAP, failed))))
                .containsExactly(change(MemberEvent.Type.REAP, failed));
        assertThat(changes.combine(List.of(change(MemberEvent.Type.REAP, failed))))
                .isEmpty();
    }

    /** Rule S28 of the simulator's manual. */
    @Test
    void whatIsToldInTimeAddsUpToTheFinalState() {
        SplittableRandom random = new SplittableRandom(1);
        List<String> names = List.of("a", "b", "c");
        Map<String, MemberEvent.Type> actual = new HashMap<>();
        Map<String, MemberEvent.Type> told = new HashMap<>();
        List<Long> waitingSince = new ArrayList<>();
        Coalescer.MemberChanges changes = new Coalescer.MemberChanges(List.of());
        Coalescer<MemberEvent> members = new Coalescer<>(
                new Coalescing(Duration.ofSeconds(3), Duration.ofSeconds(1)),
                (task, nanos) -> loop.schedule(nanos, task),
                events -> {
                    List<MemberEvent> combined = changes.combine(events);
                    assertThat(combined)
                            .extracting(event -> event.member().name())
                            .doesNotHaveDuplicates();
                    combined.forEach(event -> tell(told, event));
                    for (String name : names) {
                        assertThat(told.get(name) == MemberEvent.Type.JOIN)
                                .as("%s is present: told %s, actually %s", name, told, actual)
                                .isEqualTo(actual.get(name) == MemberEvent.Type.JOIN);
                    }
                    assertThat(loop.nanoTime() - waitingSince.get(0)).isLessThanOrEqualTo(3_000_000_000L);
                    waitingSince.clear();
                });
        for (int i = 0; i < 20_000; i++) {
            String name = names.get(random.nextInt(names.size()));
            MemberEvent.Type next = next(actual.get(name), random);
            waitingSince.add(loop.nanoTime());
            set(actual, name, next);
            members.accept(change(next, member(name, MemberStatus.ALIVE)));
            advance(random.nextInt(1_500));
        }
        advance(1_000);
        assertThat(waitingSince).isEmpty();
    }

    /** Without a change, there must be no event. */
    private static void tell(Map<String, MemberEvent.Type> told, MemberEvent event) {
        MemberEvent.Type before = told.get(event.member().name());
        set(told, event.member().name(), event.type());
        if (event.type() == MemberEvent.Type.UPDATE) {
            assertThat(before).isEqualTo(MemberEvent.Type.JOIN);
        } else {
            assertThat(told.get(event.member().name())).as("after %s", event).isNotEqualTo(before);
        }
    }

    private static void set(Map<String, MemberEvent.Type> states, String name, MemberEvent.Type type) {
        switch (type) {
            case UPDATE -> {}
            case REAP -> states.remove(name);
            default -> states.put(name, type);
        }
    }

    /** A change that is possible for a member in this state. */
    private static MemberEvent.Type next(MemberEvent.Type state, SplittableRandom random) {
        List<MemberEvent.Type> possible = state == null
                ? List.of(MemberEvent.Type.JOIN)
                : switch (state) {
                    case JOIN -> List.of(MemberEvent.Type.UPDATE, MemberEvent.Type.LEAVE, MemberEvent.Type.FAILED);
                    case FAILED -> List.of(MemberEvent.Type.JOIN, MemberEvent.Type.LEAVE, MemberEvent.Type.REAP);
                    default -> List.of(MemberEvent.Type.JOIN, MemberEvent.Type.REAP);
                };
        return possible.get(random.nextInt(possible.size()));
    }

    @Test
    void periodsMustBePositive() {
        assertThatThrownBy(() -> new Coalescing(Duration.ZERO, Duration.ofSeconds(1)))
                .isInstanceOf(ConfigurationException.class);
        assertThatThrownBy(() -> new Coalescing(Duration.ofSeconds(1), Duration.ZERO))
                .isInstanceOf(ConfigurationException.class);
    }

    private static UserEvent event(String name, String text, long time) {
        return new UserEvent(name, Vectors.ascii(text), time, true);
    }

    private static MemberEvent change(MemberEvent.Type type, Member member) {
        return new MemberEvent(type, member);
    }

    private static Member member(String name, MemberStatus status) {
        Node node = LifecycleRig.node(name, 1, Map.of());
        return new Member(name, node.address(), Map.of(), status, node.versions(), 1);
    }
}
