package io.gossip.spring.boot;

import io.gossip.CertifiedNames;
import io.gossip.discovery.ServiceRegistration;
import io.gossip.discovery.ServiceTags;
import io.gossip.keyring.KeyText;
import io.gossip.runtime.ConfigurationException;
import io.gossip.serf.Seeds;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Validates the properties, as far as that is possible without the network. */
final class PropertyRules {

    private static final int MAX_PORT = 65_535;
    private static final int MAX_FALLBACK = 1000;

    private static final String KEY = "gossip.encryption.key";
    private static final String KEYRING_FILE = "gossip.encryption.keyring-file";
    private static final String HINT = "hint";

    private static final List<String> INITIAL_STATUSES = List.of("UP", "OUT_OF_SERVICE");

    private static final ServiceRegistration ANY_SERVICE = new ServiceRegistration("any", 1, false, null, Map.of());

    private PropertyRules() {}

    /**
     * Checks all properties.
     *
     * @throws ConfigurationException with the invalid property, its value and what is allowed
     */
    static void check(GossipProperties properties) {
        between("gossip.bind-port", properties.bindPort(), 0, MAX_PORT);
        between("gossip.port-fallback", properties.portFallback(), 0, MAX_FALLBACK);
        between("gossip.advertise-port", properties.advertisePort(), 0, MAX_PORT);
        if (properties.advertisePort() != 0 && properties.advertiseAddress() == null) {
            throw new ConfigurationException(
                    "gossip.advertise-port", properties.advertisePort(), "set together with gossip.advertise-address");
        }
        if (properties.seeds() != null) {
            wellFormed("gossip.seeds", properties.seeds());
        }
        notEmpty("gossip.label", properties.label());
        notEmpty("gossip.ssl.bundle", properties.ssl().bundle());
        if (properties.ssl().bundle() == null && properties.ssl().names() != CertifiedNames.IGNORED) {
            throw new ConfigurationException(
                    "gossip.ssl.names", properties.ssl().names(), "'ignored', unless gossip.ssl.bundle is set");
        }
        if (properties.ssl().bundle() == null && properties.ssl().quic()) {
            throw new ConfigurationException("gossip.ssl.quic", true, "false, unless gossip.ssl.bundle is set");
        }
        checkEncryption(properties.encryption(), properties.isEncrypted());
        notNegative("gossip.leave-timeout", properties.leaveTimeout());
        between("gossip.expected-members", properties.expectedMembers(), 1, Integer.MAX_VALUE);

        GossipProperties.Registration registration = properties.registration();
        checkHost(registration.host());
        between("gossip.registration.port", registration.port(), 1, MAX_PORT);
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

    private static void checkEncryption(GossipProperties.Encryption encryption, boolean enabled) {
        if (encryption.key() != null) {
            try {
                KeyText.parse(encryption.key());
            } catch (IllegalArgumentException e) {
                throw new ConfigurationException(KEY, String.valueOf(e.getMessage()), KeyText.ALLOWED);
            }
        }
        notEmpty(KEYRING_FILE, encryption.keyringFile());
        if (encryption.key() != null && encryption.keyringFile() != null) {
            throw new ConfigurationException(
                    KEYRING_FILE, "'" + encryption.keyringFile() + "'", "absent if " + KEY + " is set");
        }
        if (enabled && encryption.verifyIncoming() && !encryption.verifyOutgoing()) {
            throw new ConfigurationException(
                    "gossip.encryption.verify-incoming",
                    true,
                    "false while gossip.encryption.verify-outgoing is false, or nodes reject each other's messages");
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

    private static void wellFormed(String property, List<String> seeds) {
        for (int i = 0; i < seeds.size(); i++) {
            try {
                Seeds.check(List.of(seeds.get(i)));
            } catch (ConfigurationException malformed) {
                throw new ConfigurationException(property + "[" + i + "]", malformed.value(), malformed.allowed());
            }
        }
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
