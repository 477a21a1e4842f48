package io.gossip.benchmarks;

import io.gossip.Credentials;
import io.gossip.Gossip;
import io.gossip.GossipBuilder;
import io.gossip.GossipNode;
import io.gossip.benchmarks.common.Processes;
import io.gossip.discovery.internal.ProxiedInstance;
import io.gossip.discovery.internal.ProxiedInstances;
import io.gossip.runtime.netty.NettyEventLoops;
import io.gossip.testing.Authority;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/**
 * What it costs an agent to replace one of 4,000 instances, in a cluster with certificates on real sockets. The agent has a JVM of its own,
 * and the other members share this one. A change follows when all members have the one before, so that no work is skipped.
 */
public final class ChangeCost {

    private static final int INSTANCES = 4_000;
    private static final int CHANGES = 20;
    private static final long PAUSE_MILLIS = 250;

    /** As many random characters as no packet has room for. */
    private static final int LARGE = 3_000;

    private ChangeCost() {}

    /**
     * Prints a row for each size of the cluster, and for small and large changes.
     *
     * @param args the numbers of members, ascending; by default 10 and 100
     * @throws Exception if a node does not start
     */
    public static void main(String[] args) throws Exception {
        Path certificate = Files.createTempFile("gossip", ".p12");
        new Authority("cluster").issue("node").save(certificate);
        Credentials credentials = Authority.Identity.load(certificate).credentials();
        Process agent = new ProcessBuilder(
                        Processes.jdkTool("java"),
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Agent.class.getName(),
                        certificate.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String seed = agent.inputReader().readLine();
        Files.delete(certificate);
        NettyEventLoops loops = new NettyEventLoops("members", 2);
        List<GossipNode> members = new ArrayList<>();
        System.out.println("| members | change | offer, ms | other threads, ms | until all have it, ms |");
        for (String size : args.length == 0 ? List.of("10", "100") : List.of(args)) {
            while (members.size() + 1 < Integer.parseInt(size)) {
                members.add(node("member" + members.size(), credentials)
                        .eventLoops(loops)
                        .seeds(seed)
                        .start());
                awaitList(members.subList(members.size() - 1, members.size()), "");
            }
            change(agent, members, LARGE); // warms up
            System.out.println("| " + size + " | small | " + change(agent, members, 0));
            System.out.println("| " + size + " | large | " + change(agent, members, LARGE));
        }
        agent.destroy();
        System.exit(0);
    }

    /** Returns the cells with the means of one change. They include the agent's probes and push/pulls during that time. */
    private static String change(Process agent, List<GossipNode> members, int randomCharacters) throws Exception {
        String[] before = command(agent, "cpu").split(" ", -1);
        long waited = 0;
        for (int i = 0; i < CHANGES; i++) {
            long start = System.nanoTime();
            awaitList(members, command(agent, String.valueOf(randomCharacters)));
            waited += System.nanoTime() - start;
            Thread.sleep(PAUSE_MILLIS);
        }
        String[] after = command(agent, "cpu").split(" ", -1);
        return String.format(
                Locale.ROOT,
                "%.1f | %.1f | %.0f |",
                (Long.parseLong(after[0]) - Long.parseLong(before[0])) / 1e6 / CHANGES,
                (Long.parseLong(after[1]) - Long.parseLong(before[1])) / 1e6 / CHANGES,
                waited / 1e6 / CHANGES);
    }

    private static String command(Process agent, String line) throws Exception {
        new PrintStream(agent.getOutputStream(), true, StandardCharsets.UTF_8).println(line);
        return agent.inputReader().readLine();
    }

    /** Compares fingerprints, because decoding the list for each member would take more time than what is measured. */
    private static void awaitList(List<GossipNode> members, String root) throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        for (GossipNode member : members) {
            while (member.serf().attachments().current().instances().all().stream()
                    .map(list -> list.tags().get("gossip-instances"))
                    .noneMatch(has -> has != null && has.startsWith(root))) {
                if (System.nanoTime() - end > 0) {
                    throw new IllegalStateException(member.serf().self().name() + " did not get the list");
                }
                Thread.sleep(5);
            }
        }
    }

    private static GossipBuilder node(String name, Credentials credentials) {
        return Gossip.builder().name(name).bind("127.0.0.1", 0).credentials(credentials);
    }

    /** The node that is measured. */
    public static final class Agent {

        private Agent() {}

        /**
         * Prints its address. Then it answers {@code cpu} with the nanoseconds of the thread that offers and of all others, and a number with
         * the fingerprint of a list whose new instance has so many random characters.
         *
         * @param args the file of the certificate
         * @throws Exception if the node does not start
         */
        @SuppressWarnings("FutureReturnValueIgnored") // the members show when a change has arrived
        public static void main(String[] args) throws Exception {
            GossipNode node = node(
                            "agent", Authority.Identity.load(Path.of(args[0])).credentials())
                    .start();
            ProxiedInstances offers = new ProxiedInstances(node.serf());
            Deque<ProxiedInstance> all = new ArrayDeque<>();
            int next = 0;
            while (next < INSTANCES) {
                all.add(instance(next++, 0));
            }
            offers.offer(all).join();
            System.out.println(node.serf().self().address());
            ThreadMXBean threads = ManagementFactory.getThreadMXBean();
            Map<Long, Long> nanosByThread = new HashMap<>(); // remembers the threads that end
            BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            long offering = 0;
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                long own = threads.getCurrentThreadCpuTime();
                for (long id : threads.getAllThreadIds()) {
                    nanosByThread.merge(id, Math.max(0, threads.getThreadCpuTime(id)), Math::max);
                }
                if (line.equals("cpu")) {
                    long total = nanosByThread.values().stream()
                            .mapToLong(Long::longValue)
                            .sum();
                    System.out.println(offering + " " + (total - own));
                    continue;
                }
                all.remove();
                all.add(instance(next++, Integer.parseInt(line)));
                Map<String, String> before = node.serf().self().tags();
                long start = threads.getCurrentThreadCpuTime();
                offers.offer(all);
                offering += threads.getCurrentThreadCpuTime() - start;
                while (node.serf().self().tags().equals(before)) {
                    Thread.sleep(1);
                }
                System.out.println(node.serf().self().tags().get("gossip-instances"));
            }
            System.exit(0);
        }

        /** About as long as the registration of a Eureka client, and as similar to the others. */
        private static ProxiedInstance instance(int number, int randomCharacters) {
            String ip = "10.9." + number / 250 + "." + (1 + number % 250);
            String service = "legacy" + number % 100;
            String id = ip + ":" + service + ":8080";
            StringBuilder notes = new StringBuilder();
            for (String page : List.of("homePage", "statusPage", "healthCheck", "secureHealthCheck")) {
                notes.append("\"" + page + "Url\":\"http://" + ip + ":8080/actuator/" + page + "\",");
            }
            new SplittableRandom(0).ints(450, 'a', 'z').forEach(notes::appendCodePoint);
            new SplittableRandom(number).ints(20 + randomCharacters, '!', '~').forEach(notes::appendCodePoint);
            return new ProxiedInstance(
                    service,
                    id,
                    ip,
                    ip,
                    8080,
                    false,
                    ProxiedInstance.UP,
                    number,
                    Map.of("management.port", "8080"),
                    Map.of("eureka", notes.toString()));
        }
    }
}
