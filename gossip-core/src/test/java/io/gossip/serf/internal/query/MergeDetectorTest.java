package io.gossip.serf.internal.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.internal.Problem;
import io.gossip.internal.ProblemList;
import io.gossip.memberlist.Warning;
import io.gossip.serf.MemberStatus;
import io.gossip.serf.Serf;
import io.gossip.serf.VirtualCluster;
import io.gossip.virtual.VirtualNetwork;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Clusters of random sizes that merge, and single clusters that are formed, deployed and split. */
@Tag("slow")
class MergeDetectorTest {

    private static final String MERGED = "Two clusters that did not know each other have merged";

    private VirtualCluster cluster = new VirtualCluster(0);
    private SplittableRandom random = new SplittableRandom(0);
    private int hosts;

    static IntStream seeds() {
        return IntStream.rangeClosed(1, Integer.getInteger("mergers.seeds", 8));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void allMembersWarnIfTheSeedsOfNewNodesNameAnotherCluster(int seed) {
        begin(seed);
        List<Serf> ours = form();
        List<Serf> theirs = form();
        List<Serf> all = new ArrayList<>(ours);
        all.addAll(theirs);
        List<String> stale = List.of(host(ours.get(0)), host(theirs.get(0)), host(ours.get(1)));
        for (int i = random.nextInt(3); i >= 0; i--) {
            all.add(start(stale));
        }
        pass(90);
        assertThat(all.stream().map(this::hasWarned)).containsOnly(true);
    }

    /** No node joins here: the members send their gossip and their state to what they take for the old node. */
    @ParameterizedTest
    @MethodSource("seeds")
    void aMergeThroughAReusedAddressIsNotSilent(int seed) {
        begin(seed);
        List<Serf> ours = form();
        List<Serf> theirs = form();
        Serf last = start(List.of(host(ours.get(0))));
        pass(20);
        cluster.kill(last.self().name());
        List<Serf> all = new ArrayList<>(ours);
        all.addAll(theirs);
        all.add(cluster.start("successor", host(last), List.of(host(theirs.get(0))), settings -> settings));
        all.add(start(List.of(host(ours.get(0)))));
        pass(120);
        boolean merged = ours.get(0).member(theirs.get(0).self().name()).isPresent();
        assertThat(all.stream().map(this::hasWarned)).containsOnly(merged);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void noMemberWarnsWhenAClusterIsFormedDeployedAndSplit(int seed) {
        begin(seed);
        // All start before their seed resolves, and at first each one gets only part of its addresses.
        int size = random.nextInt(4, 13);
        List<Serf> all = new ArrayList<>();
        IntStream.range(0, size).forEach(i -> all.add(start(List.of("half" + i % 2 + ".example", "all.example"))));
        pass(30);
        cluster.net.name("half0.example", host(all.get(0)));
        cluster.net.name("half1.example", host(all.get(1)));
        pass(3);
        cluster.net.name("all.example", host(all.get(0)), host(all.get(1)));
        pass(40);
        // New nodes find each other first.
        for (int wave = 0; wave < 2; wave++) {
            Serf first = start(List.of());
            all.addAll(List.of(first, start(List.of(host(first))), start(List.of(host(first)))));
            pass(random.nextInt(5));
            first.join(List.of("all.example"));
            pass(20);
        }
        var addresses =
                all.stream().map(node -> node.self().address().socketAddress()).toList();
        int cut = random.nextInt(2, all.size() - 1);
        cluster.net.partition(addresses.subList(0, cut), addresses.subList(cut, all.size()));
        pass(30);
        // Each side gets a member that the other one has never seen.
        for (int side : List.of(0, cut)) {
            InetSocketAddress next = VirtualNetwork.address("10.0.0." + (hosts + 1), 7946);
            List<InetSocketAddress> others =
                    side == 0 ? addresses.subList(cut, addresses.size()) : addresses.subList(0, cut);
            cluster.net.partition(List.of(next), others);
            all.add(start(List.of(host(all.get(side)))));
        }
        pass(random.nextInt(60, 400));
        cluster.net.heal();
        pass(60);
        assertThat(all)
                .allMatch(node -> node.members().stream()
                                .filter(member -> member.status() == MemberStatus.ALIVE)
                                .count()
                        == all.size());
        assertThat(all.stream().map(this::hasWarned)).containsOnly(false);
    }

    /** As in two namespaces with the same StatefulSet. */
    @ParameterizedTest
    @MethodSource("seeds")
    void aMergeThroughNodesWithTheSameNamesIsNotSilent(int seed) {
        begin(seed);
        List<Serf> namesakes = new ArrayList<>();
        List<Serf> others = new ArrayList<>();
        for (int side = 0; side < 2; side++) {
            Serf first = cluster.startWithSeeds("set-0", ++hosts, List.of());
            namesakes.addAll(List.of(first, cluster.startWithSeeds("set-1", ++hosts, List.of(host(first)))));
            others.add(start(List.of(host(first))));
            pass(1);
        }
        pass(310);
        namesakes.get(0).join(List.of(host(namesakes.get(3))));
        pass(200);
        assertThat(others).allMatch(this::hasWarned);
    }

    @Test
    void theLastNodeOfAClusterWarnsIfItsSeedNowBelongsToAnother() {
        List<Serf> ours = form();
        List<Serf> theirs = form();
        ours.stream().skip(1).forEach(Serf::leave);
        pass(10);
        ours.get(0).join(List.of(host(theirs.get(0))));
        pass(10);
        assertThat(theirs).allMatch(this::hasWarned);
        assertThat(ours.get(0)).matches(this::hasWarned);
    }

    @Test
    void noMemberWarnsWhenAHostReturnsAfterAllButTheSeedWereReplaced() {
        List<String> seed = List.of(host(start(List.of())));
        List<Serf> old = IntStream.range(0, 8).mapToObj(i -> start(seed)).toList();
        Serf absent = start(seed);
        pass(20);
        cluster.transport(absent.self().name()).eventLoop().pause();
        List<Serf> all = new ArrayList<>(old.stream().map(node -> start(seed)).toList());
        old.forEach(Serf::leave);
        pass(600);
        cluster.transport(absent.self().name()).eventLoop().resume();
        pass(90);
        assertThat(absent.member(all.get(0).self().name())).isPresent();
        all.add(absent);
        assertThat(all.stream().map(this::hasWarned)).containsOnly(false);
    }

    @Test
    void theWarningNamesTheNodeAndTheAddressThatMet() {
        List<Serf> ours = form();
        List<Serf> theirs = form();
        ours.get(0).join(List.of(host(theirs.get(0))));
        pass(10);
        assertThat(ours.get(1).warnings())
                .extracting(Warning::text)
                .singleElement()
                .asString()
                .containsAnyOf(met(ours.get(0), theirs.get(0)), met(theirs.get(0), ours.get(0)));
    }

    private static String met(Serf node, Serf other) {
        return "'" + node.self().name() + "' met the other one at "
                + other.self().address() + ".";
    }

    private void begin(int seed) {
        cluster = new VirtualCluster(seed);
        random = new SplittableRandom(seed);
        cluster.net.setJitter(Duration.ofMillis(5));
        cluster.net.setLoss(seed % 2 * 0.05);
    }

    private List<Serf> form() {
        List<Serf> nodes = new ArrayList<>(List.of(start(List.of())));
        for (int i = random.nextInt(1, 12); i > 0; i--) {
            nodes.add(start(List.of(host(nodes.get(0)))));
        }
        pass(15);
        return nodes;
    }

    private Serf start(List<String> seeds) {
        hosts++;
        return cluster.startWithSeeds("n" + hosts, hosts, seeds);
    }

    private static String host(Serf node) {
        return node.self().address().socketAddress().getAddress().getHostAddress();
    }

    private boolean hasWarned(Serf node) {
        return ProblemList.behind(node.warnings()).stream()
                .anyMatch(warning ->
                        warning.kind() == Problem.Kind.MERGE && warning.text().startsWith(MERGED));
    }

    private void pass(int seconds) {
        cluster.time.advance(Duration.ofSeconds(seconds));
    }
}
