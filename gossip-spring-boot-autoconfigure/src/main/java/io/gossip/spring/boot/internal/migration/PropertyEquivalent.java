package io.gossip.spring.boot.internal.migration;

import java.util.List;
import java.util.stream.Stream;

/**
 * A setting of Eureka, Consul or Nacos, and Gossip's property for it. {@link OldProperties} warns from this data, and a test
 * generates the table in {@code docs/reference/registries.md} from it.
 *
 * <p>Each property is a name, {@code name=value} if only that value matters, {@code name!=value} if all others do, or
 * {@code name.*} for the keys of a map.
 *
 * @param subject what the setting does
 * @param eureka Eureka's properties
 * @param consul Consul's properties
 * @param nacos Nacos's properties
 * @param gossip the equivalent; empty if there is nothing to set
 * @param alternatives other properties that make the equivalent unnecessary
 * @param caution what a user must know to set the equivalent without harm; in the warning and the table
 * @param remark Markdown for the table
 */
record PropertyEquivalent(
        String subject,
        List<String> eureka,
        List<String> consul,
        List<String> nacos,
        String gossip,
        List<String> alternatives,
        String caution,
        String remark) {

    static final String CONSUL = "spring.cloud.consul.discovery.";
    static final String NACOS = "spring.cloud.nacos.discovery.";

    private static final String UNLESS_IT_GETS_CALLS =
            "Choose `true` if this instance should get calls, as after a migration.";

    /** If two rows cover a property, as those for the zone and the metadata do, the first one applies. */
    static final List<PropertyEquivalent> ALL = List.of(
            row("where to look for others", "gossip.seeds")
                    .eureka("eureka.client.service-url.*", "eureka.client.use-dns-for-fetching-service-urls=true")
                    .consul("spring.cloud.consul.host", "spring.cloud.consul.port")
                    .nacos(NACOS + "server-addr", NACOS + "endpoint")
                    .caution("List members of the cluster, not the old servers.")
                    .unless("gossip.remote.urls")
                    .remark("Applications on one machine need no seeds."),
            row("separate environments", "gossip.label")
                    .nacos(NACOS + "namespace!=public", NACOS + "group!=DEFAULT_GROUP")
                    .caution("Applications that call each other need the same label."),
            row("no start without the registry", "gossip.fail-fast=true")
                    .eureka("eureka.client.should-enforce-fetch-registry-at-init=true")
                    .consul(CONSUL + "fail-fast=true")
                    .nacos(NACOS + "fail-fast=true")
                    .caution("Choose `false` on a seed, or the first node cannot start."),
            row("the old registry is switched off", "gossip.registration.enabled")
                    .eureka("eureka.client.enabled=false")
                    .consul(CONSUL + "enabled=false", "spring.cloud.consul.enabled=false")
                    .unless("gossip.enabled")
                    .caution(UNLESS_IT_GETS_CALLS)
                    .remark("With `spring.cloud.discovery.enabled=false`, Gossip still offers the service."),
            row("find others, but do not register", "gossip.registration.enabled=false")
                    .eureka("eureka.client.register-with-eureka=false")
                    .consul(
                            CONSUL + "register=false",
                            "spring.cloud.consul.service-registry.enabled=false",
                            "spring.cloud.consul.service-registry.auto-registration.enabled=false")
                    .nacos(NACOS + "register-enabled=false")
                    .caution(UNLESS_IT_GETS_CALLS),
            row("name of the service", "gossip.registration.service-name")
                    .eureka("eureka.instance.virtual-host-name", "eureka.instance.appname")
                    .consul(CONSUL + "service-name")
                    .nacos(NACOS + "service")
                    .caution("Choose the name by which others call the service."),
            row("id of the instance", "gossip.registration.instance-id")
                    .eureka("eureka.instance.instance-id")
                    .consul(CONSUL + "instance-id")
                    .caution("It must be unique in the cluster."),
            row("host name", "gossip.registration.host")
                    .eureka("eureka.instance.hostname")
                    .consul(CONSUL + "hostname")
                    .unless("eureka.instance.prefer-ip-address=true", CONSUL + "prefer-ip-address=true"),
            row("IP address", "gossip.registration.host")
                    .eureka("eureka.instance.ip-address")
                    .consul(CONSUL + "ip-address")
                    .nacos(NACOS + "ip", NACOS + "network-interface")
                    .caution("Give the address that callers use.")
                    .unless("gossip.advertise-address"),
            row("IP address instead of the host name", "")
                    .eureka("eureka.instance.prefer-ip-address=true")
                    .consul(CONSUL + "prefer-ip-address=true")
                    .remark("This is the default."),
            row("port", "gossip.registration.port")
                    .eureka("eureka.instance.non-secure-port", "eureka.instance.secure-port")
                    .consul(CONSUL + "port")
                    .nacos(NACOS + "port!=-1")
                    .caution("Give the port that callers use."),
            row("HTTPS", "gossip.registration.secure=true")
                    .eureka("eureka.instance.secure-port-enabled=true")
                    .consul(CONSUL + "scheme=https")
                    .nacos(NACOS + "secure=true")
                    .remark("This is the default if `server.ssl` has a certificate."),
            row("zone", "gossip.zone")
                    .eureka("eureka.instance.metadata-map.zone")
                    .consul(CONSUL + "instance-zone")
                    .nacos(NACOS + "cluster-name!=DEFAULT", NACOS + "metadata.zone")
                    .caution("Calls then stay in their zone, so also set `gossip.loadbalancer.zone-overload`.")
                    .unless("spring.cloud.loadbalancer.zone", "gossip.registration.metadata.zone", "gossip.tags.zone"),
            row("metadata", "gossip.registration.metadata.*")
                    .eureka("eureka.instance.metadata-map.*")
                    .consul(CONSUL + "metadata.*", CONSUL + "tags")
                    .nacos(NACOS + "metadata.*")
                    .unless("gossip.tags.*")
                    .remark("It may have up to 16 KB."),
            row("call the instances with a tag", "spring.cloud.loadbalancer.hint.*")
                    .consul(CONSUL + "default-query-tag", CONSUL + "server-list-query-tags.*")
                    .caution("Give these instances the metadata `hint`. If none has it, all are called, so keep"
                            + " environments apart with `gossip.label`."),
            row("status at the start", "gossip.registration.initial-status")
                    .eureka("eureka.instance.initial-status")
                    .nacos(NACOS + "instance-enabled=false", NACOS + "weight=0")
                    .caution("Choose `UP`, or `OUT_OF_SERVICE`, which lasts until you set `UP` in Gossip too."),
            row("share of the calls", "gossip.registration.metadata.weight")
                    .nacos(NACOS + "weight!=1")
                    .unless("gossip.tags.weight", NACOS + "weight=0")
                    .caution("Scale all weights of a service to whole numbers, and then give its callers"
                            + " `gossip.loadbalancer.use-weights=true`."),
            row("no calls while the health check fails", "gossip.registration.health=all")
                    .eureka("eureka.client.healthcheck.enabled=true")
                    .consul(CONSUL + "query-passing=true")
                    .caution("It belongs on the called service, and needs the actuator."),
            row("credentials", "gossip.encryption.key")
                    .eureka("eureka.client.tls.enabled=true")
                    .consul(CONSUL + "acl-token", "spring.cloud.consul.token", "spring.cloud.consul.tls.key-store-path")
                    .nacos(NACOS + "password", NACOS + "secret-key")
                    .caution("Generate one key for all members. A running cluster must turn encryption on in stages.")
                    .unless("gossip.encryption.keyring-file", "gossip.ssl.bundle", "gossip.remote.urls")
                    .remark("It also replaces the user and the password in Eureka's URL."),
            row("when an instance counts as dead", "")
                    .eureka(
                            "eureka.instance.lease-renewal-interval-in-seconds",
                            "eureka.instance.lease-expiration-duration-in-seconds")
                    .consul(CONSUL + "health-check-interval", CONSUL + "health-check-critical-timeout")
                    .nacos(NACOS + "heart-beat-timeout")
                    .remark("It takes seconds with the default `gossip.profile`, and longer with `wan`."),
            row("keep the list if most instances vanish", "")
                    .eureka("eureka.server.enable-self-preservation")
                    .remark("Callers do so by default (`gossip.keep-instances-when-cut-off`)."),
            row("other regions or data centres", "gossip.loadbalancer.fallbacks.*")
                    .eureka("eureka.client.fetch-remote-regions-registry")
                    .consul(CONSUL + "datacenters.*")
                    .caution("Name a service that an agent imports.")
                    .remark("[Imports](../clusters.md) also replace Consul's prepared queries."),
            row("how often callers ask", "")
                    .eureka("eureka.client.registry-fetch-interval-seconds")
                    .consul("spring.cloud.loadbalancer.cache.ttl")
                    .remark("Changes arrive by themselves."));

    /** The properties of all three registries. */
    List<String> old() {
        return Stream.of(eureka, consul, nacos).flatMap(List::stream).toList();
    }

    private static PropertyEquivalent row(String subject, String gossip) {
        return new PropertyEquivalent(subject, List.of(), List.of(), List.of(), gossip, List.of(), "", "");
    }

    private PropertyEquivalent eureka(String... properties) {
        return new PropertyEquivalent(
                subject, List.of(properties), consul, nacos, gossip, alternatives, caution, remark);
    }

    private PropertyEquivalent consul(String... properties) {
        return new PropertyEquivalent(
                subject, eureka, List.of(properties), nacos, gossip, alternatives, caution, remark);
    }

    private PropertyEquivalent nacos(String... properties) {
        return new PropertyEquivalent(
                subject, eureka, consul, List.of(properties), gossip, alternatives, caution, remark);
    }

    private PropertyEquivalent unless(String... properties) {
        return new PropertyEquivalent(subject, eureka, consul, nacos, gossip, List.of(properties), caution, remark);
    }

    private PropertyEquivalent caution(String text) {
        return new PropertyEquivalent(subject, eureka, consul, nacos, gossip, alternatives, text, remark);
    }

    private PropertyEquivalent remark(String text) {
        return new PropertyEquivalent(subject, eureka, consul, nacos, gossip, alternatives, caution, text);
    }
}
