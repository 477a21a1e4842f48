package io.gossip.spring.boot.internal.migration;

import java.util.List;

/**
 * A setting of Eureka or Consul, and Gossip's property for it. {@link OldProperties} warns from this data, and a test
 * generates the table in {@code docs/reference/registries.md} from it.
 *
 * <p>Each property is a name, {@code name=value} if just that value matters, or {@code name.*} for the keys of a map.
 *
 * @param subject what the setting does
 * @param eureka Eureka's properties
 * @param consul Consul's properties
 * @param gossip the equivalent; empty if there is nothing to set
 * @param alternatives other properties that make the equivalent unnecessary
 * @param remark Markdown for the table
 */
record PropertyEquivalent(
        String subject,
        List<String> eureka,
        List<String> consul,
        String gossip,
        List<String> alternatives,
        String remark) {

    static final String CONSUL = "spring.cloud.consul.discovery.";

    /** If two rows cover a property, as those for the zone and the metadata do, the first one applies. */
    static final List<PropertyEquivalent> ALL = List.of(
            row("where to look for others", "gossip.seeds")
                    .eureka("eureka.client.service-url.*", "eureka.client.use-dns-for-fetching-service-urls=true")
                    .consul("spring.cloud.consul.host", "spring.cloud.consul.port")
                    .unless("gossip.remote.urls")
                    .remark("Applications on one machine need no seeds."),
            row("no start without the registry", "gossip.fail-fast=true")
                    .eureka("eureka.client.should-enforce-fetch-registry-at-init=true")
                    .consul(CONSUL + "fail-fast=true"),
            row("no discovery and no registration", "gossip.enabled=false")
                    .eureka("eureka.client.enabled=false")
                    .consul(CONSUL + "enabled=false", "spring.cloud.consul.enabled=false")
                    .remark("With `spring.cloud.discovery.enabled=false`, Gossip still offers the service."),
            row("find others, but do not register", "gossip.registration.enabled=false")
                    .eureka("eureka.client.register-with-eureka=false")
                    .consul(
                            CONSUL + "register=false",
                            "spring.cloud.consul.service-registry.enabled=false",
                            "spring.cloud.consul.service-registry.auto-registration.enabled=false"),
            row("name of the service", "gossip.registration.service-name")
                    .eureka("eureka.instance.virtual-host-name", "eureka.instance.appname")
                    .consul(CONSUL + "service-name")
                    .remark("Choose the name by which others call the service."),
            row("id of the instance", "gossip.registration.instance-id")
                    .eureka("eureka.instance.instance-id")
                    .consul(CONSUL + "instance-id"),
            row("host name", "gossip.registration.host")
                    .eureka("eureka.instance.hostname")
                    .consul(CONSUL + "hostname")
                    .unless("eureka.instance.prefer-ip-address=true", CONSUL + "prefer-ip-address=true"),
            row("IP address", "gossip.registration.host")
                    .eureka("eureka.instance.ip-address")
                    .consul(CONSUL + "ip-address")
                    .unless("gossip.advertise-address"),
            row("IP address instead of the host name", "")
                    .eureka("eureka.instance.prefer-ip-address=true")
                    .consul(CONSUL + "prefer-ip-address=true")
                    .remark("This is the default."),
            row("port", "gossip.registration.port")
                    .eureka("eureka.instance.non-secure-port", "eureka.instance.secure-port")
                    .consul(CONSUL + "port"),
            row("HTTPS", "gossip.registration.secure=true")
                    .eureka("eureka.instance.secure-port-enabled=true")
                    .consul(CONSUL + "scheme=https")
                    .remark("This is the default if `server.ssl` has a certificate."),
            row("zone", "gossip.zone")
                    .eureka("eureka.instance.metadata-map.zone")
                    .consul(CONSUL + "instance-zone")
                    .unless("spring.cloud.loadbalancer.zone", "gossip.registration.metadata.zone", "gossip.tags.zone"),
            row("metadata", "gossip.registration.metadata.*")
                    .eureka("eureka.instance.metadata-map.*")
                    .consul(CONSUL + "metadata.*", CONSUL + "tags")
                    .unless("gossip.tags.*")
                    .remark("It may have up to 16 KB."),
            row("call the instances with a tag", "spring.cloud.loadbalancer.hint.*")
                    .consul(CONSUL + "default-query-tag", CONSUL + "server-list-query-tags.*")
                    .remark("Give these instances the metadata `hint`. If none has it, all are called, so keep"
                            + " environments apart with `gossip.label`."),
            row("status at the start", "gossip.registration.initial-status").eureka("eureka.instance.initial-status"),
            row("no calls while the health check fails", "gossip.registration.health=all")
                    .eureka("eureka.client.healthcheck.enabled=true")
                    .consul(CONSUL + "query-passing=true"),
            row("credentials", "gossip.encryption.key")
                    .eureka("eureka.client.tls.enabled=true")
                    .consul(CONSUL + "acl-token", "spring.cloud.consul.token", "spring.cloud.consul.tls.key-store-path")
                    .unless("gossip.encryption.keyring-file", "gossip.ssl.bundle", "gossip.remote.urls")
                    .remark("It also replaces the user and the password in Eureka's URL."),
            row("when an instance counts as dead", "")
                    .eureka(
                            "eureka.instance.lease-renewal-interval-in-seconds",
                            "eureka.instance.lease-expiration-duration-in-seconds")
                    .consul(CONSUL + "health-check-interval", CONSUL + "health-check-critical-timeout")
                    .remark("It takes seconds with the default `gossip.profile`, and longer with `wan`."),
            row("keep the list if most instances vanish", "gossip.keep-instances-when-cut-off")
                    .eureka("eureka.server.enable-self-preservation"),
            row("other regions or data centres", "gossip.loadbalancer.fallbacks.*")
                    .eureka("eureka.client.fetch-remote-regions-registry")
                    .consul(CONSUL + "datacenters.*")
                    .remark("It needs [imports](../clusters.md), which also replace Consul's prepared queries."),
            row("how often callers ask", "")
                    .eureka("eureka.client.registry-fetch-interval-seconds")
                    .consul("spring.cloud.loadbalancer.cache.ttl")
                    .remark("Changes arrive by themselves."));

    private static PropertyEquivalent row(String subject, String gossip) {
        return new PropertyEquivalent(subject, List.of(), List.of(), gossip, List.of(), "");
    }

    private PropertyEquivalent eureka(String... properties) {
        return new PropertyEquivalent(subject, List.of(properties), consul, gossip, alternatives, remark);
    }

    private PropertyEquivalent consul(String... properties) {
        return new PropertyEquivalent(subject, eureka, List.of(properties), gossip, alternatives, remark);
    }

    private PropertyEquivalent unless(String... properties) {
        return new PropertyEquivalent(subject, eureka, consul, gossip, List.of(properties), remark);
    }

    private PropertyEquivalent remark(String text) {
        return new PropertyEquivalent(subject, eureka, consul, gossip, alternatives, text);
    }
}
