package io.gossip.applications.builds;

/** What users add to their builds. Only Maven knows which libraries come with it. */
enum Starter {
    WEBMVC("spring-boot-starter-webmvc"),
    WEBFLUX("spring-boot-starter-webflux"),
    JERSEY("spring-boot-starter-jersey"),
    RESTCLIENT("spring-boot-starter-restclient"),
    WEBCLIENT("spring-boot-starter-webclient"),
    FEIGN("spring-cloud-starter-openfeign"),
    LOADBALANCER("spring-cloud-starter-loadbalancer"),
    WEBFLUX_GATEWAY("spring-cloud-starter-gateway-server-webflux"),
    WEBMVC_GATEWAY("spring-cloud-starter-gateway-server-webmvc"),
    GRPC_SERVER("spring-boot-starter-grpc-server"),
    GRPC_CLIENT("spring-boot-starter-grpc-client"),
    ACTUATOR("spring-boot-starter-actuator"),
    JACKSON("spring-boot-starter-jackson"),
    /** Without Jackson, the bus starts neither with Gossip nor without it. */
    BUS("spring-cloud-bus", "spring-boot-starter-jackson"),
    CONFIG("spring-cloud-starter-config"),
    SECURITY("spring-boot-starter-security"),
    /** As the starters for RabbitMQ and Kafka, but with a broker in memory. */
    BUS_WITH_BROKER("spring-cloud-bus", "spring-cloud-stream", "spring-cloud-stream-test-binder");

    private final String dependencies;

    Starter(String... artifacts) {
        StringBuilder xml = new StringBuilder();
        for (String artifact : artifacts) {
            xml.append("<dependency><groupId>org.springframework.%s</groupId><artifactId>%s</artifactId></dependency>"
                    .formatted(artifact.split("-", -1)[1], artifact));
        }
        dependencies = xml.toString();
    }

    /** As in a POM. */
    String dependencies() {
        return dependencies;
    }
}
