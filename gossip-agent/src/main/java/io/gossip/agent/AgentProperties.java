package io.gossip.agent;

import io.gossip.runtime.ConfigurationException;
import io.gossip.spring.boot.GossipProperties;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * The properties {@code gossip.agent.*}. Of those of the Eureka server, the export and the imports, only the names are checked here: Spring Boot would print the
 * value of a misspelled password. As in the starter, an empty value means the default.
 *
 * @param check of the process that a sidecar offers; null if the agent is no sidecar
 * @param checkInterval the pause between two checks
 * @param checkTimeout how long a check waits for the connection, and then for the answer
 * @param file receives the members and services; null for none
 */
record AgentProperties(
        @Nullable SidecarCheck check,
        Duration checkInterval,
        Duration checkTimeout,
        @Nullable Path file) {

    static final String CHECK = "gossip.agent.check";

    private static final String CHECK_INTERVAL = "gossip.agent.check-interval";
    private static final String CHECK_TIMEOUT = "gossip.agent.check-timeout";
    private static final String FILE = "gossip.agent.file";
    private static final String EUREKA = "gossip.agent.eureka.";
    private static final String EXPORT = "gossip.agent.export.";
    private static final String IMPORT = "gossip.agent.imports.<name>.";
    private static final List<String> NAMES = List.of(
            CHECK,
            CHECK_INTERVAL,
            CHECK_TIMEOUT,
            FILE,
            EUREKA + "enabled",
            EUREKA + "port",
            EUREKA + "address",
            EUREKA + "password",
            EUREKA + "password-required",
            EUREKA + "servers",
            EUREKA + "warm-up",
            EXPORT + "services",
            EXPORT + "port",
            EXPORT + "address",
            EXPORT + "ssl-bundle",
            EXPORT + "password",
            EXPORT + "accepted-password",
            EXPORT + "gateways.<service>",
            IMPORT + "urls",
            IMPORT + "services",
            IMPORT + "ssl-bundle",
            IMPORT + "password");

    private static final Pattern KNOWN = Pattern.compile(String.join("|", NAMES)
            .replace("-", "")
            .replace(".", "\\.")
            .replace("<name>", "[^.]+")
            .replace("<service>", ".+"));

    private static final ConfigurationPropertyName ROOT = ConfigurationPropertyName.of("gossip.agent");

    private static final Duration MIN_DURATION = Duration.ofMillis(100);
    private static final Duration MAX_DURATION = Duration.ofHours(1);

    /**
     * Reads and checks the properties.
     *
     * @throws ConfigurationException if one is invalid or unknown
     */
    static AgentProperties of(Environment environment) {
        checkNames(environment);
        Binder binder = Binder.get(environment);
        String check = text(binder, CHECK);
        String file = text(binder, FILE);
        return new AgentProperties(
                check.isEmpty() ? null : SidecarCheck.parse(check),
                duration(binder, CHECK_INTERVAL, Duration.ofSeconds(1)),
                duration(binder, CHECK_TIMEOUT, Duration.ofSeconds(3)),
                file.isEmpty() ? null : writable(file));
    }

    static void requireNode(GossipProperties properties) {
        if (!properties.enabled()) {
            throw new ConfigurationException("gossip.enabled", false, "true for the agent");
        }
        // It would make the agent ignore its seeds and its key.
        if (!properties.remote().urls().isEmpty()) {
            throw new ConfigurationException(
                    "gossip.remote.urls", "set", "absent for the agent; unset GOSSIP_REMOTE_URLS");
        }
    }

    /** Without environment variables: Kubernetes sets GOSSIP_AGENT_PORT and others for a service named gossip-agent. */
    private static void checkNames(Environment environment) {
        for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
            if (source instanceof IterableConfigurationPropertySource names
                    && !(source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource)) {
                for (ConfigurationPropertyName name : names) {
                    if (ROOT.isAncestorOf(name) && !isKnown(name)) {
                        throw new ConfigurationException(
                                name.toString(), "unknown", "one of " + String.join(", ", NAMES));
                    }
                }
            }
        }
    }

    /** Whether this is one of the properties {@code gossip.agent.*}. */
    static boolean isKnown(ConfigurationPropertyName name) {
        return KNOWN.matcher(name.toString().replaceAll("-|\\[\\d+]$", "").replaceAll("\\[(.*?)]", ".$1"))
                .matches();
    }

    static String text(Binder binder, String property) {
        return binder.bind(property, String.class).orElse("").strip().replaceAll("^([\"'])(.*)\\1$", "$2");
    }

    /** Also true for an invalid value, which the feature then reports. */
    static boolean isOn(Binder binder, String property) {
        return !text(binder, property).matches("(?i)|false|off|no|0");
    }

    private static Duration duration(Binder binder, String property, Duration otherwise) {
        String text = text(binder, property);
        ConfigurationException invalid =
                new ConfigurationException(property, "'" + text + "'", "a duration from 100ms to 1h, such as 5s");
        Duration duration;
        try {
            duration = text.isEmpty() ? otherwise : DurationStyle.detectAndParse(text);
        } catch (IllegalArgumentException malformed) {
            throw invalid;
        }
        if (duration.compareTo(MIN_DURATION) < 0 || duration.compareTo(MAX_DURATION) > 0) {
            throw invalid;
        }
        return duration;
    }

    /** Anything but a regular file, such as a device or a link, would be replaced and not written to. */
    private static Path writable(String text) {
        Path file = Path.of(text).toAbsolutePath();
        Path folder = file.getParent();
        if (folder == null
                || !Files.isDirectory(folder)
                || !Files.isWritable(folder)
                || Files.isSymbolicLink(file)
                || (Files.exists(file) && !Files.isRegularFile(file))) {
            throw new ConfigurationException(FILE, "'" + text + "'", "a regular file in an existing, writable folder");
        }
        return file;
    }
}
