package io.gossip.spring.boot;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Accepts environment variables such as {@code GOSSIP_LOADBALANCER_KEY_HEADERS_INVENTORY}. Spring Boot takes an underscore for a dash in
 * the name of a single value, but silently ignores the entries of a map in that spelling.
 */
final class VariableSpellings implements EnvironmentPostProcessor {

    private static final String VARIABLES = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
    private static final Pattern MAP_ENTRY = Pattern.compile("(?i)GOSSIP_LOAD_?BALANCER_(KEY_?HEADERS|FALLBACKS)(_.+)");

    @Override
    public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
        if (!(environment.getPropertySources().get(VARIABLES) instanceof SystemEnvironmentPropertySource variables)) {
            return;
        }
        Map<String, Object> respelled = new HashMap<>();
        variables.getSource().forEach((name, value) -> {
            Matcher entry = MAP_ENTRY.matcher(name);
            if (entry.matches()) {
                respelled.put("GOSSIP_LOADBALANCER_" + entry.group(1).replace("_", "") + entry.group(2), value);
            }
        });
        respelled.keySet().removeAll(variables.getSource().keySet());
        if (!respelled.isEmpty()) {
            // Spring Boot recognizes variables by the end of this name.
            environment
                    .getPropertySources()
                    .addAfter(VARIABLES, new SystemEnvironmentPropertySource("gossip-" + VARIABLES, respelled));
        }
    }
}
