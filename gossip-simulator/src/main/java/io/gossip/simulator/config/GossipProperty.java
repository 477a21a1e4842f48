package io.gossip.simulator.config;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A property of {@code docs/reference/properties.md}, and whether it has an effect in a simulation. */
record GossipProperty(String name, Kind kind, boolean isUsed) {

    enum Kind {
        VALUE,
        /** Only its presence matters; the value is never read. */
        SECRET,
        LIST,
        MAP
    }

    /** All properties; a map stands for all names below it. */
    static final List<GossipProperty> ALL = List.of(
            used("gossip.profile", Kind.VALUE),
            used("gossip.memberlist.probe-interval", Kind.VALUE),
            used("gossip.memberlist.probe-timeout", Kind.VALUE),
            used("gossip.memberlist.suspicion-multiplier", Kind.VALUE),
            used("gossip.memberlist.gossip-interval", Kind.VALUE),
            used("gossip.memberlist.push-pull-interval", Kind.VALUE),
            used("gossip.memberlist.packet-size", Kind.VALUE),
            used("gossip.label", Kind.VALUE),
            used("gossip.compression", Kind.VALUE),
            used("gossip.zone", Kind.VALUE),
            used("gossip.tags", Kind.MAP),
            used("gossip.registration.enabled", Kind.VALUE),
            used("gossip.registration.service-name", Kind.VALUE),
            used("gossip.registration.instance-id", Kind.VALUE),
            used("gossip.registration.host", Kind.VALUE),
            used("gossip.registration.port", Kind.VALUE),
            used("gossip.registration.secure", Kind.VALUE),
            used("gossip.registration.metadata", Kind.MAP),
            ignored("gossip.compressors", Kind.LIST),
            ignored("gossip.enabled", Kind.VALUE),
            ignored("gossip.node-name", Kind.VALUE),
            ignored("gossip.bind-address", Kind.VALUE),
            ignored("gossip.bind-port", Kind.VALUE),
            ignored("gossip.port-fallback", Kind.VALUE),
            ignored("gossip.advertise-address", Kind.VALUE),
            ignored("gossip.advertise-port", Kind.VALUE),
            ignored("gossip.seeds", Kind.LIST),
            ignored("gossip.accepted-label", Kind.VALUE),
            ignored("gossip.allowed-networks", Kind.LIST),
            ignored("gossip.fail-fast", Kind.VALUE),
            ignored("gossip.snapshot-file", Kind.VALUE),
            ignored("gossip.emergency-file", Kind.VALUE),
            ignored("gossip.ready-members", Kind.VALUE),
            ignored("gossip.remote.urls", Kind.LIST),
            ignored("gossip.remote.password", Kind.VALUE),
            ignored("gossip.remote.ssl-bundle", Kind.VALUE),
            ignored("gossip.expected-members", Kind.VALUE),
            ignored("gossip.upper-case-service-ids", Kind.VALUE),
            ignored("gossip.leave-timeout", Kind.VALUE),
            ignored("gossip.keep-instances-when-cut-off", Kind.VALUE),
            ignored("gossip.loadbalancer.avoid-suspected", Kind.VALUE),
            ignored("gossip.loadbalancer.learn-from-calls", Kind.VALUE),
            ignored("gossip.loadbalancer.retry-refused", Kind.VALUE),
            ignored("gossip.loadbalancer.avoid-sick", Kind.VALUE),
            ignored("gossip.loadbalancer.avoid-sick-except", Kind.LIST),
            ignored("gossip.loadbalancer.use-weights", Kind.VALUE),
            ignored("gossip.loadbalancer.zone-overload", Kind.VALUE),
            ignored("gossip.loadbalancer.key-headers", Kind.MAP),
            ignored("gossip.loadbalancer.fallbacks", Kind.MAP),
            ignored("gossip.registration.drain-delay", Kind.VALUE),
            ignored("gossip.registration.initial-status", Kind.VALUE),
            ignored("gossip.registration.health", Kind.VALUE),
            ignored("gossip.registration.report-errors", Kind.VALUE),
            ignored("gossip.registration.warm-up", Kind.VALUE),
            ignored("gossip.registration.hinted-only", Kind.VALUE),
            used("gossip.encryption.key", Kind.SECRET),
            used("gossip.encryption.keyring-file", Kind.SECRET),
            ignored("gossip.encryption.verify-incoming", Kind.VALUE),
            ignored("gossip.encryption.verify-outgoing", Kind.VALUE),
            ignored("gossip.ssl.bundle", Kind.VALUE),
            ignored("gossip.ssl.names", Kind.VALUE),
            ignored("gossip.ssl.quic", Kind.VALUE));

    /** The names of the properties that have an effect, for a message. */
    static String used() {
        return ALL.stream()
                .filter(GossipProperty::isUsed)
                .map(GossipProperty::name)
                .collect(Collectors.joining(", "));
    }

    /** Finds a property in any spelling: {@code gossip.bind-port}, {@code gossip.bindPort}, {@code gossip.BIND_PORT}. */
    static Optional<GossipProperty> find(String written) {
        return ALL.stream().filter(property -> property.isWritten(written)).findFirst();
    }

    /** The key of an entry of this map: {@code team} for {@code gossip.tags.team} and for {@code gossip.tags[team]}. */
    String keyIn(String written) {
        int parts = name.split("\\.").length;
        String rest = written.replace(".[", ".").replace("[", ".").replace("]", "");
        return rest.split("\\.", parts + 1)[parts];
    }

    /** Spring's uniform format of a name, without case, dashes and underscores. */
    static String uniform(String written) {
        return written.replace("-", "").replace("_", "").toLowerCase(Locale.ROOT);
    }

    private boolean isWritten(String written) {
        String one = uniform(written);
        String other = uniform(name);
        return switch (kind) {
            case VALUE, SECRET -> one.equals(other);
            case LIST -> one.equals(other) || one.matches(Pattern.quote(other) + "\\[\\d+]");
            case MAP -> one.startsWith(other + ".") || one.startsWith(other + "[") || one.equals(other);
        };
    }

    private static GossipProperty used(String name, Kind kind) {
        return new GossipProperty(name, kind, true);
    }

    private static GossipProperty ignored(String name, Kind kind) {
        return new GossipProperty(name, kind, false);
    }
}
