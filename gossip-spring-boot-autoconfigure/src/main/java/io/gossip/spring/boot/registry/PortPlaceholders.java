package io.gossip.spring.boot.registry;

import io.gossip.spring.boot.GossipProperties;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;

/**
 * Reads properties that contain the port of the web server a second time. They were first read before the server had
 * started, when <code>${server.port}</code> may have been 0 and <code>${local.server.port}</code> was not set.
 */
final class PortPlaceholders {

    private static final class Port extends PropertySource<Integer> {

        private boolean asked;

        Port(int port) {
            super("port of the service", port);
        }

        @Override
        public @Nullable Object getProperty(String name) {
            if (!name.equals("server.port") && !name.equals("local.server.port")) {
                return null;
            }
            asked = true;
            return source;
        }
    }

    private final ConfigurableEnvironment environment;
    private final int port;

    PortPlaceholders(ConfigurableEnvironment environment, int port) {
        this.environment = environment;
        this.port = port;
    }

    /**
     * Returns the instance id and the metadata with the port filled in. A value without the port is not read again,
     * because it may be random.
     */
    GossipProperties.Registration fillIn(GossipProperties.Registration before) {
        return before.with(
                read("instance-id", Bindable.of(String.class), before).instanceId(),
                read("metadata", Bindable.mapOf(String.class, String.class), before)
                        .metadata());
    }

    private GossipProperties.Registration read(
            String property, Bindable<?> type, GossipProperties.Registration before) {
        Port known = new Port(port);
        List<PropertySource<?>> sources = new ArrayList<>(List.of(known));
        environment.getPropertySources().forEach(sources::add);
        Binder binder = new Binder(
                ConfigurationPropertySources.get(environment), new PropertySourcesPlaceholdersResolver(sources));
        return binder.bind("gossip.registration." + property, type).isBound() && known.asked
                ? GossipProperties.of(binder).registration()
                : before;
    }
}
