package io.gossip.memberlist.internal.proof;

import static io.gossip.internal.Capability.FINGERPRINTS;

import io.gossip.internal.ChainedProofs;
import io.gossip.memberlist.Identities;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.internal.content.Downloads;
import io.gossip.memberlist.internal.content.Pages;
import io.gossip.memberlist.internal.link.PacketSender;
import io.gossip.memberlist.internal.report.Warnings;
import io.gossip.memberlist.internal.table.MemberEntry;
import io.gossip.memberlist.internal.table.MemberTable;
import io.gossip.memberlist.internal.table.MessageValidator;
import io.gossip.runtime.Printable;
import io.gossip.wire.Bytes;
import io.gossip.wire.Message;
import io.gossip.wire.Message.Alive;
import io.gossip.wire.Message.PushPull;
import io.gossip.wire.Message.PushPullNode;
import io.gossip.wire.MessageCodec;
import io.gossip.wire.NodeState;
import io.gossip.wire.Versions;
import io.gossip.wire.WireException;
import io.gossip.wire.WireOutput;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives each {@link Proof} the form that its reader needs (protocol reference, section 12.6): the full one for {@link
 * Identities}, the short one for the table and for nodes that read fingerprints, and the long one for all others.
 *
 * <p>The form is chosen by the node that sends a proof, not by its author. So no node has to announce itself again when
 * the first node of an earlier release joins, or the last one leaves.
 *
 * <p>The short form has a fingerprint in place of the chain, which would leave no room for tags in a packet. The
 * receiver fetches a chain that it lacks, and the announcement waits meanwhile.
 */
public final class Proofs {

    private static final Logger log = LoggerFactory.getLogger(Proofs.class);

    /** How many announcements may wait for their chains. Further ones are dropped, and return with a push/pull. */
    static final int MAX_WAITING = 10_000;

    private final MemberlistConfig config;
    private final Identities identities;
    private final MemberTable table;
    private final CertificateChains chains;
    private final PacketSender sender;
    private final MessageValidator validator;
    private final Warnings warnings;

    /** Null if proofs travel as they are. */
    private final @Nullable ChainedProofs chained;

    /** Whether gossip may reach a node that reads no fingerprints. Unknown before the first exchange of state. */
    private boolean mixed = true;

    private int waiting;
    private String lastObstacle = "";

    public Proofs(
            MemberlistConfig config,
            Identities identities,
            MessageCodec codec,
            MemberTable table,
            CertificateChains chains,
            PacketSender sender,
            MessageValidator validator,
            Warnings warnings) {
        this.config = config;
        this.identities = identities;
        this.table = table;
        this.chains = chains;
        this.sender = sender;
        this.validator = validator;
        this.warnings = warnings;
        this.chained = identities instanceof ChainedProofs known && carriesChains(codec) ? known : null;
    }

    /** An application's own codec may be older than these fields. */
    private static boolean carriesChains(MessageCodec codec) {
        Bytes some = Bytes.of(new byte[Pages.FINGERPRINT_BYTES]);
        PushPull sent = Downloads.message(some, some);
        WireOutput out = new WireOutput(0);
        codec.encodeStream(sent, out);
        try {
            return sent.equals(codec.newStreamDecoder().decode(out.view()));
        } catch (WireException e) {
            return false;
        }
    }

    /** The versions with which this node says what it reads. */
    public Versions announcedIn(Versions versions) {
        return chained == null ? versions : versions.with(FINGERPRINTS);
    }

    /** Whether announcements without a valid proof are ignored. */
    public boolean areRequired() {
        return identities.isRequired();
    }

    /** Adds the proof to an announcement of this node. */
    public Alive prove(Alive own) {
        if (chained != null) {
            chained.roomForSignature(
                    Alive.MAX_PROOF_BYTES - sender.missingRoom(withBlankProof(own, Alive.MAX_PROOF_BYTES)));
        }
        return own.with(identities.prove(own));
    }

