package io.gossip.simulator.config;

import io.gossip.Profile;
import io.gossip.discovery.ServiceRegistration;
import io.gossip.discovery.ServiceTags;
import io.gossip.discovery.internal.LargeMetadata;
import io.gossip.runtime.ConfigurationException;
import io.gossip.serf.Tags;
import io.gossip.serf.TagsTooLargeException;
import io.gossip.simulator.scenario.NodeSettings;
import io.gossip.wire.Bytes;
import io.gossip.wire.FramingConfig;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The settings of simulated nodes from a user's {@code application.yml}: the properties below {@code gossip}, in all spellings that Spring
 * Boot accepts. Service and tags become the metadata of each node, so that packets are as full as in the application.
 */
public final class ApplicationSettings {

    private static final String DEFAULT_SERVICE = "application";
    private static final int DEFAULT_PORT = 8080;

    private final Map<String, String> values = new TreeMap<>();
    private final Map<String, Map<String, String>> maps = new TreeMap<>();
    private final Map<String, String> spring = new TreeMap<>();
    private final List<String> notes = new ArrayList<>();

    private ApplicationSettings() {}

    /**
     * {@return the settings in a file}
     *
     * @param file the user's file
     * @param environment returns the environment variables that values may refer to; null for those that are not set
     * @throws IllegalArgumentException naming the file, unknown property or invalid value that is the problem
     */
    public static ApplicationSettings read(Path file, UnaryOperator<@Nullable String> environment) {
        YamlProperties yaml = YamlProperties.read(file);
        ApplicationSettings settings = new ApplicationSettings();
        yaml.values().forEach((name, value) -> settings.spring.put(GossipProperty.uniform(name), value));
        Placeholders placeholders =
                new Placeholders(name -> settings.spring.get(GossipProperty.uniform(name)), environment);
        settings.take(file, yaml, placeholders);
        return settings;
    }

    /** {@return messages about the parts of the file that have no effect} */
    public List<String> notes() {
        return List.copyOf(notes);
    }

