import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.gossip.Gossip;
import io.gossip.GossipNode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;

/**
 * Sends the same keys through three balancers to the same instances, each of which keeps one cache for each balancer. The instances are
 * real servers with real nodes, in this process; a kill closes their sockets without a word.
 */
public class CacheHits {

    private static final int INSTANCES = 6;
    private static final int KEYS = 1_200;

    /** An instance has room for twice its share of the keys. */
    private static final int CACHED = 2 * KEYS / INSTANCES;

    /** Keys a second. */
    private static final int RATE = 300;

    private static final int PROXY_PORT = 8000;

    enum Balancer {
        BY_KEY,
        ROUND_ROBIN,
        HAPROXY
    }

    @EnableAutoConfiguration
    public static class Caller {

        @Bean
        @LoadBalanced
        RestClient.Builder balanced() {
            return RestClient.builder().requestFactory(new SimpleClientHttpRequestFactory());
        }
    }

    private final Deque<Instance> instances = new ArrayDeque<>();
    private final Map<Balancer, RestClient> clients = new EnumMap<>(Balancer.class);
    private final Map<Balancer, Tally> tallies = new EnumMap<>(Balancer.class);
    private final SplittableRandom random;
    private final String seed;
    private int started;

    private CacheHits(ConfigurableApplicationContext caller, long chance) {
        random = new SplittableRandom(chance);
        seed = caller.getBean(GossipNode.class).advertisedAddress().toString();
        RestClient balanced = caller.getBean(RestClient.Builder.class)
                .clone()
                .baseUrl("http://stock")
                .build();
        clients.put(Balancer.BY_KEY, balanced);
        clients.put(Balancer.ROUND_ROBIN, balanced);
        clients.put(
                Balancer.HAPROXY,
                RestClient.builder()
                        .requestFactory(new SimpleClientHttpRequestFactory())
                        .baseUrl("http://127.0.0.1:" + PROXY_PORT)
                        .build());
    }

    public static void main(String[] arguments) throws Exception {
        Process proxy = startProxy();
        try (ConfigurableApplicationContext caller = new SpringApplicationBuilder(Caller.class)
                .web(WebApplicationType.NONE)
                .run(
                        "--spring.main.banner-mode=off",
                        "--logging.level.root=error",
                        "--gossip.bind-port=0",
                        "--gossip.seeds=",
                        "--gossip.loadbalancer.key-headers.stock=X-Key")) {
            new CacheHits(caller, Long.parseLong(arguments[0])).run();
        } finally {
            proxy.destroy();
        }
        System.exit(0);
    }

