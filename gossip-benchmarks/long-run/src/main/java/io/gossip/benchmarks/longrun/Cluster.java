package io.gossip.benchmarks.longrun;

import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The processes of the experiment, and their settings. No name and no address of an instance is used twice. */
final class Cluster {

    static final List<String> SERVICES = List.of("billing", "stock");
    static final int REPLICAS = 3;
    static final int EUREKA_PORT = 8761;

    /** Has the default settings, and calls with the JDK's HTTP client. The others route by key and zone, and use Reactor Netty. */
    static final String BLOCKING_CALLER = "rest-client";

    static final String AGENT = "agent";

    private static final List<String> SEEDS = List.of("127.0.1.1", "127.0.1.2");
    private static final Pattern FAILED_MEMBER = Pattern.compile("\"([^\"]+)\":\"the member has failed\"");
    private static final String HEALTH = "/actuator/health";
    /** With these, a full collection leaves neither dead objects nor soft references in the heap. */
    private static final List<String> EXACT_HEAP = List.of("-XX:MarkSweepDeadRatio=0", "-XX:SoftRefLRUPolicyMSPerMB=0");

    private final Map<String, List<Server>> instances = new HashMap<>();
    private final List<Server> permanent = new ArrayList<>();
    private Server secondAgent;
    private String key = newKey();
    private int started;

    /** Returns when the callers have begun to call. */
    void start() throws IOException, InterruptedException {
        Server agent = startAgent(AGENT, SEEDS.get(0));
        secondAgent = startSecondAgent();
        // An archive of classes halves the processor time in which an instance starts.
        startInstance(SERVICES.get(0), "-XX:ArchiveClassesAtExit=classes.jsa")
                .stop()
                .awaitEnd();
        for (String service : SERVICES) {
            instances.put(service, new ArrayList<>());
            for (int i = 0; i < REPLICAS; i++) {
                add(service);
            }
        }
        permanent.add(startCaller(BLOCKING_CALLER, "127.0.2.1", List.of()));
        List<String> routing =
                new ArrayList<>(List.of("--gossip.zone=zone-0", "--gossip.loadbalancer.zone-overload=1.25"));
        routing.add("--gossip.loadbalancer.key-headers." + SERVICES.get(0) + "=" + Caller.KEY);
        permanent.add(startCaller("web-client-1", "127.0.2.2", routing));
        routing.add("--caller.evicts=" + Boolean.parseBoolean(System.getenv("EVICT_POOLS")));
        permanent.add(startCaller("web-client-2", "127.0.2.3", routing));
        permanent.add(agent);
    }

    /** The processes that are never restarted. */
    List<Server> permanent() {
        return List.copyOf(permanent);
    }

    Server instance(String service, int index) {
        return instances.get(service).get(index);
    }

    Server add(String service) throws IOException, InterruptedException {
        Server instance = startInstance(service, "-XX:SharedArchiveFile=classes.jsa");
        instances.get(service).add(instance);
        return instance;
    }

    /** As Kubernetes does, it stops an old instance whenever a new one is ready, and starts the next without waiting for that. */
    void deploy(String service) throws IOException, InterruptedException {
        List<Server> old = new ArrayList<>();
        for (int i = 0; i < REPLICAS; i++) {
            add(service);
            old.add(remove(service, 0).stop());
        }
        for (Server instance : old) {
            instance.awaitEnd();
        }
    }

    /** Returns the instance, which still runs. The oldest has the index 0. */
    Server remove(String service, int index) {
        return instances.get(service).remove(index);
    }

    void replaceSecondAgent(boolean kill) throws IOException, InterruptedException {
        if (kill) {
            secondAgent.kill();
        } else {
            secondAgent.stop().awaitEnd();
        }
        secondAgent = startSecondAgent();
    }

