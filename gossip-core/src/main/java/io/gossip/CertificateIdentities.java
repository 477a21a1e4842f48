package io.gossip;

import io.gossip.discovery.Catalog;
import io.gossip.memberlist.Identities;
import io.gossip.runtime.ConfigurationException;
import io.gossip.runtime.DaemonThreadFactory;
import io.gossip.runtime.EventLoop;
import io.gossip.serf.Member;
import io.gossip.serf.MemberStatus;
import io.gossip.serf.Tags;
import io.gossip.wire.Bytes;
import io.gossip.wire.Message.Alive;
import io.gossip.wire.Versions;
import java.io.ByteArrayInputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertPath;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Binds the names of nodes and services to certificates (protocol reference, section 12.6). An announcement carries the
 * certificate of its author and a signature with its key, so it can be checked wherever it arrives.
 *
 * <p>A certificate for {@code billing}, or for {@code billing.example.com}, covers the service {@code billing} and the
 * nodes {@code billing} and {@code billing-…}.
 */
final class CertificateIdentities implements Identities {

    private static final Logger log = LoggerFactory.getLogger(CertificateIdentities.class);

    private static final int MOST_WAITING = 1_000;
    private static final int MOST_KNOWN = 4_096;
    private static final int DNS_NAME = 2;

    private final Supplier<Credentials> credentials;
    private final boolean required;
    private final byte[] label;
    private final EventLoop loop;
    private final Executor executor;

