package io.gossip.simulator.config;

import io.gossip.runtime.ConfigurationException;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Replaces {@code ${NAME}} and {@code ${NAME:default}} as Spring does, first from the environment, then from the file itself. */
record Placeholders(UnaryOperator<@Nullable String> file, UnaryOperator<@Nullable String> environment) {

    private static final Pattern INNERMOST = Pattern.compile("\\$\\{([^${}:]+)(?::([^{}]*))?}");

    /** Enough for nested placeholders; ends those that refer to themselves. */
    private static final int MAX_ROUNDS = 20;

    /** @throws ConfigurationException if a name has neither a value nor a default */
    String resolve(String property, String text) {
        String resolved = text;
        for (int round = 0; round < MAX_ROUNDS; round++) {
            Matcher matcher = INNERMOST.matcher(resolved);
            if (!matcher.find()) {
                return resolved;
            }
            String name = matcher.group(1).strip();
            String value = lookUp(name);
            if (value == null) {
                value = matcher.group(2);
            }
            if (value == null) {
                break;
            }
            resolved = resolved.substring(0, matcher.start()) + value + resolved.substring(matcher.end());
        }
        throw new ConfigurationException(
                property, "'" + text + "'", "a name with a value in the file or in the environment");
    }

    private @Nullable String lookUp(String name) {
        String value = environment.apply(name);
        if (value == null) {
            value = environment.apply(name.replace('.', '_').replace("-", "").toUpperCase(Locale.ROOT));
        }
        return value != null ? value : file.apply(name);
    }
}
