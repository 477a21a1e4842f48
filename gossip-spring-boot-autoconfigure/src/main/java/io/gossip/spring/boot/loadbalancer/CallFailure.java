package io.gossip.spring.boot.loadbalancer;

import io.gossip.internal.Internal;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Classifies a failed call. HTTP clients wrap the cause in different ways.
 *
 * <p>The error "No route to host" counts as a refusal for calls. It does not count for the node's probes, because its
 * cause may be this machine's own network.
 */
@Internal
public enum CallFailure {
    /**
     * A host, or a firewall or router on the way, refused a connection. The client may have sent the call before, for
     * instance if it has followed a redirect.
     */
    REFUSED,
    /** There was no response, or only part of it. */
    BROKEN,
    /** The failure has nothing to do with the instance. */
    UNRELATED;

    /** Deeper than any client nests causes. Limited because causes may form a cycle. */
    private static final int DEEPEST = 30;

    /**
     * Classifies an exception. Timeouts are not refused connections, although some are related to
     * {@link ConnectException}: Netty's timeout is a subclass, and that of the JDK's client has one as its cause. They
     * have no common class, so they are recognized by the end of their names.
     *
     * @param thrown the exception of the client
     * @return {@link #UNRELATED} for null
     */
    public static CallFailure of(@Nullable Throwable thrown) {
        CallFailure found = UNRELATED;
        for (Throwable cause : causes(thrown)) {
            if (isAboutAToken(cause)) {
                return UNRELATED;
            }
            if (cause.getClass().getSimpleName().endsWith("TimeoutException")) {
                return BROKEN;
            }
            if (cause instanceof ConnectException || cause instanceof NoRouteToHostException) {
                found = REFUSED;
            } else if (cause instanceof IOException && found == UNRELATED) {
                found = BROKEN;
            }
        }
        return found;
    }

    /** Whether an OAuth 2 client got no token, so that it did not call the instance. */
    static boolean lacksAToken(@Nullable Throwable thrown) {
        return causes(thrown).stream().anyMatch(CallFailure::isAboutAToken);
    }

    private static boolean isAboutAToken(Throwable cause) {
        return cause.getClass().getSimpleName().endsWith("AuthorizationException");
    }

    private static List<Throwable> causes(@Nullable Throwable thrown) {
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
                .limit(DEEPEST)
                .toList();
    }
}
