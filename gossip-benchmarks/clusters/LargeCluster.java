import io.gossip.discovery.internal.ProxiedInstance;
import io.gossip.discovery.internal.ProxiedInstances;
import io.gossip.memberlist.Environment;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.serf.MemberStatus;
import io.gossip.serf.Serf;
import io.gossip.serf.SerfConfig;
import io.gossip.serf.internal.Attached;
import io.gossip.virtual.VirtualNetwork;
import io.gossip.virtual.VirtualTime;
import io.gossip.virtual.VirtualTransport;
import io.gossip.wire.Bytes;
import io.gossip.wire.Compressor;
import io.gossip.wire.FramingConfig;
import io.gossip.wire.Keyring;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** One of ten clusters in virtual time: two members offer what nine others export, while its own members are being replaced. */
public final class LargeCluster {

    private static final int STEP_MILLIS = 10;
    private static final int SECONDS = 10;
    private static final String VERSION = "gossip-instances";
    private static final List<String> SEEDS = List.of("10.7.0.1", "10.7.0.2");

    private record Node(String name, Serf serf, VirtualTransport transport) {}

    /** A change that is under way. */
    private record Awaited(long since, BooleanSupplier arrived, Samples delays) {}

    private final VirtualTime time = new VirtualTime();
    private final SplittableRandom random = new SplittableRandom(1);
    private final VirtualNetwork net = new VirtualNetwork(time, random.split());
    private final List<Node> members = new ArrayList<>();
    private final List<Awaited> awaited = new ArrayList<>();
    private final Map<InetAddress, Long> sent = new HashMap<>();
    private int started;

    /** The argument is the number of members. */
    public static void main(String[] args) {
        new LargeCluster().run(Integer.parseInt(args[0]));
    }

    private void run(int size) {
        net.setLatency(Duration.ofMillis(1));
        net.onPacket(this::count);
        net.onStream(this::count);
        while (members.size() < size) {
            members.add(start(SEEDS));
            time.advance(Duration.ofMillis(50));
        }
        while (!members.stream().allMatch(member -> member.serf.members().size() == size)) {
            time.advance(Duration.ofSeconds(1));
        }
        time.advance(Duration.ofSeconds(30));
        members.forEach(LargeCluster::slowDown);
        Samples.print("| %,d members | agents know of a join or leave | all members have an offer |"
                + " a member sends, mean (most) | an agent sends |", size);
        measure("without imports", List.of(), true);
        List<Importer> importers = List.of(new Importer(members.get(0)), new Importer(members.get(1)));
        importers.forEach(Importer::offer);
        time.advance(Duration.ofSeconds(3));
        measure("the nine others deploy", importers, false);
        measure("all ten deploy", importers, true);
    }

    private void measure(String title, List<Importer> importers, boolean deploys) {
        Samples own = new Samples();
        Samples offers = new Samples();
        importers.forEach(Importer::offer); // what has changed during the pause
        time.advance(Duration.ofSeconds(importers.isEmpty() ? 0 : 1));
        sent.clear();
        for (int millis = 0; millis < SECONDS * 1000; millis += STEP_MILLIS) {
            if (deploys && millis % 250 == 0) {
                replaceMember(own);
            }
            for (int i = 0; i < importers.size(); i++) {
                if (millis % 200 == 70 * i) {
                    awaited.add(new Awaited(now(), importers.get(i).offer(), offers));
                }
            }
            step();
        }
        Samples rates = new Samples();
        members.stream().skip(2).forEach(member -> rates.add(kilobytesPerSecond(member)));
        double mean = sent.values().stream().mapToLong(Long::longValue).sum() / 1e3 / SECONDS / members.size();
        double agent = Math.max(kilobytesPerSecond(members.get(0)), kilobytesPerSecond(members.get(1)));
        for (long end = now() + 60_000; !awaited.isEmpty(); step()) {
            if (now() > end) {
                throw new IllegalStateException(awaited.size() + " changes did not arrive");
            }
        }
        Samples.print("| %s | %s | %s | %.1f KB/s (%.0f KB/s) | %.0f KB/s |", title, own.seconds(), offers.seconds(), mean, rates.quantile(1), agent);
    }

