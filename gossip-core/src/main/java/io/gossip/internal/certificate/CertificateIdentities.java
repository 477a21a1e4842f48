package io.gossip.internal.certificate;

import io.gossip.discovery.Catalog;
import io.gossip.internal.ChainedProofs;
import io.gossip.memberlist.Identities;
import io.gossip.runtime.ConfigurationException;
import io.gossip.runtime.DaemonThreadFactory;
import io.gossip.runtime.EventLoop;
import io.gossip.runtime.Printable;
import io.gossip.runtime.internal.Tasks;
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
import java.security.MessageDigest;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Binds the names of nodes and services to certificates (protocol reference, section 12.6). A proof is the chain of its
 * author and a signature with its key, so it can be checked wherever it arrives.
 */
public final class CertificateIdentities implements Identities, ChainedProofs {

    private static final Logger log = LoggerFactory.getLogger(CertificateIdentities.class);

    /** That of an RSA key of 4,096 bits. It fits into a packet beside all tags. */
    private static final int MAX_SIGNATURE_BYTES = 512;

    private static final int MAX_WAITING = 1_000;
    private static final int MAX_KNOWN = 4_096;
    private static final String PROPERTY = "credentials";

    private final Supplier<KeyMaterial> credentials;
    private final boolean required;
    private final List<String> labels;
    private final String node;
    private final EventLoop loop;
    private final Executor executor;

