package io.gossip.spring.boot;

import io.gossip.discovery.ServiceRegistration;
import io.gossip.discovery.ServiceTags;
import io.gossip.runtime.ConfigurationException;
import io.gossip.wire.Address;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The starter's own rules for the properties. The core checks what it is given; see {@link NodeSettings}. */
final class PropertyRules {

    private static final int MAX_FALLBACK = 1000;

    private static final Pattern DNS_NAME =
            Pattern.compile("(?=.{1,253}$)(?![0-9.]+$)[\\w-]{1,63}(\\.[\\w-]{1,63})*\\.?");

    private static final String HINT = "hint";

    private static final List<String> INITIAL_STATUSES = List.of("UP", "OUT_OF_SERVICE");

    private static final ServiceRegistration ANY_SERVICE = new ServiceRegistration("any", 1, false, null, Map.of());

    private PropertyRules() {}

    /**
     * Checks the properties.
     *
     * @throws ConfigurationException with the invalid property, its value and what is allowed
     */
    static void check(GossipProperties properties) {
        between("gossip.port-fallback", properties.portFallback(), 0, MAX_FALLBACK);
        if (properties.advertisePort() != 0 && properties.advertiseAddress() == null) {
            throw new ConfigurationException(
                    "gossip.advertise-port", properties.advertisePort(), "set together with gossip.advertise-address");
        }
        notEmpty("gossip.label", properties.label());
        if (!OfflineRun.isUnderWay(properties) && !properties.remote().isSet()) {
            notEmpty("gossip.ssl.bundle", properties.ssl().bundle());
            notEmpty("gossip.encryption.keyring-file", properties.encryption().keyringFile());
        }
        notNegative("gossip.leave-timeout", properties.leaveTimeout());
        between("gossip.expected-members", properties.expectedMembers(), 1, Integer.MAX_VALUE);
        checkReadyMembers(properties.readyMembers());

        checkRouting(properties.loadbalancer());
        GossipProperties.Registration registration = properties.registration();
        checkHost(registration.host());
        between("gossip.registration.port", registration.port(), 1, Address.MAX_PORT);
        notNegative("gossip.registration.drain-delay", registration.drainDelay());
        notNegative("gossip.registration.warm-up", registration.warmUp());
        String hint =
                registration.metadata().getOrDefault(HINT, properties.tags().getOrDefault(HINT, ""));
        if (registration.hintedOnly() && hint.isEmpty()) {
            throw new ConfigurationException(
                    "gossip.registration.hinted-only", true, "false, unless gossip.registration.metadata.hint is set");
        }
        if (!INITIAL_STATUSES.contains(registration.initialStatus())) {
            throw new ConfigurationException(
                    "gossip.registration.initial-status",
                    "'" + registration.initialStatus() + "'",
                    String.join(" or ", INITIAL_STATUSES));
        }
        if (registration.enabled()) {
            leavesTheSchemaAlone("gossip.tags.", properties.tags());
            leavesTheSchemaAlone("gossip.registration.metadata.", registration.metadata());
        }
    }

    private static void checkRouting(GossipProperties.Loadbalancer settings) {
        Double overload = settings.zoneOverload();
        if (overload != null && !(overload >= 1 && Double.isFinite(overload))) {
            throw new ConfigurationException(
                    "gossip.loadbalancer.zone-overload", overload, "1 or more, for instance 1.25");
        }
        settings.keyHeaders().forEach((service, header) -> {
            // The names that both HTTP and gRPC allow for text.
            if (!header.matches("[A-Za-z0-9._-]+(?<!(?i)-bin)")) {
                throw new ConfigurationException(
                        "gossip.loadbalancer.key-headers." + service,
                        "'" + header + "'",
                        "the name of one header: letters, digits, '-', '_' and '.', and not ending in -bin");
            }
        });
        settings.fallbacks().forEach((service, fallback) -> {
            if (fallback.equalsIgnoreCase(service) || !fallback.matches("[^\\s,/]+")) {
                throw new ConfigurationException(
                        "gossip.loadbalancer.fallbacks." + service,
                        "'" + fallback + "'",
                        "the name of one other service, such as " + service + "-west");
            }
        });
    }

    private static void checkReadyMembers(@Nullable String name) {
        if (name != null && !DNS_NAME.matcher(name).matches()) {
            throw new ConfigurationException(
                    "gossip.ready-members", "'" + name + "'", "one DNS name without a port, such as gossip-ready");
        }
    }

    /** Rejects a host that other members could not call. */
    private static void checkHost(@Nullable String host) {
        try {
            new ServiceRegistration("any", 1, false, host, Map.of());
        } catch (ConfigurationException malformed) {
            throw new ConfigurationException("gossip.registration.host", malformed.value(), malformed.allowed());
        }
    }

    /**
     * The registry writes services into tags with names such as {@code port}. Applications that register no service may
     * set these tags themselves.
     */
    private static void leavesTheSchemaAlone(String prefix, Map<String, String> tags) {
        tags.forEach((key, value) -> {
            try {
                ServiceTags.toTags(List.of(ANY_SERVICE), Map.of(key, value));
            } catch (ConfigurationException reserved) {
                throw new ConfigurationException(prefix + key, "'" + value + "'", reserved.allowed());
            }
        });
    }

    private static void notEmpty(String property, @Nullable String value) {
        if (value != null && value.isEmpty()) {
            throw new ConfigurationException(property, "empty", "non-empty or absent");
        }
    }

    private static void between(String property, @Nullable Integer value, int min, int max) {
        if (value != null && (value < min || value > max)) {
            throw new ConfigurationException(property, value, min + " to " + max);
        }
    }

    private static void notNegative(String property, Duration value) {
        if (value.isNegative()) {
            throw new ConfigurationException(property, value, "zero or longer");
        }
    }
}