    private void step() {
        time.advance(Duration.ofMillis(STEP_MILLIS));
        awaited.removeIf(change -> {
            boolean arrived = change.arrived.getAsBoolean();
            if (arrived) {
                change.delays.add(now() - change.since);
            }
            return arrived;
        });
    }

    /** The oldest member but the agents leaves, and a new one joins. */
    private void replaceMember(Samples delays) {
        Node old = members.remove(2);
        old.serf.leave().thenRun(() -> time.after(Duration.ofSeconds(1), () -> net.kill(old.transport.localAddress())));
        Node fresh = start(SEEDS);
        members.add(fresh);
        slowDown(fresh);
        BooleanSupplier known = () -> members.stream().limit(2).allMatch(agent -> lists(agent, fresh) && !lists(agent, old));
        awaited.add(new Awaited(now(), known, delays));
    }

    private static boolean lists(Node reader, Node other) {
        return reader.serf.member(other.name).filter(member -> member.status() == MemberStatus.ALIVE).isPresent();
    }

    private Node start(List<String> seeds) {
        int number = started++;
        String name = "pod-" + Long.toHexString(random.nextLong());
        VirtualTransport transport = net.bind("10.7." + number / 250 + "." + (1 + number % 250), 7946);
        Keyring keys = Keyring.of(List.of(Bytes.of(new byte[32])), Bytes.of(new byte[32]));
        MemberlistConfig config = MemberlistConfig.lan(name)
                .seeds(seeds)
                .framing(FramingConfig.plain().withCompressors(List.of(Compressor.named("deflate"))).withKeyring(keys))
                .build();
        var serf = Serf.start(
                SerfConfig.builder(config).tags(Map.of("service", "service" + number % 50, "port", "8080")).build(),
                new Environment(transport.eventLoop(), transport, net.resolver(), random.split(), random.split(), time.dispatcher()),
                MemberlistMetrics.NONE,
                List.of());
        time.runUntilIdle();
        return new Node(name, serf.join(), transport);
    }

    private static void slowDown(Node node) {
        node.transport.eventLoop().inputCost(1_000_000);
    }

    private void count(VirtualNetwork.Packet packet) {
        sent.merge(packet.from().getAddress(), (long) packet.bytes().length, Long::sum);
    }

    private double kilobytesPerSecond(Node node) {
        return sent.getOrDefault(node.transport.localAddress().getAddress(), 0L) / 1e3 / SECONDS;
    }

    private long now() {
        return time.nanoTime() / 1_000_000;
    }

    /** Makes the offers of an importing agent. */
    private final class Importer {

        private final Node node;
        private final ProxiedInstances offers;
        private final List<Deployment> others;

        /** A node without a cluster, which tells the version of a list at once, however busy the agent is. */
        private final Serf twin = start(List.of()).serf;

        private final ProxiedInstances twinOffers = new ProxiedInstances(twin);
        private final Map<String, Long> offeredAt = new HashMap<>();

        Importer(Node node) {
            this.node = node;
            this.offers = new ProxiedInstances(node.serf);
            this.others = IntStream.range(0, 9)
                    .mapToObj(i -> new Deployment("billing-c" + i, Map.of("gossip-imported-from", "c" + i), now()))
                    .toList();
        }

        /** The result says whether all members have this list or a later one, except for newcomers that await their first. */
        BooleanSupplier offer() {
            long offered = now();
            List<ProxiedInstance> all = others.stream().flatMap(other -> other.at(offered).stream()).toList();
            offers.offer(all);
            twinOffers.offer(all);
            time.runUntilIdle();
            offeredAt.put(twin.self().tags().get(VERSION), offered);
            return () -> members.stream().skip(2).allMatch(member -> {
                Attached list = member.serf.attachments().current().instances().find(node.name);
                return list == null || list.state() == Attached.State.AWAITED || offeredAt.getOrDefault(list.tags().get(VERSION), 0L) >= offered;
            });
        }
    }
}
