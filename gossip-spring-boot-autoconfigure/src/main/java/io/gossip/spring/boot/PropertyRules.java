package io.gossip.spring.boot;

import io.gossip.Profile;
import io.gossip.discovery.ServiceRegistration;
import io.gossip.discovery.ServiceTags;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.MemberlistConfigBuilder;
import io.gossip.memberlist.ProbeConfig;
import io.gossip.runtime.ConfigurationException;
import io.gossip.spring.boot.internal.node.RunMode;
import io.gossip.wire.Address;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.util.unit.DataSize;

/** The starter's own rules for the properties. The core checks what it is given; see {@link NodeSettings}. */
final class PropertyRules {

    static final int MAX_FALLBACK = 1000;

    private static final Pattern DNS_NAME =
            Pattern.compile("(?=.{1,253}$)(?![0-9.]+$)[\\w-]{1,63}(\\.[\\w-]{1,63})*\\.?");

    private static final String HINT = "hint";

    private static final List<String> INITIAL_STATUSES = List.of("UP", "OUT_OF_SERVICE");

    private static final ServiceRegistration ANY_SERVICE = new ServiceRegistration("any", 1, false, null, Map.of());

    private static final String PROBE_INTERVAL = "gossip.memberlist.probe-interval";
    private static final String PROBE_TIMEOUT = "gossip.memberlist.probe-timeout";
    private static final String PUSH_PULL_INTERVAL = "gossip.memberlist.push-pull-interval";

    /** Holds 512 bytes of tags beside the longest name and label, and fits into every link that carries IPv6. */
    private static final int MIN_PACKET = 1200;

    /** About a jumbo frame. */
    private static final int MAX_PACKET = 9000;

    /**
     * A node with a certificate uses a new packet key after ten push/pull intervals, and members keep an old key for one
     * further hour. With much longer intervals than theirs, it would encrypt with a key that they have forgotten.
     */
    private static final Duration MAX_PUSH_PULL_WITH_CERTIFICATES = Duration.ofMinutes(1);

    private PropertyRules() {}

    /**
     * Checks the properties.
     *
     * @throws ConfigurationException with the invalid property, its value and what is allowed
     */
    static void check(GossipProperties properties, RunMode mode) {
        between("gossip.port-fallback", properties.portFallback(), 0, MAX_FALLBACK);
        if (properties.advertisePort() != 0 && properties.advertiseAddress() == null) {
            throw new ConfigurationException(
                    "gossip.advertise-port", properties.advertisePort(), "set together with gossip.advertise-address");
        }
        notEmpty("gossip.label", properties.label());
        if (mode.needsSecrets()) {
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

    /**
     * Checks the timers. The ranges are narrower than those of the core, which lets zero switch a timer off. Their lower
     * ends also catch a number that was meant as seconds. The simulator has the same ranges.
     *
     * @throws ConfigurationException with the invalid property, its value and what is allowed
     */
    static void check(MemberlistProperties timers, GossipProperties properties) {
        between(PROBE_INTERVAL, timers.probeInterval(), Duration.ofMillis(100), Duration.ofMinutes(1));
        between(PROBE_TIMEOUT, timers.probeTimeout(), Duration.ofMillis(50), Duration.ofMinutes(1));
        between("gossip.memberlist.suspicion-multiplier", timers.suspicionMultiplier(), 1, 100);
        between(
                "gossip.memberlist.gossip-interval",
                timers.gossipInterval(),
                Duration.ofMillis(50),
                Duration.ofSeconds(5));
        Duration pushPull = timers.pushPullInterval();
        between(PUSH_PULL_INTERVAL, pushPull, Duration.ofSeconds(1), Duration.ofMinutes(10));
        if (pushPull != null
                && properties.ssl().bundle() != null
                && pushPull.compareTo(MAX_PUSH_PULL_WITH_CERTIFICATES) > 0) {
            throw new ConfigurationException(
                    PUSH_PULL_INTERVAL,
                    text(pushPull),
                    "1s to " + text(MAX_PUSH_PULL_WITH_CERTIFICATES) + " if gossip.ssl.bundle is set");
        }
        DataSize size = timers.packetSize();
        if (size != null && (size.toBytes() < MIN_PACKET || size.toBytes() > MAX_PACKET)) {
            throw new ConfigurationException(
                    "gossip.memberlist.packet-size", size.toBytes(), MIN_PACKET + " to " + MAX_PACKET + " bytes");
        }
        if (timers.probeInterval() != null || timers.probeTimeout() != null) {
            checkProbes(timers, properties.profile());
        }
    }

    /** The rest of the interval is the time for helpers. The core allows it to be zero, and does not know the profile. */
    private static void checkProbes(MemberlistProperties timers, Profile profile) {
        MemberlistConfigBuilder settings = switch (profile) {
            case LAN -> MemberlistConfig.lan("any");
            case WAN -> MemberlistConfig.wan("any");
            case LOCAL -> MemberlistConfig.local("any");
        };
        ProbeConfig defaults = settings.build().probing();
        Duration interval = Objects.requireNonNullElse(timers.probeInterval(), defaults.interval());
        Duration timeout = Objects.requireNonNullElse(timers.probeTimeout(), defaults.timeout());
        if (timeout.compareTo(interval) < 0) {
            return;
        }
        String inProfile = " in the profile " + profile.name().toLowerCase(Locale.ROOT);
        if (timers.probeTimeout() == null) {
            throw new ConfigurationException(
                    PROBE_INTERVAL,
                    text(interval),
                    "longer than " + PROBE_TIMEOUT + ", which is " + text(timeout) + inProfile);
        }
        throw new ConfigurationException(
                PROBE_TIMEOUT,
                text(timeout),
                "shorter than " + PROBE_INTERVAL + ", which is " + text(interval)
                        + (timers.probeInterval() == null ? inProfile : ""));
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

    private static void between(String property, @Nullable Duration value, Duration min, Duration max) {
        if (value != null && (value.compareTo(min) < 0 || value.compareTo(max) > 0)) {
            throw new ConfigurationException(property, text(value), text(min) + " to " + text(max));
        }
    }

    /** As users write it. The unit shows that a plain number was taken for milliseconds. */
    private static String text(Duration value) {
        if (value.getNano() == 0) {
            long seconds = value.toSeconds();
            return seconds != 0 && seconds % 60 == 0 ? seconds / 60 + "m" : seconds + "s";
        }
        return BigDecimal.valueOf(value.getSeconds())
                        .add(BigDecimal.valueOf(value.getNano(), 9))
                        .movePointRight(3)
                        .stripTrailingZeros()
                        .toPlainString()
                + "ms";
    }

    private static void notNegative(String property, Duration value) {
        if (value.isNegative()) {
            throw new ConfigurationException(property, value, "zero or longer");
        }
    }
}