    /**
     * {@return the profile of the file, {@link Profile#LAN} by default}
     *
     * @throws ConfigurationException if the file names an unknown profile
     */
    public Profile profile() {
        String name = values.get("gossip.profile");
        if (name == null) {
            return Profile.LAN;
        }
        try {
            return Profile.valueOf(name.strip().toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            throw new ConfigurationException("gossip.profile", "'" + name + "'", "lan, wan or local");
        }
    }

    /**
     * {@return settings with all properties of the file except the profile}
     *
     * @param profile the settings to start from
     * @throws ConfigurationException naming the property, its invalid value and what is allowed
     */
    public NodeSettings apply(NodeSettings profile) {
        String label = values.getOrDefault("gossip.label", "");
        boolean compression = flag("gossip.compression", true);
        NodeSettings tagged =
                withTags(MemberlistValues.apply(profile, values, spring.containsKey("gossip.ssl.bundle")));
        String what = "meta of " + tagged.meta().length() + " bytes"
                + (label.isEmpty() ? "" : ", label '" + label + "'")
                + (compression ? "" : ", no compression");
        NodeSettings settings = tagged.with(
                builder ->
                        builder.framing(FramingConfig.plain().withLabel(label).withCompression(compression)),
                what);
        boolean encrypted =
                values.containsKey("gossip.encryption.key") || values.containsKey("gossip.encryption.keyring-file");
        return encrypted ? settings.encrypted() : settings;
    }

    private void take(Path file, YamlProperties yaml, Placeholders placeholders) {
        List<String> unknown = new ArrayList<>();
        List<String> ignored = new ArrayList<>();
        yaml.values().forEach((name, value) -> {
            if (!GossipProperty.uniform(name).startsWith("gossip.")) {
                return;
            }
            GossipProperty property = GossipProperty.find(name).orElse(null);
            if (property == null) {
                unknown.add(name);
            } else if (!property.isUsed()) {
                if (!ignored.contains(property.name())) {
                    ignored.add(property.name());
                }
            } else if (property.kind() == GossipProperty.Kind.SECRET) {
                if (!value.isEmpty()) {
                    values.put(property.name(), "");
                }
            } else if (property.kind() != GossipProperty.Kind.MAP) {
                setUnlessEmpty(property.name(), placeholders.resolve(name, value));
            } else if (!value.isEmpty()) {
                maps.computeIfAbsent(property.name(), key -> new TreeMap<>())
                        .put(property.keyIn(name), placeholders.resolve(name, value));
            }
        });
        if (!unknown.isEmpty()) {
            throw new IllegalArgumentException(file + ": unknown property " + String.join(", ", unknown)
                    + "; these have an effect on simulated nodes: " + GossipProperty.used());
        }
        note(file, yaml, ignored);
        for (String name : List.of("spring.application.name", "server.port")) {
            String value = spring.get(GossipProperty.uniform(name));
            if (value != null) {
                setUnlessEmpty(name, placeholders.resolve(name, value));
            }
        }
    }

    private void setUnlessEmpty(String property, String value) {
        if (!value.isBlank()) {
            values.put(property, value.strip());
        }
    }

    private void note(Path file, YamlProperties yaml, List<String> ignored) {
        if (!yaml.leftOut().isEmpty()) {
            notes.add(file + ": skipped, as it is for single Spring profiles: " + String.join(", ", yaml.leftOut()));
        }
        if (!ignored.isEmpty()) {
            notes.add(file + ": ignored, as it has no effect in a simulation: " + String.join(", ", ignored));
        }
        if (ignored.isEmpty() && values.isEmpty() && maps.isEmpty()) {
            notes.add(file + ": no properties below 'gossip', so the defaults apply");
        }
    }

    private NodeSettings withTags(NodeSettings settings) {
        Map<String, String> shared = new TreeMap<>(maps.getOrDefault("gossip.tags", Map.of()));
        String zone = values.get("gossip.zone");
        if (zone != null) {
            shared.put("zone", zone);
        }
        List<ServiceRegistration> services = flag("gossip.registration.enabled", true) ? List.of(service()) : List.of();
        Map<String, String> tags = new TreeMap<>(ServiceTags.toTags(services, shared));
        String id = values.get("gossip.registration.instance-id");
        if (id != null && !services.isEmpty()) {
            tags.put(ServiceTags.ID, id);
        }
        try {
            return settings.withMeta(encode(tags, shared));
        } catch (TagsTooLargeException e) {
            throw new IllegalArgumentException("gossip.tags and gossip.registration: " + e.getMessage(), e);
        }
    }

    /** Like the starter, leaves metadata out of the tags if it has no room there. */
    private static Bytes encode(Map<String, String> tags, Map<String, String> shared) {
        try {
            return Tags.encode(tags);
        } catch (TagsTooLargeException e) {
            Map<String, String> own = new TreeMap<>(tags);
            own.entrySet().removeAll(shared.entrySet());
            Map<String, String> fewer = new TreeMap<>(shared);
            fewer.putAll(LargeMetadata.split(own).tags());
            return Tags.encode(fewer);
        }
    }

    private ServiceRegistration service() {
        return new ServiceRegistration(
                values.getOrDefault(
                        "gossip.registration.service-name",
                        values.getOrDefault("spring.application.name", DEFAULT_SERVICE)),
                port(),
                flag("gossip.registration.secure", false),
                values.get("gossip.registration.host"),
                maps.getOrDefault("gossip.registration.metadata", Map.of()));
    }

    /** By default that of the web server; with 0 or -1, Spring does not use a fixed port. */
    private int port() {
        String set = values.get("gossip.registration.port");
        String text = set != null ? set : values.getOrDefault("server.port", Integer.toString(DEFAULT_PORT));
        try {
            int port = Integer.parseInt(text.strip());
            return set == null && port <= 0 ? DEFAULT_PORT : port;
        } catch (NumberFormatException e) {
            throw new ConfigurationException(
                    set != null ? "gossip.registration.port" : "server.port", "'" + text + "'", "1 to 65535");
        }
    }

    private boolean flag(String property, boolean otherwise) {
        String value = values.get(property);
        if (value == null) {
            return otherwise;
        }
        return switch (value.strip().toLowerCase(Locale.ROOT)) {
            case "true", "on", "yes", "1" -> true;
            case "false", "off", "no", "0" -> false;
            default -> throw new ConfigurationException(property, "'" + value + "'", "true or false");
        };
    }
}
