package io.gossip.benchmarks.failover;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

/** What keeps the list of instances. */
enum Registry {
    GOSSIP {
        @Override
        Supplier<Discovery> start(Lab lab, List<String> properties) {
            return Discovery::gossip;
        }
    },
    CONSUL {
        @Override
        Supplier<Discovery> start(Lab lab, List<String> properties) {
            int port = Lab.port();
            String configuration = """
                    server = true
                    bootstrap_expect = 1
                    node_name = "server"
                    bind_addr = "127.0.0.1"
                    data_dir = "%s"
                    disable_update_check = true
                    ports { http = %d, server = %d, serf_lan = %d, serf_wan = -1, dns = -1 }
                    """.formatted(lab.file("data"), port, Lab.port(), Lab.port());
            String file = lab.write("consul.hcl", configuration.lines().toList());
            lab.server("consul", port, List.of("consul", "agent", "-config-file=" + file));
            return clients(
                    "spring.cloud.consul.host=127.0.0.1",
                    "spring.cloud.consul.port=" + port,
                    "spring.cloud.consul.discovery.hostname=127.0.0.1",
                    "spring.cloud.consul.discovery.query-passing=true"); // or callers ignore the health checks
        }
    },
    ZOOKEEPER {
        @Override
        Supplier<Discovery> start(Lab lab, List<String> properties) {
            int port = Lab.port();
            String configuration = lab.write(
                    "zoo.cfg",
                    List.of(
                            "tickTime=2000", // as in ZooKeeper's sample
                            "dataDir=" + lab.file("data"),
                            "clientPort=" + port,
                            "clientPortAddress=127.0.0.1",
                            "admin.enableServer=false"));
            List<String> main = List.of(
                    "-Dlogback.configurationFile=" + lab.write("logback.xml", List.of("<configuration/>")),
                    "org.apache.zookeeper.server.ZooKeeperServerMain",
                    configuration);
            lab.server("zookeeper", port, lab.javaCommand(classPath(), Lab.SMALL_JVM, main));
            return clients(
                    "spring.cloud.zookeeper.connect-string=localhost:" + port,
                    "spring.cloud.zookeeper.discovery.instance-host=localhost");
        }
    },
    EUREKA {
        @Override
        Supplier<Discovery> start(Lab lab, List<String> properties) {
            int port = Lab.port();
            String host = "eureka.instance.hostname=localhost";
            String url = "eureka.client.service-url.defaultZone=http://localhost:" + port + "/eureka/";
            List<String> server = new ArrayList<>(properties);
            server.addAll(List.of(
                    "spring.main.sources=org.springframework.cloud.netflix.eureka.server.EurekaServerMarkerConfiguration",
                    host,
                    url,
                    "eureka.client.register-with-eureka=false",
                    "eureka.client.fetch-registry=false"));
            lab.host("eureka", classPath()).instance("eureka", port, server);
            return clients(host, url, "eureka.client.jersey.enabled=false"); // only the server needs it
        }
    };

    /** Starts the server, if there is one. The result gives each service its discovery. */
    abstract Supplier<Discovery> start(Lab lab, List<String> properties);

    String classPath() {
        return name().toLowerCase(Locale.ROOT);
    }

    private static Supplier<Discovery> clients(String... properties) {
        return () -> () -> List.of(properties);
    }
}