    /** The certificates that were found valid, by their bytes. Only used by the executor's thread. */
    private final Map<Bytes, X509Certificate> known = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Bytes, X509Certificate> eldest) {
            return size() > MOST_KNOWN;
        }
    };

    private KeyStore authoritiesOfKnown;
    private String lastWarning = "";

    /**
     * Creates the identities of a node.
     *
     * @param node the name of this node
     * @throws ConfigurationException if its certificate does not cover the name, or is too long for gossip
     */
    CertificateIdentities(
            Supplier<Credentials> credentials, boolean required, String label, String node, EventLoop loop) {
        this.credentials = credentials;
        this.required = required;
        this.label = label.getBytes(StandardCharsets.UTF_8);
        this.loop = loop;
        this.executor = DaemonThreadFactory.executor("gossip-" + node + "-identities", 1, MOST_WAITING);
        Credentials own = credentials.get();
        this.authoritiesOfKnown = own.authorities();
        try {
            Set<String> names = names(validated(Bytes.of(own.certificate().getEncoded())));
            if (!coversNode(names, node)) {
                throw new ConfigurationException(
                        "name",
                        "'" + node + "'",
                        "a name that the certificate covers: one of " + names
                                + ", optionally followed by '-' and a suffix");
            }
            int bytes = proof(own, new byte[0]).length();
            if (bytes > Alive.MAX_PROOF_BYTES) {
                throw new ConfigurationException(
                        "credentials",
                        "a certificate and a signature of " + bytes + " bytes",
                        "at most " + Alive.MAX_PROOF_BYTES + " bytes, as with an EC key");
            }
        } catch (GeneralSecurityException e) {
            throw new ConfigurationException(
                    "credentials",
                    "a certificate that cannot be verified: " + e.getMessage(),
                    "one that was issued by one of its own authorities, without others in between");
        }
    }

    @Override
    public boolean isRequired() {
        return required;
    }

    @Override
    public Bytes prove(Alive announcement) {
        try {
            Credentials own = credentials.get();
            warnIfNotCovered(own.certificate(), announcement);
            return proof(own, signed(announcement));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the key of this node's certificate does not sign", e);
        }
    }

    @Override
    public boolean isCurrent(Bytes proof) {
        try {
            byte[] current = credentials.get().certificate().getEncoded();
            byte[] shown = proof.toArray();
            return shown.length > Short.BYTES + current.length
                    && Arrays.equals(shown, Short.BYTES, Short.BYTES + current.length, current, 0, current.length);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the certificate of this node cannot be encoded", e);
        }
    }

    private void warnIfNotCovered(X509Certificate certificate, Alive own) {
        String problem = objection(names(certificate), own);
        if (!problem.isEmpty() && !problem.equals(lastWarning)) {
            log.warn("Other nodes ignore what this node announces: {}", problem);
        }
        lastWarning = problem;
    }

    @Override
    public void check(List<Alive> announcements, Consumer<List<String>> objections) {
        try {
            executor.execute(() -> {
                List<String> found = announcements.stream().map(this::objection).toList();
                try {
                    loop.execute(() -> objections.accept(found));
                } catch (RejectedExecutionException e) {
                    log.debug("The node ended before announcements were checked");
                }
            });
        } catch (RejectedExecutionException e) {
            objections.accept(Collections.nCopies(announcements.size(), "too many announcements at a time"));
        }
    }

    private String objection(Alive announcement) {
        ByteBuffer proof = ByteBuffer.wrap(announcement.proof().toArray());
        if (proof.remaining() < Short.BYTES) {
            return "it is not proven by a certificate. If the node has one, set its certifiedNames (gossip.ssl.names) to PROVEN";
        }
        int length = proof.getShort() & 0xFFFF;
        if (length > proof.remaining()) {
            return "its certificate is incomplete";
        }
        Bytes encoded = Bytes.of(proof.slice(proof.position(), length));
        proof.position(proof.position() + length);
        try {
            X509Certificate certificate = validated(encoded);
            Signature signature = signature(certificate.getPublicKey().getAlgorithm());
            signature.initVerify(certificate);
            signature.update(signed(announcement));
            byte[] sent = new byte[proof.remaining()];
            proof.get(sent);
            return signature.verify(sent)
                    ? objection(names(certificate), announcement)
                    : "its signature is wrong: another node has announced it, or changed it";
        } catch (GeneralSecurityException | RuntimeException e) {
            return "its certificate is not valid here: " + e.getMessage();
        }
    }

    /** The problem, or an empty text if the names cover the node and its services. */
    private static String objection(Set<String> names, Alive announcement) {
        if (!coversNode(names, announcement.node())) {
            return "its certificate is for " + names;
        }
        Member member = new Member(
                announcement.node(),
                announcement.address(),
                Tags.decode(announcement.meta()),
                MemberStatus.ALIVE,
                announcement.versions(),
                announcement.incarnation());
        for (String service : Catalog.of(List.of(member)).services()) {
            if (!names.contains(service.toLowerCase(Locale.ROOT))) {
                return "it offers the service '" + service + "', but its certificate is for " + names;
            }
        }
        return "";
    }

    private static boolean coversNode(Set<String> names, String node) {
        String name = node.toLowerCase(Locale.ROOT);
        return names.stream().anyMatch(one -> name.equals(one) || name.startsWith(one + "-"));
    }

    private X509Certificate validated(Bytes encoded) throws GeneralSecurityException {
        KeyStore authorities = credentials.get().authorities();
        if (authorities != authoritiesOfKnown) {
            known.clear();
            authoritiesOfKnown = authorities;
        }
        X509Certificate certificate = known.get(encoded);
        if (certificate != null) {
            certificate.checkValidity();
            return certificate;
        }
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        certificate = (X509Certificate) factory.generateCertificate(new ByteArrayInputStream(encoded.toArray()));
        CertPath path = factory.generateCertPath(List.of(certificate));
        PKIXParameters trusted = new PKIXParameters(authorities);
        trusted.setRevocationEnabled(false);
        CertPathValidator.getInstance("PKIX").validate(path, trusted);
        known.put(encoded, certificate);
        return certificate;
    }

    /** All names, each also without its domain, in lower case. */
    private static Set<String> names(X509Certificate certificate) {
        List<String> all = new ArrayList<>();
        try {
            for (Rdn part : new LdapName(certificate.getSubjectX500Principal().getName()).getRdns()) {
                if (part.getType().equalsIgnoreCase("CN")) {
                    all.add(String.valueOf(part.getValue()));
                }
            }
            if (certificate.getSubjectAlternativeNames() != null) {
                for (List<?> alternative : certificate.getSubjectAlternativeNames()) {
                    if (alternative.get(0).equals(DNS_NAME)) {
                        all.add(String.valueOf(alternative.get(1)));
                    }
                }
            }
        } catch (InvalidNameException | GeneralSecurityException e) {
            log.debug("Unreadable names in a certificate", e);
        }
        Set<String> names = new TreeSet<>();
        for (String name : all) {
            String lower = name.toLowerCase(Locale.ROOT);
            names.add(lower);
            names.add(lower.substring(0, lower.indexOf('.') < 0 ? lower.length() : lower.indexOf('.')));
        }
        names.remove("*");
        names.remove("");
        return names;
    }

    private static Bytes proof(Credentials own, byte[] content) throws GeneralSecurityException {
        Signature signature = signature(own.key().getAlgorithm());
        signature.initSign(own.key());
        signature.update(content);
        byte[] certificate = own.certificate().getEncoded();
        byte[] signed = signature.sign();
        return Bytes.of(ByteBuffer.allocate(Short.BYTES + certificate.length + signed.length)
                .putShort((short) certificate.length)
                .put(certificate)
                .put(signed)
                .flip());
    }

    /** Whether a signature with the key can be verified with the certificate. */
    static boolean belongTogether(PrivateKey key, X509Certificate certificate) throws GeneralSecurityException {
        Signature signing = signature(key.getAlgorithm());
        signing.initSign(key);
        signing.update((byte) 0); // JDK 17 rejects an EdDSA signature over nothing
        byte[] signed = signing.sign();
        if (!certificate.getPublicKey().getAlgorithm().equals(key.getAlgorithm())) {
            return false;
        }
        Signature verifying = signature(key.getAlgorithm());
        verifying.initVerify(certificate.getPublicKey());
        verifying.update((byte) 0);
        return verifying.verify(signed);
    }

    private static Signature signature(String keyAlgorithm) throws GeneralSecurityException {
        return Signature.getInstance(
                switch (keyAlgorithm) {
                    case "EC" -> "SHA256withECDSAinP1363Format";
                    case "RSA" -> "SHA256withRSA";
                    default -> keyAlgorithm;
                });
    }

    /** Everything that a node announces, preceded by the label: a node may have the same name in another cluster. */
    private byte[] signed(Alive alive) {
        byte[] name = alive.node().getBytes(StandardCharsets.UTF_8);
        Bytes ip = alive.address().ip();
        ByteBuffer out = ByteBuffer.allocate(3 * Byte.BYTES
                        + Short.BYTES
                        + Long.BYTES
                        + Versions.LENGTH
                        + label.length
                        + name.length
                        + ip.length()
                        + alive.meta().length())
                .put((byte) label.length)
                .put(label)
                .put((byte) name.length)
                .put(name)
                .putLong(alive.incarnation())
                .put((byte) ip.length())
                .put(ip.toArray())
                .putShort((short) alive.address().port());
        for (int version : new int[] {
            alive.versions().protocolMin(),
            alive.versions().protocolMax(),
            alive.versions().protocolCurrent(),
            alive.versions().delegateMin(),
            alive.versions().delegateMax(),
            alive.versions().delegateCurrent()
        }) {
            out.put((byte) version);
        }
        return out.put(alive.meta().toArray()).array();
    }
}
