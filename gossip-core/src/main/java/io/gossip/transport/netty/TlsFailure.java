package io.gossip.transport.netty;

import io.gossip.transport.PeerWithoutTlsException;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.io.IOException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertPathValidatorException.BasicReason;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.PKIXReason;
import java.util.Locale;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;

/** Explains why TLS failed: the reasons of the JDK name neither the node nor what to do. */
final class TlsFailure {

    private static final String ALERT = "fatal alert: ";

    private TlsFailure() {}

    /**
     * Translates a failure.
     *
     * @param failure reported by Netty
     * @return an exception whose message says which certificate is the problem, and why
     */
    static IOException explain(Throwable failure) {
        IOException last = closedEarly();
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof NotSslRecordException) {
                return new PeerWithoutTlsException();
            }
            if (cause instanceof SslHandshakeTimeoutException) {
                return new IOException("no answer in time");
            }
            if (cause instanceof CertificateExpiredException) {
                return notValid("has expired", cause);
            }
            if (cause instanceof CertificateNotYetValidException) {
                return notValid("is not valid yet", cause);
            }
            if (cause instanceof CertPathBuilderException
                    || (cause instanceof CertPathValidatorException invalid
                            && (invalid.getReason() == PKIXReason.NO_TRUST_ANCHOR
                                    || invalid.getReason() == BasicReason.INVALID_SIGNATURE))) {
                return new SSLException(
                        "the certificate of the other node comes from an authority that this node does not trust");
            }
            if (cause instanceof SSLException) {
                last = explain(String.valueOf(cause.getMessage()), cause);
            } else if (cause instanceof IOException && !(last.getCause() instanceof SSLHandshakeException)) {
                last = closedEarly(); // Netty wraps the failure of a write during the handshake in an SSLException
            }
        }
        return last;
    }

    private static SSLException notValid(String why, Throwable cause) {
        return new SSLException(
                "the certificate of the other node is not valid today: by this node's clock, it or that of its authority "
                        + why + " (" + cause.getMessage() + ")");
    }

    private static SSLException explain(String message, Throwable cause) {
        int alert = message.indexOf(ALERT);
        if (alert >= 0) {
            return explainAlert(message.substring(alert + ALERT.length()).toLowerCase(Locale.ROOT));
        }
        if (message.contains("Empty client certificate chain")
                || message.contains("PEER_DID_NOT_RETURN_A_CERTIFICATE")) {
            return new SSLException("the other node has no certificate from an authority that this node trusts");
        }
        return new SSLException("TLS failed: " + message, cause);
    }

    /** The proxy of a service mesh accepts every connection, and closes it if the node behind it is down. A node without TLS would answer. */
    static IOException closedEarly() {
        return new IOException("closed without an answer: the other node is down or overloaded");
    }

    /** Translates the reason for which this node has rejected a certificate. */
    static IOException explainRejection(CertificateException rejection) {
        return explain(new SSLException(rejection.getMessage(), rejection));
    }

    /** Translates the number of an alert (RFC 8446, section 6) with which the other node has ended a handshake. */
    static SSLException explainAlert(int number) {
        return explainAlert(
                switch (number) {
                    // QUIC's library reports a certificate of an unknown authority as 80, an internal error.
                    case 42, 43, 44, 46, 80 -> "bad_certificate";
                    case 45 -> "certificate_expired";
                    case 48 -> "unknown_ca";
                    case 116 -> "certificate_required";
                    default -> "alert " + number;
                });
    }

    private static SSLException explainAlert(String name) {
        return new SSLException(
                name.contains("certificate") || name.contains("unknown_ca")
                        ? "the other node rejects this node's certificate (" + name
                                + "): it has expired or is not valid yet by that node's clock, lacks clientAuth or serverAuth, or the other"
                                + " node does not trust its authority"
                        : "the other node ended the TLS handshake (" + name + ")");
    }
}
