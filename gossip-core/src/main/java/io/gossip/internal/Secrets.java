package io.gossip.internal;

import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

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

    private static final String SCHEME_END = "://";

    /** Reaches to the last {@code @}, because people do not escape their passwords. A port and a path are none. */
    private static final Pattern USER_AND_PASSWORD = Pattern.compile("(?s)[^/:]*+:(?!\\d++(?:[/?]|;\\w++=))(.*)@");

    /** The first group is the secret. Lengths are limited, so that a long value does not take quadratic time. */
    private static final List<Pattern> OTHER_LOGINS = List.of(
            // https://TOKEN@host
            Pattern.compile("(?<!ssh)://([^/:?;\\s]+)(?::|:x-oauth-basic)?@"),
            // Oracle's user/password@db, but not the digest of an image
            Pattern.compile("(?<![^\\s=:])[A-Za-z][\\w$#]*+/(\"[^\"]*+\"|\\S{1,128})@(?!sha256:)"),
            // user:password@tcp(db) of Go's driver for MySQL
            Pattern.compile("^[\\w.-]++:(.*)@(?:tcp|unix)\\("));

    /** As in the query of a URL, and in a connection string. The groups are the separator, if any, and the name. */
    private static final Pattern PARAMETER = Pattern.compile("(?:([?&;])\\s*+|(?<![\\w.-]))([\\w.-]++) *+= *+");

    /** A separator does not end a value in quotes or braces. */
    private static final Pattern QUOTED =
            Pattern.compile("(?s)'(?:[^'\\\\]|\\\\.|'')*+'?|\"(?:[^\"]|\"\")*+\"?|\\{(?:[^}]|}})*+}?");

    /** Ends a value if it is not known which character separates the parameters. */
    private static final Pattern NEXT_PARAMETER = Pattern.compile(";[\\w .-]{1,40}=|[&\\s][\\w.-]{1,40} ?=");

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
        if (value.indexOf('=') < 0 && value.indexOf('@') < 0) {
            return value; // it has neither a parameter nor a login
        }
        // Each search reads the whole value, since a password may contain what looks like another kind of secret.
        BitSet secret = new BitSet();
        findLogins(value, secret);
        findParameters(value, secret);
        StringBuilder shown = new StringBuilder();
        int copied = 0;
        for (int next = secret.nextSetBit(0); next >= 0; next = secret.nextSetBit(copied)) {
            shown.append(value, copied, next).append(MASK);
            copied = secret.nextClearBit(next);
        }
        return shown.append(value, copied, value.length()).toString();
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

    private static void findLogins(String value, BitSet secret) {
        Matcher login = USER_AND_PASSWORD.matcher(value);
        int end = indexOrEnd(value, SCHEME_END, 0);
        while (end < value.length()) {
            int start = end + SCHEME_END.length();
            end = indexOrEnd(value, SCHEME_END, start);
            if (login.region(start, end).lookingAt()) {
                secret.set(login.start(1), login.end(1));
            }
        }
        for (Pattern other : OTHER_LOGINS) {
            other.matcher(value).results().forEach(found -> secret.set(found.start(1), found.end(1)));
        }
    }

    private static void findParameters(String value, BitSet secret) {
        Matcher parameter = PARAMETER.matcher(value);
        int end = 0;
        while (parameter.find(end)) {
            end = parameter.end();
            if (NAME.matcher(parameter.group(2)).find()) {
                end = endOfParameter(value, end, parameter.group(1));
                secret.set(parameter.end(), end);
            }
        }
    }

    private static int endOfParameter(String value, int start, @Nullable String separator) {
        Matcher quoted = QUOTED.matcher(value).region(start, value.length());
        int from = quoted.lookingAt() ? quoted.end() : start;
        if (separator != null) {
            return indexOrEnd(value, separator.equals(";") ? ";" : "&", from);
        }
        Matcher next = NEXT_PARAMETER.matcher(value);
        return next.find(from) ? next.start() : value.length();
    }

    private static int indexOrEnd(String value, String part, int from) {
        int index = value.indexOf(part, from);
        return index < 0 ? value.length() : index;
    }
}
