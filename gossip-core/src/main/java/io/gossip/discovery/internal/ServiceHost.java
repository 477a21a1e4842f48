package io.gossip.discovery.internal;

import io.gossip.transport.IpLiteral;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Validates the host of a service. Anything but a host name or an IP address would break the URLs that callers build from it. */
public final class ServiceHost {

    /** Describes valid hosts, for messages. */
    public static final String ALLOWED = "a host name or an IP address";

    private static final int MAX_LENGTH = 253;

    /** Underscores are not allowed in host names, but the names of many containers have them. */
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_-]{1,63}(\\.[A-Za-z0-9_-]{1,63})*\\.?");

    /** A malformed IPv4 address: well-formed ones are recognised before. */
    private static final Pattern NUMBERS = Pattern.compile("[0-9.]+");

    private ServiceHost() {}

    /**
     * Reads a host.
     *
     * @param text as configured or announced
     * @return the host, without the brackets of an IPv6 address; null if it is invalid
     */
    public static @Nullable String parse(String text) {
        boolean bracketed = text.startsWith("[") && text.endsWith("]");
        String host = bracketed ? text.substring(1, text.length() - 1) : text;
        if (IpLiteral.isWellFormed(host)) {
            return bracketed && host.indexOf(':') < 0 ? null : host;
        }
        boolean name = !bracketed
                && host.length() <= MAX_LENGTH
                && NAME.matcher(host).matches()
                && !NUMBERS.matcher(host).matches();
        return name ? host : null;
    }
}
