package io.gossip.transport.netty;

import io.gossip.runtime.ConfigurationException;
import io.netty.handler.codec.quic.Quic;
import io.netty.util.internal.PlatformDependent;
import java.util.function.Supplier;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link NettyTransport} needs to use QUIC on its UDP port.
 *
 * @param certificates returns the current certificates; called on the event loop
 */
public record QuicConfig(Supplier<Certificates> certificates) {

    /**
     * The certificates of a node.
     *
     * @param own its own certificate and key
     * @param trusted checks the certificates of other nodes
     */
    public record Certificates(X509ExtendedKeyManager own, X509TrustManager trusted) {}

    /**
     * Loads the native library.
     *
     * @param certificates returns the current certificates
     * @throws ConfigurationException if the library is missing or does not run on this platform
     */
    public QuicConfig {
        Throwable problem = loadLibrary();
        if (problem != null) {
            ConfigurationException missing = new ConfigurationException(
                    "quic",
                    true,
                    "used with QUIC's native library, which cannot be loaded. Add the dependency"
                            + " io.netty:netty-codec-native-quic with the classifier "
                            + PlatformDependent.normalizedOs() + "-" + PlatformDependent.normalizedArch()
                            + "; on Linux, it needs glibc");
            missing.addSuppressed(problem);
            throw missing;
        }
    }

    private static @Nullable Throwable loadLibrary() {
        try {
            return Quic.unavailabilityCause();
        } catch (LinkageError e) {
            return e;
        }
    }
}
