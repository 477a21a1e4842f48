package io.gossip.spring.boot.internal.node;

import java.util.List;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.core.SpringProperties;

/**
 * The kind of run, which does not change while the application runs.
 *
 * @param connects when the node opens its sockets
 * @param remoteCaller whether the application calls a cluster from outside, while its node stays on this machine
 */
public record RunMode(Connects connects, boolean remoteCaller) {

    /** When the node opens its sockets. */
    public enum Connects {
        /** When its bean is created. */
        NOW,
        /** When the context starts, because a checkpoint on refresh allows no open sockets. */
        LATER,
        /** A training run, the processing ahead of time, or a processed application in which Gossip is disabled. */
        NEVER
    }

    /** The mode for the values of {@code gossip.enabled} and {@code gossip.remote.urls} in this JVM. */
    public static RunMode of(boolean enabled, List<String> remoteUrls) {
        boolean never = !enabled
                || SpringProperties.getFlag(AbstractAotProcessor.AOT_PROCESSING)
                || isOnRefresh(DefaultLifecycleProcessor.EXIT_PROPERTY_NAME);
        boolean later = isOnRefresh(DefaultLifecycleProcessor.CHECKPOINT_PROPERTY_NAME);
        return new RunMode(never ? Connects.NEVER : later ? Connects.LATER : Connects.NOW, !remoteUrls.isEmpty());
    }

    /** Whether the start fails without the cluster's key, keyring or certificate. */
    public boolean needsSecrets() {
        return connects != Connects.NEVER && !remoteCaller;
    }

    private static boolean isOnRefresh(String property) {
        return DefaultLifecycleProcessor.ON_REFRESH_VALUE.equalsIgnoreCase(SpringProperties.getProperty(property));
    }
}
