import io.gossip.benchmarks.common.Polling;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.http.MediaType;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;
import tools.jackson.databind.json.JsonMapper;

/** Finds instances by executing Consul's prepared query of the same name. */
public class PreparedQueries implements DiscoveryClient {

    private static final String API = "http://127.0.0.1:8500/v1/";

    /** Starts a data centre of one server on each side, with the queries "default" and "tuned" for so many instances. */
    static void startConsul(int instances) throws Exception {
        for (Side side : Side.values()) {
            StringBuilder configuration = new StringBuilder("""
                    server = true
                    bootstrap_expect = 1
                    datacenter = "%1$s"
                    node_name = "server"
                    data_dir = "consul-%1$s"
                    bind_addr = "%2$s"
                    retry_join_wan = ["%3$s"]
                    retry_interval_wan = "1s"
                    disable_update_check = true
                    performance { raft_multiplier = 1 }
                    """.formatted(side, side.address, Side.WEST.address));
            for (int port = 8080; port < 8080 + instances; port++) {
                configuration.append(service("default", side, port, "10s")).append(service("tuned", side, port, "1s"));
            }
            Path file = Files.writeString(Path.of(side + ".hcl"), configuration);
            side.run("consul", List.of("consul", "agent", "-config-file=" + file));
        }
        for (String name : List.of("default", "tuned")) {
            String query = """
                    {"Name": "%1$s", "Service": {"Service": "%1$s", "OnlyPassing": true, "Failover": {"Datacenters": ["west"]}}}
                    """.formatted(name);
            Polling.require("Consul has the query", 500, () -> {
                try {
                    RestClient consul = RestClient.create(API);
                    return consul.get().uri("health/service/{name}?dc=west&passing", name).retrieve().body(List.class).size() == instances
                            && consul.post().uri("query").contentType(MediaType.APPLICATION_JSON).body(query).retrieve().body(String.class) != null;
                } catch (RestClientException e) {
                    return false;
                }
            });
        }
    }

    /** Ten seconds are the interval of Spring Cloud Consul, and the timeout of Consul. */
    private static String service(String name, Side side, int port, String interval) {
        return """
                services {
                  name = "%1$s"
                  id = "%1$s-%3$d"
                  address = "%2$s"
                  port = %3$d
                  checks = [{ http = "http://%2$s:%3$d/actuator/health", interval = "%4$s", timeout = "%4$s" }]
                }
                """.formatted(name, side.address, port, interval);
    }

    @Override
    public List<ServiceInstance> getInstances(String query) {
        try (InputStream answer = URI.create(API + "query/" + query + "/execute").toURL().openStream()) {
            return JsonMapper.shared().readTree(answer.readAllBytes()).path("Nodes").valueStream()
                    .map(node -> node.path("Service"))
                    .<ServiceInstance>map(one -> new DefaultServiceInstance(
                            one.path("ID").asString(), query, one.path("Address").asString(), one.path("Port").asInt(), false))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public List<String> getServices() {
        return List.of();
    }

    @Override
    public String description() {
        return "Consul's prepared queries";
    }
}
