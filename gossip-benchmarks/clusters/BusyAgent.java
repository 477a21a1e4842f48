import io.gossip.Gossip;
import io.gossip.GossipNode;
import io.gossip.benchmarks.common.Child;
import io.gossip.benchmarks.common.Polling;
import io.gossip.benchmarks.common.Processes;
import io.gossip.discovery.Catalog;
import io.gossip.discovery.internal.ProxiedInstance;
import io.gossip.discovery.internal.ProxiedInstances;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Two real agents import from nine {@link OtherClusters}, and the first also serves all their importers. */
public final class BusyAgent {

    private static final int WARM_UP_SECONDS = 90;
    private static final int CONNECT_SECONDS = 60;

    private final List<Deployment.Follower> followers = new ArrayList<>();
    private final Deployment own = new Deployment("billing", Map.of(), System.currentTimeMillis());
    private final GossipNode member = Gossip.builder()
            .bind(Side.EAST.address, 7950)
            .seeds(Side.EAST.seeds())
            .encryptionKey(Side.EAST.key())
            .start();

    /** The arguments are the duration in seconds, and the number of {@link Laptops} that ask the first agent too. */
    public static void main(String[] args) throws Exception {
        Side.link();
        new BusyAgent().run(Integer.parseInt(args[0]), args[1]);
        System.exit(0);
    }

    private void run(int seconds, String callers) throws Exception {
        List<String> imports = new ArrayList<>();
        for (int i = 0; i < OtherClusters.CLUSTERS; i++) {
            imports.addAll(Side.imports("c" + i, "billing", Side.WEST.address + ":" + (OtherClusters.FIRST_PORT + i)));
            followers.add(new Deployment.Follower());
        }
        Process agent = Side.EAST.agent(0, true, imports).process();
        Side.EAST.agent(1, false, imports);
        Polling.require("the agents have joined", 500, () -> member.serf().members().size() == 3);
        Child others = Side.WEST.java("others", OtherClusters.class, List.of());
        deploy(WARM_UP_SECONDS);

        Samples.print("| | from another cluster to a member here | from here to another cluster | agent's processor time | traffic with other clusters |");
        measure("no laptops", seconds, agent, others);
        if (!callers.equals("0")) {
            Child laptops = Side.EAST.modestJava("laptops", Laptops.class, List.of(callers));
            measure(callers + " laptops connect", CONNECT_SECONDS, agent, others);
            Samples.print("| their downloads | %s |", laptops.ask(""));
            measure(callers + " laptops are connected", seconds, agent, others);
            Samples.print("| their downloads | %s |", laptops.ask(""));
        }
        Samples.print("| most resident memory | %d MiB |", Processes.memoryBytes(agent.pid(), "VmHWM") >> 20);
        jcmd(agent, "GC.run");
        Samples.print("| heap after a collection | %d MiB |", number("tenured.*used (\\d+)K", jcmd(agent, "GC.heap_info")) / 1024);
    }

    private void measure(String situation, int seconds, Process agent, Child others) throws Exception {
        others.ask("");
        Duration before = agent.info().totalCpuDuration().orElseThrow();
        long bytes = linkBytes();
        Samples delays = deploy(seconds);
        Duration busy = agent.info().totalCpuDuration().orElseThrow().minus(before);
        Samples.print(
                "| %s | %s | %s | %.0f %% of a core | %.0f KB/s |",
                situation, delays.secondsWithTail(), others.ask(""), busy.toMillis() / 10.0 / seconds, (linkBytes() - bytes) / 1e3 / seconds);
    }

    /** Changes this cluster's instances, and times the changes of the others. */
    private Samples deploy(int seconds) throws InterruptedException {
        Samples delays = new Samples();
        ProxiedInstances offers = new ProxiedInstances(member.serf());
        List<ProxiedInstance> offered = List.of();
        Catalog seen = Catalog.EMPTY;
        for (long end = System.currentTimeMillis() + seconds * 1000L; System.currentTimeMillis() < end; Thread.sleep(5)) {
            List<ProxiedInstance> instances = own.at(System.currentTimeMillis());
            if (!instances.equals(offered)) {
                offers.offer(offered = instances);
            }
            Catalog catalog = member.catalog().current();
            for (int i = 0; catalog != seen && i < followers.size(); i++) {
                followers.get(i).see(catalog.instances("billing-c" + i), (one, key) -> one.metadata().get(key), delays);
            }
            seen = catalog;
        }
        return delays;
    }

    private static long linkBytes() throws Exception {
        Path statistics = Path.of("/sys/class/net/east/statistics");
        return number("(\\d+)", Files.readString(statistics.resolve("rx_bytes")))
                + number("(\\d+)", Files.readString(statistics.resolve("tx_bytes")));
    }

    private static String jcmd(Process jvm, String command) throws Exception {
        String jcmd = Processes.jdkTool("jcmd");
        return new String(new ProcessBuilder(jcmd, "" + jvm.pid(), command).start().getInputStream().readAllBytes());
    }

    private static long number(String pattern, String text) {
        return Long.parseLong(Pattern.compile(pattern).matcher(text).results().findFirst().orElseThrow().group(1));
    }
}