    /** The chains that were found valid, by their hashes. Only used by the executor's thread. */
    private final Map<Bytes, CertifiedKey> known = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Bytes, CertifiedKey> eldest) {
            return size() > MAX_KNOWN;
        }
    };

    private @Nullable KeyStore authoritiesOfKnown;
    private String lastWarning = "";
    private Own own;

    // Written on the event loop, and read for a renewal on any thread.
    private volatile int roomForSignature = MAX_SIGNATURE_BYTES;
    private volatile Collection<String> offered = List.of();

    /** What is derived from this node's credentials, once for each renewal. */
    private record Own(KeyMaterial credentials, Bytes chain, int signatureBytes, boolean needsIntermediate) {

        static Own of(KeyMaterial credentials) {
            try {
                return new Own(
                        credentials,
                        CertifiedKey.encode(credentials.chain(), credentials.authorities()),
                        sign(credentials, new byte[1]).length,
                        !CertifiedKey.isIssuedDirectly(credentials.certificate(), credentials.authorities()));
            } catch (GeneralSecurityException e) {
                throw new ConfigurationException(PROPERTY, "unusable: " + e.getMessage(), "a key that can sign");
            }
        }
    }

    /**
     * Creates the identities of a node.
     *
     * @param labels the labels with which announcements may be signed; this node signs with the first
     * @param node the name of this node
     * @throws ConfigurationException if its certificate is not valid, does not cover the name, or is too long
     */
    public CertificateIdentities(
            Supplier<KeyMaterial> credentials, boolean required, List<String> labels, String node, EventLoop loop) {
        this.credentials = credentials;
        this.required = required;
        this.labels = labels;
        this.node = node;
        this.loop = loop;
        this.executor = DaemonThreadFactory.executor("gossip-" + node + "-identities", 1, MAX_WAITING);
        this.own = Own.of(credentials.get());
        requireUsable(own);
    }

    /**
     * Checks a renewal like the certificate of a start, and that it can prove what this node announces now. May be called
     * on any thread.
     *
     * @throws ConfigurationException if other nodes would ignore this one after the renewal
     */
    public void requireUsable(KeyMaterial renewed, KeyMaterial inUse) {
        Own candidate = Own.of(renewed);
        Set<String> names = requireUsable(candidate);
        int room = roomForSignature;
        if (candidate.signatureBytes > room) {
            throw new ConfigurationException(
                    PROPERTY,
                    "a certificate whose signatures take " + candidate.signatureBytes + " bytes",
                    "one with at most " + room + " bytes, to fit into a packet beside the tags");
        }
        Set<String> before = CertifiedKey.names(inUse.certificate());
        for (String service : offered) {
            if (coversService(before, service) && !coversService(names, service)) {
                throw new ConfigurationException(
                        PROPERTY,
                        "a certificate for " + names,
                        "one that covers the service '" + service + "', which this node offers");
            }
        }
    }

    /** Returns the names that the certificate covers. */
    private Set<String> requireUsable(Own candidate) {
        if (candidate.signatureBytes > MAX_SIGNATURE_BYTES) {
            throw new ConfigurationException(
                    PROPERTY,
                    "a certificate whose signatures take " + candidate.signatureBytes + " bytes",
                    "one with at most " + MAX_SIGNATURE_BYTES + " bytes, as with an RSA key of 4096 bits");
        }
        if (candidate.chain.length() > MAX_CHAIN_BYTES) {
            throw new ConfigurationException(
                    PROPERTY,
                    "a chain of certificates of " + candidate.chain.length() + " bytes",
                    "at most " + MAX_CHAIN_BYTES + " bytes");
        }
        Set<String> names;
        try {
            names = CertifiedKey.validate(candidate.chain, candidate.credentials.authorities(), loop.calendarTime())
                    .names();
        } catch (GeneralSecurityException e) {
            throw new ConfigurationException(
                    PROPERTY,
                    "a certificate that cannot be verified: " + e.getMessage(),
                    "a valid one from one of its own authorities, followed by those of any intermediate authorities");
        }
        if (!coversNode(names, node)) {
            throw new ConfigurationException(
                    "name",
                    "'" + node + "'",
                    "a name that the certificate covers: one of " + names
                            + ", optionally followed by '-' and a suffix");
        }
        return names;
    }

    private Own own() {
        KeyMaterial current = credentials.get();
        if (current != own.credentials) {
            own = Own.of(current);
        }
        return own;
    }

    @Override
    public boolean isRequired() {
        return required;
    }

    @Override
    public int signatureBytes() {
        return own().signatureBytes;
    }

    @Override
    public boolean needsIntermediate() {
        return own().needsIntermediate;
    }

    @Override
    public void roomForSignature(int bytes) {
        roomForSignature = bytes;
    }

    @Override
    public Set<String> namesIn(byte[] chain) {
        try {
            return CertifiedKey.names((X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(chain)));
        } catch (GeneralSecurityException e) {
            return Set.of();
        }
    }

    @Override
    public Bytes prove(Alive announcement) {
        Own author = own();
        offered = services(announcement);
        warnIfNotCovered(author.credentials.certificate(), announcement);
        try {
            byte[] signature = sign(author.credentials, signed(labels.get(0), announcement));
            return Bytes.of(ByteBuffer.allocate(Short.BYTES + author.chain.length() + signature.length)
                    .putShort((short) author.chain.length())
                    .put(author.chain.asBuffer())
                    .put(signature)
                    .flip());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the key of this node's certificate does not sign", e);
        }
    }

    @Override
    public boolean isCurrent(Bytes proof) {
        return own().chain.equals(chainIn(proof));
    }

    /** No bytes if the proof is incomplete. */
    private static Bytes chainIn(Bytes proof) {
        ByteBuffer in = proof.asBuffer();
        int length = in.remaining() < Short.BYTES ? 0 : in.getShort() & 0xFFFF;
        return length > in.remaining() ? Bytes.EMPTY : Bytes.of(in.slice(in.position(), length));
    }

    private void warnIfNotCovered(X509Certificate certificate, Alive announcement) {
        String problem = objection(CertifiedKey.names(certificate), announcement);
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
                Tasks.executeUnlessClosed(loop, () -> objections.accept(found));
            });
        } catch (RejectedExecutionException e) {
            objections.accept(Collections.nCopies(announcements.size(), "too many announcements at a time"));
        }
    }

    private String objection(Alive announcement) {
        Bytes proof = announcement.proof();
        if (proof.isEmpty()) {
            return "it is not proven by a certificate. If the node has one, set its certifiedNames (gossip.ssl.names) to PROVEN";
        }
        Bytes chain = chainIn(proof);
        if (chain.isEmpty()) {
            return "its certificate is incomplete";
        }
        try {
            CertifiedKey author = validated(chain);
            byte[] signature = Arrays.copyOfRange(proof.toArray(), Short.BYTES + chain.length(), proof.length());
            for (String label : labels) {
                if (Signatures.verify(author.key(), signed(label, announcement), signature)) {
                    return objection(author.names(), announcement);
                }
            }
            return "its signature is wrong: another node has announced it, or changed it";
        } catch (GeneralSecurityException | RuntimeException e) {
            return "its certificate is not valid here: " + Printable.of(String.valueOf(e.getMessage()));
        }
    }

    /** The problem, or an empty text if the names cover the node and its services. */
    private static String objection(Set<String> names, Alive announcement) {
        if (!coversNode(names, announcement.node())) {
            return "its certificate is for " + names;
        }
        for (String service : services(announcement)) {
            if (!coversService(names, service)) {
                return "it offers the service '" + Printable.of(service) + "', but its certificate is for " + names;
            }
        }
        return "";
    }

    private static Collection<String> services(Alive announcement) {
        Member member = new Member(
                announcement.node(),
                announcement.address(),
                Tags.decode(announcement.meta()),
                MemberStatus.ALIVE,
                announcement.versions(),
                announcement.incarnation());
        return Catalog.of(List.of(member)).services();
    }

    private static boolean coversService(Set<String> names, String service) {
        return names.contains(service.toLowerCase(Locale.ROOT));
    }

    private static boolean coversNode(Set<String> names, String node) {
        String name = node.toLowerCase(Locale.ROOT);
        return names.stream().anyMatch(one -> name.equals(one) || name.startsWith(one + "-"));
    }

    /** A chain is validated again when the authorities have changed, or one of its certificates has expired. */
    private CertifiedKey validated(Bytes chain) throws GeneralSecurityException {
        KeyStore authorities = credentials.get().authorities();
        if (authorities != authoritiesOfKnown) {
            known.clear();
            authoritiesOfKnown = authorities;
        }
        Instant now = loop.calendarTime();
        Bytes hash = Bytes.of(MessageDigest.getInstance("SHA-256").digest(chain.toArray()));
        CertifiedKey key = known.get(hash);
        if (key == null || !key.isValidAt(now)) {
            key = CertifiedKey.validate(chain, authorities, now);
            known.put(hash, key);
        }
        return key;
    }

    private static byte[] sign(KeyMaterial author, byte[] content) throws GeneralSecurityException {
        return Signatures.sign(author.key(), author.certificate().getPublicKey(), content);
    }

    /** Everything that a node announces, preceded by the label: a node may have the same name in another cluster. */
    private static byte[] signed(String cluster, Alive alive) {
        byte[] label = cluster.getBytes(StandardCharsets.UTF_8);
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
