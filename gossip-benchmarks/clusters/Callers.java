import io.gossip.benchmarks.common.Child;
import io.gossip.benchmarks.common.Polling;
import java.io.PrintStream;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Scanner;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.web.client.RestClient;

/** Spring applications that call through Spring Cloud LoadBalancer. Each has a context, and with Gossip a node, of its own. */
@EnableAutoConfiguration
public class Callers {

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private static final Map<String, ApplicationContext> applications = new LinkedHashMap<>();
    private static final Queue<Call> calls = new ConcurrentLinkedQueue<>();
    private static final ExecutorService threads = Executors.newCachedThreadPool();

    @Bean
    @LoadBalanced
    RestClient.Builder client() {
        var requests = new JdkClientHttpRequestFactory(HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(TIMEOUT)
                .build());
        requests.setReadTimeout(TIMEOUT);
        return RestClient.builder().requestFactory(requests);
    }

    /**
     * Obeys {@code start NAME OPTION...}, {@code call NAME SERVICE PER_SECOND}, {@code calls SINCE}, {@code list NAME SERVICE} and
     * {@code await SERVICE COUNT}.
     */
    public static void main(String[] args) throws Exception {
        PrintStream answers = Child.answers();
        try (Scanner commands = new Scanner(System.in)) {
            while (commands.hasNextLine()) {
                answers.println(obey(commands.nextLine().split(" ")));
            }
        } catch (Exception e) {
            e.printStackTrace();
        }
        Runtime.getRuntime().halt(0);
    }

    private static String obey(String[] words) throws Exception {
        switch (words[0]) {
            case "start" -> {
                var builder = new SpringApplicationBuilder(Callers.class).web(WebApplicationType.NONE);
                if (List.of(words).contains("--gossip.enabled=false")) {
                    builder.sources(PreparedQueries.class);
                }
                applications.put(words[1], builder.run(List.of(words).subList(2, words.length).toArray(String[]::new)));
            }
            case "call" -> keepCalling(words[1], words[2], Integer.parseInt(words[3]));
            case "calls" -> {
                long since = Long.parseLong(words[1]);
                return calls.stream().filter(call -> call.began() >= since).map(Call::text).collect(Collectors.joining(";"));
            }
            case "list" -> {
                var listed = applications.get(words[1]).getBean(DiscoveryClient.class).getInstances(words[2]);
                return listed.size() + " " + listed.stream().filter(one -> one.getMetadata().containsKey("gossip-stale")).count();
            }
            case "await" -> {
                for (ApplicationContext application : applications.values()) {
                    DiscoveryClient discovery = application.getBean(DiscoveryClient.class);
                    Polling.require(String.join(" ", words), 2, () -> discovery.getInstances(words[1]).size() == Integer.parseInt(words[2]));
                }
            }
            default -> throw new IllegalArgumentException(words[0]);
        }
        return "";
    }

    /** Calls at a fixed rate, whether or not earlier calls have ended. Every third call is a POST. */
    private static void keepCalling(String name, String service, int perSecond) {
        RestClient client = applications.get(name).getBean("client", RestClient.Builder.class).baseUrl("http://" + service).build();
        for (int i = 0; i < 300; i++) { // or calls would pile up while their code is interpreted
            call(name, client, i % 100 == 99);
        }
        int[] count = {0};
        Runnable next = () -> {
            boolean post = ++count[0] % 3 == 0;
            threads.execute(() -> call(name, client, post));
        };
        Executors.newSingleThreadScheduledExecutor().scheduleAtFixedRate(next, 0, 1_000_000 / perSecond, TimeUnit.MICROSECONDS);
    }

    private static void call(String name, RestClient client, boolean post) {
        long began = System.currentTimeMillis();
        long start = System.nanoTime();
        String answer = Call.FAILED;
        try {
            answer = (post ? client.post().uri("/?id={id}", UUID.randomUUID()) : client.get().uri("/")).retrieve().body(String.class);
        } catch (RuntimeException e) {
            System.err.println(began + " " + name + ": " + e);
        }
        calls.add(new Call(name, post, began, (System.nanoTime() - start) / 1000, answer));
    }
}