    /** An announcement of this node at its greatest length, without the cost of a signature if possible. */
    public Alive longest(Alive own) {
        return chained == null ? own.with(identities.prove(own)) : withBlankProof(own, chained.signatureBytes());
    }

    private static Alive withBlankProof(Alive own, int signatureBytes) {
        Proof blank =
                new Proof(Bytes.of(new byte[Pages.FINGERPRINT_BYTES]), Bytes.EMPTY, Bytes.of(new byte[signatureBytes]));
        return new Alive(Message.MAX_UINT32, own.node(), own.address(), own.meta(), own.versions(), blank.shortForm());
    }

    /** Whether a proof of this node has its current certificate. */
    public boolean isCurrent(Bytes own) {
        Proof proof = read(own);
        return identities.isCurrent(proof == null ? own : proof.fullForm(chainOf(proof)));
    }

    /** Whether two proofs refer to different chains, as those of a node before and after a restart may. */
    public boolean differInChain(Bytes one, Bytes other) {
        Proof first = read(one);
        Proof second = read(other);
        return first != null && second != null && !first.fingerprint().equals(second.fingerprint());
    }

    /** Keeps the chain of an accepted announcement, and returns the form of its proof for the table. */
    public Bytes keep(MemberEntry entry, Bytes accepted) {
        if (entry.name.equals(config.name()) && differInChain(entry.proof(), accepted)) {
            chains.ownIsNew();
        }
        Proof proof = read(accepted);
        if (proof == null || chainOf(proof).isEmpty()) {
            return accepted;
        }
        chains.keep(proof.fingerprint(), chainOf(proof));
        return proof.shortForm();
    }

    /** Called when the table has a node's new proof. Notes which form that node reads. */
    public void stored(MemberEntry entry) {
        mixed |= !entry.versions().has(FINGERPRINTS);
        if (entry.name.equals(config.name())) {
            table.entries().stream().filter(this::checksLongForm).findFirst().ifPresent(this::warnIfUnreadable);
        } else if (checksLongForm(entry)) {
            warnIfUnreadable(entry);
        }
    }

    private boolean checksLongForm(MemberEntry entry) {
        return !entry.isGone() && !entry.proof().isEmpty() && !entry.versions().has(FINGERPRINTS);
    }

    private void warnIfUnreadable(MemberEntry reader) {
        MemberEntry self = table.get(config.name());
        Proof own = self == null ? null : read(self.proof());
        if (chained == null || self == null || own == null) {
            return;
        }
        String obstacle = "";
        if (chained.needsIntermediate()) {
            obstacle = "its certificate is from an intermediate authority";
        } else if (!fitsPacket(self.announcement().with(own.longForm(chainOf(own))))) {
            obstacle = "its certificate and its tags do not fit into one packet";
        }
        if (!obstacle.isEmpty() && !obstacle.equals(lastObstacle)) {
            warnings.warn(
                    log,
                    "",
                    "'{}' runs an earlier release. If it verifies names, it ignores gossip about this node, because {}."
                            + " Upgrade all nodes",
                    Printable.of(reader.name),
                    obstacle);
        }
        lastObstacle = obstacle;
    }

    /** An announcement as it is gossiped. Gossip is encoded once for all members, so one of them decides for all. */
    public Alive forGossip(Alive message) {
        if (chained == null) {
            return message;
        }
        Alive sent = message.with(inForm(message.proof(), mixed));
        return !mixed || fitsPacket(sent) ? sent : message.with(inForm(message.proof(), false));
    }

    /**
     * This node's announcement in a form for which members need not fetch its chain, because each fetch would cost this
     * node a TLS handshake. Empty if the chain is new to them, and has intermediate certificates or no room in the packet.
     */
    public Optional<Alive> forAllAtOnce(Alive own) {
        if (read(own.proof()) == null || chains.hasOwnSpread()) {
            return Optional.of(forGossip(own));
        }
        return Optional.of(own.with(inForm(own.proof(), true))).filter(sent -> carriesChain(sent) && fitsPacket(sent));
    }