    /**
     * Follows the manual: a failed member holds up the change, until an operator declares that it will not return.
     *
     * @return the number of attempts
     */
    int changeKey() throws IOException, InterruptedException {
        key = newKey();
        for (int attempt = 1; ; attempt++) {
            String answer = operate("rotate-keys", "key", key);
            if (answer.contains("\"succeeded\":true")) {
                return attempt;
            }
            if (attempt == 10) {
                throw new IOException("The key cannot be changed: " + answer);
            }
            for (Matcher failed = FAILED_MEMBER.matcher(answer); failed.find(); ) {
                operate("force-leave", "node", failed.group(1));
            }
            Thread.sleep(1000L * attempt);
        }
    }

    private String operate(String operation, String field, String value) throws IOException, InterruptedException {
        return permanent
                .get(0)
                .post("/actuator/gossip", "{\"operation\":\"%s\",\"%s\":\"%s\"}".formatted(operation, field, value));
    }

    private Server startSecondAgent() throws IOException, InterruptedException {
        return startAgent(AGENT + "-" + ++started, SEEDS.get(1));
    }

    private Server startAgent(String name, String address) throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(EXACT_HEAP);
        arguments.addAll(List.of(
                "-jar",
                "agent/gossip-agent.jar",
                "--gossip.agent.file=" + name + ".json",
                "--gossip.agent.eureka.enabled=true",
                "--gossip.agent.eureka.password-required=false",
                "--gossip.agent.eureka.warm-up=0s",
                "--gossip.agent.eureka.address=" + address));
        return launch(name, address, HEALTH, arguments);
    }

    private Server startInstance(String service, String archive) throws IOException, InterruptedException {
        int number = ++started;
        String address = "127.%d.%d.%d".formatted(1 + number / 62_500, number / 250 % 250, 1 + number % 250);
        List<String> arguments = application(List.of(archive, "-Xlog:cds*=off"), "Instance", service);
        arguments.add("--spring.grpc.server.address=" + address);
        arguments.add("--gossip.zone=zone-" + number % 2);
        // The second service has more metadata than fits into tags, so that members fetch it.
        arguments.add("--gossip.registration.metadata.build="
                + ("#" + number).repeat(service.equals(SERVICES.get(0)) ? 1 : 400));
        return launch(service + "-" + number, address, "/", arguments);
    }

    private Server startCaller(String name, String address, List<String> settings)
            throws IOException, InterruptedException {
        List<String> arguments = application(EXACT_HEAP, "Caller", name);
        arguments.addAll(List.of(
                "--spring.grpc.server.enabled=false",
                "--spring.http.clients.imperative.factory=jdk",
                "--spring.http.clients.connect-timeout=" + Call.TIMEOUT,
                "--spring.http.clients.read-timeout=" + Call.TIMEOUT,
                "--management.endpoints.web.exposure.include=health,prometheus,gossip",
                "--management.endpoint.gossip.access=unrestricted"));
        SERVICES.forEach(
                service -> arguments.add("--spring.grpc.client.channel.%s.target=gossip:///%1$s".formatted(service)));
        arguments.addAll(settings);
        return launch(name, address, HEALTH, arguments);
    }

    private static List<String> application(List<String> options, String main, String service) {
        List<String> arguments = new ArrayList<>(options);
        arguments.addAll(List.of(
                "-cp",
                "long-run.jar:" + main.toLowerCase(Locale.ROOT) + "/*",
                Cluster.class.getPackageName() + "." + main,
                "--spring.application.name=" + service));
        return arguments;
    }

    private Server launch(String name, String address, String readyPath, List<String> program)
            throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(program);
        arguments.addAll(List.of(
                "--server.address=" + address,
                "--server.port=" + Server.PORT,
                "--gossip.node-name=" + name,
                "--gossip.bind-address=" + address,
                "--gossip.seeds=" + String.join(",", SEEDS),
                "--gossip.encryption.key=" + key));
        return Server.start(name, address, readyPath, arguments);
    }

    private static String newKey() {
        byte[] bytes = new byte[32];
        new SecureRandom().nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }
}
