package io.gossip.spring.boot.internal;

import java.util.Map;
import java.util.function.Predicate;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;

/**
 * Marks the environment of a program in which no other library has properties that start with {@code gossip}. The
 * starter then warns of every unknown one. The mark has no properties itself.
 */
public final class OwnPrefixMarker extends MapPropertySource {

    private static final String NAME = "the owner of the prefix gossip";

    private final Predicate<ConfigurationPropertyName> own;

    private OwnPrefixMarker(Predicate<ConfigurationPropertyName> own) {
        super(NAME, Map.of());
        this.own = own;
    }

    /**
     * Marks an environment.
     *
     * @param environment the program's environment
     * @param own recognizes the properties that the program has besides those of the starter
     */
    public static void claim(ConfigurableEnvironment environment, Predicate<ConfigurationPropertyName> own) {
        environment.getPropertySources().addLast(new OwnPrefixMarker(own));
    }

    /**
     * Whether the environment is marked, and its program does not have a property.
     *
     * @param environment any environment
     * @param name a name that the starter does not know
     * @return false if the name may have a meaning
     */
    public static boolean rulesOut(Environment environment, ConfigurationPropertyName name) {
        return environment instanceof ConfigurableEnvironment sources
                && sources.getPropertySources().get(NAME) instanceof OwnPrefixMarker mark
                && !mark.own.test(name);
    }
}