    /** HAProxy knows all instances beforehand, and checks each ten times a second. A high weight gives it many points on its ring. */
    private static Process startProxy() throws IOException {
        StringBuilder settings = new StringBuilder("""
                defaults
                  mode http
                  timeout connect 1s
                  timeout client 30s
                  timeout server 30s
                  retries 3
                  option redispatch 1
                listen stock
                  bind 127.0.0.1:%d
                  balance hdr(X-Key)
                  hash-type consistent
                  option httpchk GET /health
                  default-server weight 100 check inter 100ms fall 1 rise 1
                """.formatted(PROXY_PORT));
        for (int number = 1; number <= 2 * INSTANCES; number++) {
            settings.append("  server stock-%d 127.0.0.1:%d%n".formatted(number, PROXY_PORT + number));
        }
        Path file = Files.createTempFile("haproxy", ".cfg");
        file.toFile().deleteOnExit();
        Files.writeString(file, settings);
        return new ProcessBuilder("haproxy", "-q", "-db", "-f", file.toString())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    private void run() throws IOException {
        for (int i = 0; i < INSTANCES; i++) {
            instances.add(new Instance(++started, seed));
        }
        System.out.println("| hits; failed calls; busiest instance | by key | round robin | HAProxy |");
        System.out.println("| --- | --- | --- | --- |");
        callFor(20);

        tallies.clear();
        callFor(10);
        report("no change, 10 s", true);

        for (int i = 0; i < INSTANCES; i++) {
            instances.add(new Instance(++started, seed));
            callFor(5);
            Instance old = instances.remove();
            old.leave();
            callFor(1);
            old.kill();
            callFor(4);
        }
        report("rolling update, 60 s", false);

        callFor(20);
        tallies.clear();
        instances.remove().kill();
        callFor(10);
        report("after a kill, 10 s", true);
    }

    /** Makes the same number of calls on any machine, so the hits do not depend on its speed. */
    private void callFor(int seconds) {
        long begin = System.nanoTime();
        for (long call = 0; call < (long) seconds * RATE; call++) {
            LockSupport.parkNanos(begin + call * 1_000_000_000L / RATE - System.nanoTime());
            String key = "product-" + random.nextInt(KEYS);
            clients.forEach((balancer, client) ->
                    tallies.computeIfAbsent(balancer, first -> new Tally()).add(call(client, balancer, key)));
        }
    }

    /** Returns "hit" or "miss" and the instance, or null if the call has failed. */
    private static String call(RestClient client, Balancer balancer, String key) {
        try {
            return client.get()
                    .uri("/{balancer}/{key}", balancer, key)
                    .header(balancer == Balancer.ROUND_ROBIN ? "X-Unused" : "X-Key", key)
                    .retrieve()
                    .body(String.class);
        } catch (RestClientException | IllegalStateException | IllegalArgumentException failure) {
            return null;
        }
    }

    private void report(String phase, boolean withBusiest) {
        StringBuilder row = new StringBuilder("| " + phase + " |");
        tallies.values().forEach(tally -> row.append(' ').append(tally.describe(withBusiest)).append(" |"));
        System.out.println(row);
        tallies.clear();
    }

    private static final class Tally {

        private final Map<String, Integer> byInstance = new HashMap<>();
        private int calls;
        private int hits;
        private int failed;

        void add(String answer) {
            calls++;
            if (answer == null) {
                failed++;
            } else {
                hits += answer.startsWith("hit") ? 1 : 0;
                byInstance.merge(answer.split(" ")[1], 1, Integer::sum);
            }
        }

        String describe(boolean withBusiest) {
            double busiest = (double) Collections.max(byInstance.values()) * byInstance.size() / (calls - failed);
            return String.format(
                    Locale.ROOT, "%.1f %%; %d" + (withBusiest ? "; %.2f" : ""), 100.0 * hits / calls, failed, busiest);
        }
    }

    private static final class Instance {

        private final int number;
        private final HttpServer server;
        private final GossipNode node;
        private final Map<String, Map<String, Boolean>> caches = new HashMap<>();
        private volatile boolean leaving;

        Instance(int number, String seed) throws IOException {
            this.number = number;
            server = HttpServer.create(new InetSocketAddress("127.0.0.1", PROXY_PORT + number), 100);
            server.createContext("/health", exchange -> answer(exchange, leaving ? 503 : 200, "health"));
            server.createContext("/", exchange -> answer(exchange, 200, lookUp(exchange.getRequestURI().getPath())));
            server.start();
            node = Gossip.builder()
                    .name("stock-" + number)
                    .bind("127.0.0.1", 0)
                    .seeds(seed)
                    .tags(Map.of("service", "stock", "port", String.valueOf(PROXY_PORT + number)))
                    .start();
        }

        /** Drops the key that was used longest ago. The server has one thread. */
        private String lookUp(String path) {
            String[] balancerAndKey = path.substring(1).split("/");
            Map<String, Boolean> cache =
                    caches.computeIfAbsent(balancerAndKey[0], first -> new LinkedHashMap<>(CACHED, 0.75f, true));
            boolean hit = cache.put(balancerAndKey[1], true) != null;
            if (cache.size() > CACHED) {
                cache.remove(cache.keySet().iterator().next());
            }
            return (hit ? "hit " : "miss ") + number;
        }

        private static void answer(HttpExchange exchange, int status, String text) throws IOException {
            byte[] body = text.getBytes();
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        }

        void leave() {
            leaving = true;
            node.leave();
        }

        void kill() {
            server.stop(0);
            node.shutdown();
        }
    }
}