    private boolean carriesChain(Alive message) {
        Proof proof = read(message.proof());
        return proof != null && !proof.chain().isEmpty();
    }

    private boolean fitsPacket(Alive message) {
        return message.proof().length() <= Alive.MAX_PROOF_BYTES && sender.missingRoom(message) == 0;
    }

    /**
     * A proof as it is sent.
     *
     * @param longForm whether the receiver reads no fingerprints. It still gets a short proof if there is no long one:
     *     it may only have to forward it
     */
    public Bytes inForm(Bytes stored, boolean longForm) {
        Proof proof = read(stored);
        if (proof == null) {
            return stored;
        }
        Bytes chain = chainOf(proof);
        if (!longForm) {
            return proof.shortForm();
        }
        Bytes sent = chain.isEmpty() ? stored : proof.longForm(chain);
        return sent.length() <= Alive.MAX_PROOF_BYTES ? sent : proof.shortForm();
    }

    /** What this node adds to its state: its own chain, so that no member has to connect to it for that. */
    public Bytes ownChain() {
        MemberEntry self = table.get(config.name());
        Proof own = self == null ? null : read(self.proof());
        return own == null ? Bytes.EMPTY : chains.list(own.fingerprint());
    }

    /** The names in a member's certificate, in lower case; null if this node does not verify names. */
    public @Nullable Set<String> certifiedNames(String member) {
        if (!areRequired()) {
            return null;
        }
        MemberEntry entry = table.get(member);
        Proof proof = entry == null ? null : read(entry.proof());
        return chained == null || proof == null
                ? Set.of()
                : chained.namesIn(chainOf(proof).toArray());
    }

    /** Fetches the chain of a gossiped announcement. Nodes that require no proofs do so as well, to pass it on. */
    public void heard(Alive message, InetSocketAddress source) {
        if (chained != null && want(message, source)) {
            chains.fetch();
        }
    }

    /**
     * Fetches the chains of another node's state.
     *
     * @param source where that node is; null if it has opened the stream
     */
    public void heard(PushPull theirs, @Nullable InetSocketAddress source) {
        if (chained == null) {
            return;
        }
        mixed = theirs.nodes().stream().anyMatch(node -> needsLongForm(node.state(), node.versions()))
                || table.entries().stream().anyMatch(entry -> needsLongForm(entry.state(), entry.versions()));
        if (theirs.nodes().size() > 1 && theirs.nodes().stream().noneMatch(this::isSelfWithCurrentChain)) {
            chains.ownIsNew(); // to the members of that node, which gets it with this exchange
        }
        List<Bytes> own = chains.received(theirs.chains(), 1);
        InetSocketAddress first = own.isEmpty() ? null : source == null ? userOf(own.get(0), theirs) : source;
        for (PushPullNode node : theirs.nodes()) {
            if (node.state() == NodeState.ALIVE) {
                want(announcement(node), first);
            }
        }
        chains.fetch();
    }

    /** What a node of a push/pull has announced. */
    public static Alive announcement(PushPullNode node) {
        return new Alive(node.incarnation(), node.name(), node.address(), node.meta(), node.versions(), node.proof());
    }

    private boolean isSelfWithCurrentChain(PushPullNode node) {
        MemberEntry self = node.name().equals(config.name()) ? table.get(config.name()) : null;
        return self != null && !differInChain(self.proof(), node.proof());
    }

    private static boolean needsLongForm(NodeState state, Versions versions) {
        return state != NodeState.LEFT && !versions.has(FINGERPRINTS);
    }

