package io.gossip.spring.boot;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Lets environment variables set metadata that other programs read under a key with capitals, underscores or dashes.
 * Spring turns {@code GOSSIP_REGISTRATION_METADATA_GRPC_PORT} into the key {@code grpc.port}; this adds
 * {@code gRPC_port}. Spring's key is kept, because applications may read it.
 */
final class MetadataVariables extends AbstractBindHandler {

    private static final List<ConfigurationPropertyName> MAPS = List.of(
            ConfigurationPropertyName.of("gossip.registration.metadata"), ConfigurationPropertyName.of("gossip.tags"));

    /** Read by gRPC clients, Spring Boot Admin, the config client and Spring Cloud LoadBalancer. */
    private static final List<String> KEYS =
            List.of("gRPC_port", "management.context-path", "configPath", "API_VERSION");

    MetadataVariables(BindHandler parent) {
        super(parent);
    }

    @Override
    public @Nullable Object onSuccess(
            ConfigurationPropertyName name, Bindable<?> target, BindContext context, Object result) {
        if (!MAPS.contains(name) || !(result instanceof Map<?, ?> bound)) {
            return super.onSuccess(name, target, context, result);
        }
        // The entries are in the order of their sources, so the first one with a key takes precedence.
        Map<Object, Object> all = new LinkedHashMap<>();
        bound.forEach((key, value) -> {
            all.putIfAbsent(key, value);
            for (String known : KEYS) {
                if (letters(known).equals(letters(key.toString())) && isVariable(name + "." + key, context)) {
                    all.putIfAbsent(known, value);
                }
            }
        });
        return super.onSuccess(name, target, context, all);
    }

    private static boolean isVariable(String property, BindContext context) {
        ConfigurationPropertyName name = ConfigurationPropertyName.adapt(property, '.');
        for (ConfigurationPropertySource source : context.getSources()) {
            if (source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource
                    && source.getConfigurationProperty(name) != null) {
                return true;
            }
        }
        return false;
    }

    private static String letters(String key) {
        return key.toLowerCase(Locale.ROOT).replaceAll("[._-]", "");
    }
}
