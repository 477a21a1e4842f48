package io.gossip.spring.boot.internal;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads properties that have the name of a service in their own name. An environment variable cannot spell every name, so
 * case and punctuation matter only if two entries differ in nothing else.
 */
public final class ServiceSettings {

    private ServiceSettings() {}

    /** The entry for a service, or null. */
    public static @Nullable String find(String service, Map<String, String> entries) {
        return entries.containsKey(service)
                ? entries.get(service)
                : entries.entrySet().stream()
                        .filter(entry -> areAlike(entry.getKey(), service))
                        .map(Map.Entry::getValue)
                        .findFirst()
                        .orElse(null);
    }

    /** Whether two names differ in nothing but case and punctuation. */
    public static boolean areAlike(String name, String other) {
        return letters(name).equalsIgnoreCase(letters(other));
    }

    private static String letters(String name) {
        return name.replaceAll("[-._]", "");
    }
}