    private @Nullable InetSocketAddress userOf(Bytes fingerprint, PushPull state) {
        for (PushPullNode node : state.nodes()) {
            Proof proof = node.state() == NodeState.ALIVE ? read(node.proof()) : null;
            if (proof != null && proof.fingerprint().equals(fingerprint)) {
                return node.address().socketAddress();
            }
        }
        return null;
    }

    /** The node that has passed the announcement on is asked first, or else all members would ask the author at once. */
    private boolean want(Alive message, @Nullable InetSocketAddress source) {
        Proof proof = read(message.proof());
        MemberEntry known = table.get(message.node());
        if (proof == null
                || !chainOf(proof).isEmpty()
                || message.node().equals(config.name())
                || (known != null && !known.isNews(message) && differInChain(known.proof(), message.proof()))) {
            return false;
        }
        List<InetSocketAddress> sources = new ArrayList<>(2);
        if (source != null && readsFingerprints(source, true)) {
            sources.add(source);
        }
        if (message.versions().has(FINGERPRINTS)) {
            sources.add(message.address().socketAddress());
        }
        sources.removeIf(address -> !config.admission().allows(address.getAddress()));
        chains.want(proof.fingerprint(), sources);
        return true;
    }

    /** Whether the member at an address reads fingerprints. */
    public boolean readsFingerprints(InetSocketAddress address, boolean ifUnknown) {
        MemberEntry member = chained == null ? null : table.memberAt(address);
        return member == null ? ifUnknown : member.versions().has(FINGERPRINTS);
    }

    /** Whether an announcement cannot be checked before its chain has arrived. */
    public boolean lacksChain(Alive message) {
        Proof proof = read(message.proof());
        return proof != null && chainOf(proof).isEmpty();
    }

    /**
     * Checks announcements together, once the chains that are being fetched are here. The others are reported.
     *
     * @param then receives the genuine ones, with full proofs; may be called later
     */
    public void keepGenuine(List<Alive> messages, Consumer<List<Alive>> then) {
        Check batch = new Check(then);
        for (Alive message : messages) {
            Proof proof = read(message.proof());
            if (proof == null || !proof.chain().isEmpty()) {
                batch.complete.add(message);
            } else if (!chainOf(proof).isEmpty()) {
                batch.complete.add(message.with(proof.fullForm(chainOf(proof))));
            } else if (waiting < MAX_WAITING) {
                batch.await(message, proof);
            } else {
                validator.notProven(message, "too many announcements wait for their certificates");
            }
        }
        batch.arrived();
    }

    private @Nullable Proof read(Bytes proof) {
        return chained == null ? null : Proof.read(proof);
    }

    private Bytes chainOf(Proof proof) {
        return proof.chain().isEmpty() ? chains.get(proof.fingerprint()) : proof.chain();
    }

    /** Announcements that are checked together. */
    private final class Check {

        private final Consumer<List<Alive>> then;
        private final List<Alive> complete = new ArrayList<>();

        /** One for each missing chain, and one until all announcements have been added. */
        private int open = 1;

        Check(Consumer<List<Alive>> then) {
            this.then = then;
        }

        void await(Alive message, Proof proof) {
            open++;
            waiting++;
            chains.await(proof.fingerprint(), chain -> {
                waiting--;
                if (chain.isEmpty()) {
                    validator.notProven(
                            message, "no node has sent its certificate. Check that streams to members can be opened");
                } else {
                    complete.add(message.with(proof.fullForm(chain)));
                }
                arrived();
            });
        }

        void arrived() {
            if (--open > 0) {
                return;
            }
            if (complete.isEmpty()) {
                then.accept(complete);
            } else {
                identities.check(complete, this::checked);
            }
        }

        private void checked(List<String> objections) {
            List<Alive> genuine = new ArrayList<>();
            for (int i = 0; i < complete.size(); i++) {
                if (objections.get(i).isEmpty()) {
                    genuine.add(complete.get(i));
                } else {
                    validator.notProven(complete.get(i), objections.get(i));
                }
            }
            then.accept(genuine);
        }
    }
}
