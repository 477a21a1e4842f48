package io.gossip.internal;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Masks the values of tags and metadata that look secret, wherever they are shown to people. Spring Cloud Config and
 * Spring Boot Admin put passwords there. What programs consume keeps the values.
 */
public final class Secrets {

    private static final String MASK = "******";

    /**
     * The names that Spring Boot's actuator takes for credentials, and other words for a password. A dot may follow, as in
     * the tag {@code password.admin} of a member's second service, or the bracket of a property such as {@code metadata[user.password]}.
     */
    private static final Pattern NAME = Pattern.compile(
            "(?i)(password|passwd|passphrase|pwd|secret|key|token|authorization)([.\\]]|$)|credentials");

    private static final Pattern AFTER_SCHEME = Pattern.compile("(?<=://)");

    /** Reaches to the last {@code @}, because people do not escape their passwords. A port and a path are none. */
    private static final Pattern USER_AND_PASSWORD = Pattern.compile("(?s)^([^/:]*:)(?!\\d+[/?]).*@");

    /** As in the query of a URL, and in a connection string. */
    private static final Pattern PARAMETER = Pattern.compile("([?&;] ?([\\w.-]+)=)[^&;]*");

    /** The cluster page masks thousands of tags for each request, and they have few different names. */
    private static final Map<String, Boolean> KNOWN_NAMES = new ConcurrentHashMap<>();

    private static final int MAX_KNOWN_NAMES = 256;

    private Secrets() {}

    /**
     * Masks each value, as {@link #mask(String, String)} does.
     *
     * @param values tags or metadata
     * @return an unmodifiable copy, in the same order
     */
    public static Map<String, String> mask(Map<String, String> values) {
        Map<String, String> shown = new LinkedHashMap<>();
        values.forEach((name, value) -> shown.put(name, mask(name, value)));
        return Collections.unmodifiableMap(shown);
    }

    /**
     * Prepares a value for display.
     *
     * @param name the name of a tag or a property, or a key of the metadata
     * @param value its value
     * @return a mask if the name looks secret, and otherwise the value without the passwords in URLs and connection strings
     */
    public static String mask(String name, String value) {
        if (looksSecret(name)) {
            return MASK;
        }
        if (value.indexOf('=') < 0 && !value.contains("://")) {
            return value; // it has neither a parameter nor a URL
        }
        String[] parts = AFTER_SCHEME.split(value, -1);
        for (int i = 1; i < parts.length; i++) {
            parts[i] = USER_AND_PASSWORD.matcher(parts[i]).replaceFirst("$1" + MASK + "@");
        }
        return Stream.of(parts).map(Secrets::maskParameters).collect(Collectors.joining());
    }

    private static boolean looksSecret(String name) {
        Boolean secret = KNOWN_NAMES.get(name);
        if (secret == null) {
            secret = NAME.matcher(name).find();
            if (KNOWN_NAMES.size() < MAX_KNOWN_NAMES) {
                KNOWN_NAMES.put(name, secret);
            }
        }
        return secret;
    }

    private static String maskParameters(String text) {
        return PARAMETER
                .matcher(text)
                .replaceAll(parameter -> Matcher.quoteReplacement(
                        NAME.matcher(parameter.group(2)).find() ? parameter.group(1) + MASK : parameter.group()));
    }
}
