package io.gossip.internal;

import java.util.regex.Pattern;

/** Recognises the hosts that always mean the caller's own machine, without asking a name server. */
public final class Loopback {

    private static final Pattern HOST = Pattern.compile("(?i)localhost|127\\.[0-9.]+|\\[?[0:]*:0*1]?");

    private Loopback() {}

    /**
     * Whether a host is {@code localhost} or a loopback address.
     *
     * @param host a name or an address; one for IPv6 may be in brackets
     * @return false for other names, even if they resolve to a loopback address
     */
    public static boolean is(String host) {
        return HOST.matcher(host).matches();
    }
}
