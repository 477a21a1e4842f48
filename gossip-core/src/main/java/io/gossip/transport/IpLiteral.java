package io.gossip.transport;

import io.gossip.internal.Internal;
import java.net.InetAddress;
import java.net.UnknownHostException;

/** Distinguishes IP addresses from host names. The JVM parses IP addresses itself, without a name server. */
@Internal
public final class IpLiteral {

    private static final int OCTETS = 4;
    private static final int MAX_OCTET = 255;

    private IpLiteral() {}

    /**
     * Whether a text is meant to be an IP address.
     *
     * @param text any text
     * @return true for four decimal numbers from 0 to 255 separated by dots, and for everything that can only be an
     *     IPv6 address, valid or not, because it contains a colon and only characters of IPv6 addresses; a zone may
     *     follow
     */
    public static boolean isLiteral(String text) {
        return isIpv4(text) || isIpv6(text);
    }

    /**
     * Whether a text is a valid IP address.
     *
     * @param text any text
     * @return true for a valid {@linkplain #isLiteral literal}; the zone is not checked
     */
    public static boolean isWellFormed(String text) {
        return isIpv4(text) || (isIpv6(text) && isWellFormedIpv6(text));
    }

    private static boolean isWellFormedIpv6(String text) {
        int zone = text.indexOf('%');
        try {
            // The JVM does not resolve text with a colon: it is a valid address, or an error.
            InetAddress.getByName(zone < 0 ? text : text.substring(0, zone));
            return true;
        } catch (UnknownHostException e) {
            return false;
        }
    }

    private static boolean isIpv4(String text) {
        int octets = 0;
        int start = 0;
        for (int i = 0; i <= text.length(); i++) {
            if (i == text.length() || text.charAt(i) == '.') {
                if (!isOctet(text, start, i)) {
                    return false;
                }
                octets++;
                start = i + 1;
            }
        }
        return octets == OCTETS;
    }

    /** Rejects leading zeros: some programs read such a number as octal, others as decimal. */
    private static boolean isOctet(String text, int start, int end) {
        if (start == end || end - start > 3 || (text.charAt(start) == '0' && end - start > 1)) {
            return false;
        }
        int value = 0;
        for (int i = start; i < end; i++) {
            char c = text.charAt(i);
            if (c < '0' || c > '9') {
                return false;
            }
            value = 10 * value + c - '0';
        }
        return value <= MAX_OCTET;
    }

    private static boolean isIpv6(String text) {
        int zone = text.indexOf('%');
        int end = zone < 0 ? text.length() : zone;
        if (zone == text.length() - 1 || text.startsWith(".")) {
            return false;
        }
        boolean colon = false;
        for (int i = 0; i < end; i++) {
            char c = text.charAt(i);
            colon |= c == ':';
            if ("0123456789abcdefABCDEF:.".indexOf(c) < 0) {
                return false;
            }
        }
        return colon;
    }
}
