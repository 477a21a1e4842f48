package io.gossip.applications.libraries;

/** The jars that an application of these tests may have or lack. It has all others. */
enum Library {
    GOSSIP("gossip-.*"),
    STREAM("spring-cloud-(stream|function).*|spring-(boot-)?integration.*"),
    GRPC(".*grpc.*"),
    WEB_MVC("spring-(boot-)?webmvc.*|spring-boot-tomcat.*"),
    WEBFLUX_GATEWAY(".*gateway-server-webflux.*|spring-(boot-)?webflux.*"),
    WEBMVC_GATEWAY(".*gateway-server-webmvc.*"),
    EUREKA_CLIENT(".*eureka-(client|core)-[\\d.]+jar"),
    EUREKA_SERVER(".*(eureka-server|jersey|freemarker).*");

    private final String jars;

    Library(String jars) {
        this.jars = jars;
    }

    boolean includes(String jar) {
        return jar.matches(jars);
    }
}
