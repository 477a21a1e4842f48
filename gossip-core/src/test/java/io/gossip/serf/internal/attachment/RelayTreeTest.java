package io.gossip.serf.internal.attachment;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.internal.Capability;
import io.gossip.runtime.NamedList;
import io.gossip.serf.Member;
import io.gossip.serf.MemberStatus;
import io.gossip.virtual.VirtualNetwork;
import io.gossip.wire.Address;
import io.gossip.wire.Versions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RelayTreeTest {

    private static final int RELEASED = 13;
    private static final int RELAYS = RELEASED + Capability.VERSION_MESSAGES.delegateBit;

    private final SplittableRandom random = new SplittableRandom(1);

    @Test
    void aThousandMembersFormFiveLevelsOfFourChildrenEach() {
        List<Member> all = members(1_000);
        Map<String, String> parents = parents(all, "m7", self -> all);

        assertThat(parents.values().stream()
                        .collect(Collectors.groupingBy(name -> name, Collectors.counting()))
                        .values())
                .allMatch(children -> children <= RelayTree.CHILDREN);
        assertThat(parents.keySet()).allMatch(name -> depth(name, parents) <= 5);
    }

    @Test
    void noRequestGoesInACircleWhenMembersDisagreeOnWhoIsAlive() {
        List<Member> all = members(200);
        Map<String, String> parents = parents(
                all,
                "m7",
                self -> all.stream()
                        .filter(one -> one.equals(self) || one.name().equals("m7") || random.nextBoolean())
                        .toList());

        assertThat(parents.keySet()).allMatch(name -> depth(name, parents) < all.size());
    }

    @Test
    void releasedAndFailedMembersAreNotAskedUnlessTheyAreTheOwner() {
        List<Member> relays = members(30);
        List<Member> all = new ArrayList<>(relays);
        for (int i = 0; i < 30; i++) {
            all.add(member("released" + i, MemberStatus.ALIVE, RELEASED));
            all.add(member("failed" + i, MemberStatus.FAILED, RELAYS));
        }

        assertThat(parents(relays, "released3", self -> all).values())
                .filteredOn(name -> !name.startsWith("m"))
                .containsExactly("released3", "released3", "released3", "released3");
    }

    private Map<String, String> parents(List<Member> asking, String owner, Function<Member, List<Member>> view) {
        Map<String, String> parents = new HashMap<>();
        for (Member self : asking) {
            if (!self.name().equals(owner)) {
                RelayTree tree = new RelayTree(self.name(), random);
                tree.follow(new NamedList<>(view.apply(self), Member::name));
                parents.put(self.name(), tree.parent(owner).name());
            }
        }
        return parents;
    }

    /** Stops counting in a circle. */
    private static int depth(String name, Map<String, String> parents) {
        int depth = 0;
        for (String at = name; parents.containsKey(at) && depth <= parents.size(); at = parents.get(at)) {
            depth++;
        }
        return depth;
    }

    private static List<Member> members(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> member("m" + i, MemberStatus.ALIVE, RELAYS))
                .toList();
    }

    private static Member member(String name, MemberStatus status, int highestProtocol) {
        Address address = Address.of(VirtualNetwork.address("10.0.0.1", 7946));
        return new Member(name, address, Map.of(), status, new Versions(1, 5, 2, 2, highestProtocol, 5), 1);
    }
}
