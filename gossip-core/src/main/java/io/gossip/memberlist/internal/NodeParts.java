package io.gossip.memberlist.internal;

import io.gossip.internal.Capability;
import io.gossip.internal.Problem;
import io.gossip.internal.ProcessWatch;
import io.gossip.memberlist.AdmissionConfig;
import io.gossip.memberlist.BroadcastQueue;
import io.gossip.memberlist.Environment;
import io.gossip.memberlist.EventDelegate;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.memberlist.Node;
import io.gossip.memberlist.SeedAddress;
import io.gossip.memberlist.internal.content.ContentServer;
import io.gossip.memberlist.internal.content.Pages;
import io.gossip.memberlist.internal.delegate.DelegateCalls;
import io.gossip.memberlist.internal.delegate.DelegateInvoker;
import io.gossip.memberlist.internal.join.AbsenceDetector;
import io.gossip.memberlist.internal.join.AddressComparison;
import io.gossip.memberlist.internal.join.AddressSearch;
import io.gossip.memberlist.internal.join.AntiEntropy;
import io.gossip.memberlist.internal.join.Joiner;
import io.gossip.memberlist.internal.join.Reachability;
import io.gossip.memberlist.internal.join.Rejoiner;
import io.gossip.memberlist.internal.join.Relocation;
import io.gossip.memberlist.internal.link.KeyHolders;
import io.gossip.memberlist.internal.link.MissingKeys;
import io.gossip.memberlist.internal.link.PacketKeys;
import io.gossip.memberlist.internal.link.PacketSender;
import io.gossip.memberlist.internal.link.PendingAcks;
import io.gossip.memberlist.internal.link.SecureStreams;
import io.gossip.memberlist.internal.link.StreamClient;
import io.gossip.memberlist.internal.link.TcpFallback;
import io.gossip.memberlist.internal.probe.FailureDetector;
import io.gossip.memberlist.internal.probe.IndirectPings;
import io.gossip.memberlist.internal.probe.Probe;
import io.gossip.memberlist.internal.proof.CertificateChains;
import io.gossip.memberlist.internal.proof.Proofs;
import io.gossip.memberlist.internal.receive.PacketReceiver;
import io.gossip.memberlist.internal.receive.SourceLimit;
import io.gossip.memberlist.internal.receive.StreamServer;
import io.gossip.memberlist.internal.report.BadInputReporter;
import io.gossip.memberlist.internal.report.GuardedMetrics;
import io.gossip.memberlist.internal.report.Warnings;
import io.gossip.memberlist.internal.spread.DirectSender;
import io.gossip.memberlist.internal.spread.Gossiper;
import io.gossip.memberlist.internal.swim.AdmissionCheck;
import io.gossip.memberlist.internal.swim.DeathConfirmation;
import io.gossip.memberlist.internal.swim.HelperSelection;
import io.gossip.memberlist.internal.swim.LivenessCheck;
import io.gossip.memberlist.internal.swim.LocalHealth;
import io.gossip.memberlist.internal.swim.MemberMessageRouter;
import io.gossip.memberlist.internal.swim.Membership;
import io.gossip.memberlist.internal.swim.NameClaims;
import io.gossip.memberlist.internal.swim.OwnMeta;
import io.gossip.memberlist.internal.swim.OwnState;
import io.gossip.memberlist.internal.swim.RefutationRepeater;
import io.gossip.memberlist.internal.swim.StateReconciler;
import io.gossip.memberlist.internal.table.MemberEntry;
import io.gossip.memberlist.internal.table.MemberTable;
import io.gossip.memberlist.internal.table.MessageValidator;
import io.gossip.memberlist.internal.table.PortMask;
import io.gossip.memberlist.internal.watch.Watches;
import io.gossip.runtime.ConfigurationException;
import io.gossip.runtime.EventLoop;
import io.gossip.runtime.LogLimiter;
import io.gossip.transport.Connection;
import io.gossip.transport.ConnectionHandler;
import io.gossip.transport.Transport;
import io.gossip.wire.Address;
import io.gossip.wire.MessageCodec;
import io.gossip.wire.NodeState;
import io.gossip.wire.PacketFraming;
import io.gossip.wire.Versions;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** The components of one node, wired to each other and to the transport; {@code MemberlistNode} starts, uses and stops them. */
public final class NodeParts implements Transport.Handler, MemberlistLayer {

    public final Address address;
    public final Warnings warnings;
    public final BadInputReporter badInput;
    public final MemberlistMetrics metrics;
    private final GuardedMetrics guardedMetrics;
    public final DelegateInvoker invoker;
    public final OwnMeta ownMeta;
    public final Proofs proofs;
    public final CertificateChains chains;
    public final Pages pages;
    public final MemberTable table;
    public final LocalHealth health;
    public final List<BroadcastQueue> queues = new ArrayList<>();
    public final PacketSender sender;
    public final Gossiper gossiper;
    public final DirectSender direct;
    public final LivenessCheck livenessCheck;
    public final StateReconciler reconciler;
    public final AbsenceDetector absence;
    public final Membership membership;
    public final OwnState own;
    public final MemberMessageRouter router;
    public final Reachability reachability;
    public final Relocation relocation;
    public final StreamClient streamClient;
    public final PendingAcks pendingAcks;
    public final IndirectPings indirectPings;
    public final Probe.Tools probeTools;
    public final FailureDetector failureDetector;
    public final Watches watches;
    public final AntiEntropy antiEntropy;
    public final Joiner joiner;
    public final Rejoiner rejoiner;
    public final PacketReceiver receiver;
    public final StreamServer streamServer;
    public final @Nullable PacketKeys packetKeys;
    private final MemberlistConfig config;

    /**
     * Creates all components without starting them.
     *
     * @throws ConfigurationException if there is no address to announce, or it is in none of the allowed networks
     */
    public NodeParts(
            MemberlistConfig config,
            Environment environment,
            UpperLayer upper,
            EventDelegate watcher,
            DelegateCalls calls,
            MemberlistMetrics reports) {
        this.config = config;
        this.address = advertisedAddress(config, environment.transport());
        requireAllowed(address, config.admission());
        EventLoop loop = environment.loop();
        Transport transport = environment.transport();
        MessageCodec codec = config.framing().codec().create(config.framing().limits());
        PacketFraming packets = new PacketFraming(config.framing(), codec, environment.nonces());
        PortMask ports =
                new PortMask(config.protocolVersion(), transport.localAddress().getPort());
        this.guardedMetrics = new GuardedMetrics(reports, new LogLimiter(loop));
        this.metrics = guardedMetrics;
        this.warnings = new Warnings(loop);
        this.badInput = new BadInputReporter(warnings, new LogLimiter(loop), metrics);
        this.invoker =
                new DelegateInvoker(upper::delegates, watcher, this::changed, calls, config, loop, badInput, metrics);
        this.table = new MemberTable(config.name(), environment.random(), metrics);
        this.health = new LocalHealth(config.probing().awarenessMaxMultiplier(), metrics);
        this.sender = new PacketSender(config.gossip().packetSize(), packets, codec, transport, queues, metrics);
        this.gossiper = new Gossiper(config, loop, table, queues, sender, metrics);
        BroadcastQueue news = addBroadcastQueue();
        boolean certified = transport.hasCertificate();
        MessageValidator validator = new MessageValidator(config.admission(), table, badInput);
        this.chains = new CertificateChains(config, loop, table, this::streamClient);
        this.pages = new Pages(config, loop, table, this::streamClient, badInput, upper::keepsPages);
        this.proofs = new Proofs(config, environment.identities(), codec, table, chains, sender, validator, warnings);
        this.ownMeta = new OwnMeta(config, address, invoker, sender, proofs);
        this.pendingAcks = new PendingAcks(environment.nonces());
        this.direct = new DirectSender(config, loop, table, sender, this::streamClient, proofs, this::keyIsNew);
        LogLimiter seldom = Probe.newLimiter(loop);
        TcpFallback tcp = new TcpFallback(config.probing(), seldom);
        HelperSelection helpers = new HelperSelection(config, loop, table);
        this.livenessCheck = new LivenessCheck(
                config, loop, table, helpers, pendingAcks, sender, this::streamClient, tcp, this::keyIsNew);
        this.reconciler = new StateReconciler(config, loop, table, livenessCheck);
        this.absence = new AbsenceDetector(config, loop, table, livenessCheck, news, this::exchange);
        AdmissionCheck admission = new AdmissionCheck(invoker, table, config.name());
        NameClaims claims = new NameClaims(config, loop, table, sender, livenessCheck, invoker, warnings);
        DeathConfirmation deathConfirmation = new DeathConfirmation(config, table, health, pendingAcks, sender);
        this.membership = new Membership(
                config, loop, table, news, invoker, validator, admission, claims, deathConfirmation, proofs, metrics);
        this.own = new OwnState(
                config,
                table,
                membership,
                validator,
                claims,
                proofs,
                health,
                direct,
                this::mayRefute,
                warnings,
                new LogLimiter(loop),
                metrics,
                announcedVersions(config.versions(), transport));
        this.router = new MemberMessageRouter(
                config, table, membership, own, ports, proofs, admission, reconciler, claims, absence::isOutOfDate);
        this.packetKeys = certified
                ? new PacketKeys(
                        config.framing().keyring(),
                        loop,
                        environment.nonces(),
                        SecureStreams.trustOf(transport),
                        new KeyHolders(config, table, this::streamClient))
                : null;
        SecureStreams streams = new SecureStreams(
                loop, transport, config.framing(), codec, environment.nonces(), table::memberAt, packetKeys, badInput);
        this.streamClient = new StreamClient(loop, streams, badInput, metrics);
        this.probeTools = new Probe.Tools(
                config,
                loop,
                table,
                membership,
                invoker,
                health,
                pendingAcks,
                helpers,
                sender,
                direct,
                streamClient,
                tcp,
                seldom,
                this::answered,
                warnings,
                metrics);
        this.failureDetector = new FailureDetector(probeTools, environment.random());
        this.watches = new Watches(probeTools, failureDetector, streams, badInput, environment.random());
        this.antiEntropy = new AntiEntropy(
                config,
                loop,
                table,
                router,
                own,
                proofs,
                reconciler,
                absence,
                invoker,
                streamClient,
                metrics,
                environment.random(),
                warnings);
        this.reachability = new Reachability(
                config, loop, table, own, pendingAcks, sender, member -> exchange(member, ended -> {}), warnings);
        Joiner.Exchange join = (seed, done) -> antiEntropy.exchange(seed, true, done);
        this.joiner = new Joiner(
                environment.resolver(),
                join,
                transport.localAddress().getPort(),
                config.admission().requireNodeNames());
        AddressComparison comparison =
                new AddressComparison(config, loop, table, pendingAcks, sender, join, certified ? streamClient : null);
        AddressSearch search =
                new AddressSearch(config, loop, environment.random(), table, helpers, joiner, comparison);
        this.relocation =
                new Relocation(config, loop, environment.ownAddress(), table, own, reachability, search, join);
        this.rejoiner = new Rejoiner(
                config,
                loop,
                environment.random(),
                table,
                joiner,
                antiEntropy,
                to -> to.equals(table.self().address().socketAddress()) || to.equals(transport.localAddress()),
                warnings);
        this.indirectPings = new IndirectPings(config, loop, table, ports, pendingAcks, sender, badInput);
        SourceLimit sources = new SourceLimit(loop, config.input().packetsPerSecondPerSource());
        this.receiver = new PacketReceiver(
                config,
                sources,
                packets,
                table,
                ports,
                proofs,
                router,
                own,
                pendingAcks,
                indirectPings,
                pinger -> {
                    absence.pinged();
                    reachability.pinged();
                    helpers.pingedBy(pinger);
                },
                rejoiner::pingedByStranger,
                certified ? new MissingKeys(loop, table, streamClient, config) : null,
                packetKeys,
                sender,
                new RefutationRepeater(config, loop, table, sender, proofs, own),
                invoker,
                badInput,
                metrics);
        this.streamServer = new StreamServer(
                config.streams(),
                own::answersTo,
                loop,
                sources,
                streams,
                antiEntropy,
                new ContentServer(chains::get, upper::page),
                invoker,
                badInput,
                metrics);
    }

    @Override
    public BroadcastQueue addBroadcastQueue() {
        BroadcastQueue queue = new BroadcastQueue(
                sender::encode,
                config.gossip().retransmitMultiplier(),
                () -> sender.longestBroadcast(config.gossip().packetSize()),
                table::size,
                gossiper::newsQueued);
        queues.add(queue);
        return queue;
    }

    @Override
    public int longestMessage() {
        return sender.longestGossip();
    }

    @Override
    public DirectSender direct() {
        return direct;
    }

    @Override
    public Pages pages() {
        return pages;
    }

    @Override
    public ProcessWatch watchProcesses() {
        own.offer(Capability.HELD_STREAMS);
        return watches;
    }

    @Override
    public @Nullable Set<String> certifiedNames(String member) {
        return proofs.certifiedNames(member);
    }

    @Override
    public Node localNode() {
        return table.self().snapshot();
    }

    @Override
    public int aliveCount() {
        return table.count(NodeState.ALIVE);
    }

    @Override
    public void lookForLost(SeedAddress member, Instant since) {
        rejoiner.lookForLost(member, since);
    }

    @Override
    public Map<String, Instant> lostSince() {
        return rejoiner.lostSince();
    }

    @Override
    public void afterFirstAttempts(Consumer<List<String>> listener) {
        rejoiner.afterFirstAttempts(listener);
    }

    @Override
    public MemberlistMetrics metrics() {
        return metrics;
    }

    @Override
    public void detachMetrics() {
        guardedMetrics.detach();
    }

    @Override
    public void warn(Problem.Kind kind, Logger log, String format, Object... arguments) {
        warnings.warn(kind, log, "", format, arguments);
    }

    @Override
    public void packetReceived(InetSocketAddress source, ByteBuffer packet) {
        receiver.receive(source, packet);
    }

    @Override
    public ConnectionHandler connectionAccepted(Connection connection) {
        return streamServer.accept(connection);
    }

    @Override
    public void connectionRefused(InetSocketAddress source) {
        badInput.overloaded(source, "open streams");
    }

    @Override
    public void connectionInsecure(InetSocketAddress source, String why) {
        badInput.insecure(source, why);
    }

    @Override
    public boolean readsQuic(InetSocketAddress address) {
        MemberEntry member = table.memberAt(address);
        return member != null && member.versions().readsQuic();
    }

    @Override
    public void quicConnectionsCounted(int connections) {
        metrics.quicConnectionsCounted(connections);
    }

    /** Whether many members may lack the key of this node's packets. */
    private boolean keyIsNew() {
        return packetKeys != null && packetKeys.areSpreading();
    }

    // The following methods let a component call one that is created after it.

    private void changed(Node member) {
        watches.changed(member);
    }

    private void answered(MemberEntry member, long probeBegunAt) {
        watches.answered(member, probeBegunAt);
    }

    private boolean mayRefute() {
        return reachability.accused();
    }

    private void exchange(InetSocketAddress member, Consumer<@Nullable String> done) {
        antiEntropy.exchange(member, false, done);
    }

    private StreamClient streamClient() {
        return streamClient;
    }

    private static Versions announcedVersions(Versions configured, Transport transport) {
        Versions versions = transport.hasCertificate() ? configured.withTls().with(Capability.KEY_DETAILS) : configured;
        return transport.hasQuic() ? versions.withQuic() : versions;
    }

    private static Address advertisedAddress(MemberlistConfig config, Transport transport) {
        Address configured = config.advertisedAddress();
        if (configured != null) {
            return configured;
        }
        InetSocketAddress bound = transport.localAddress();
        if (bound.getAddress().isAnyLocalAddress()) {
            throw new ConfigurationException(
                    "advertisedAddress", "not set", "an address others can reach, because all interfaces are bound");
        }
        return Address.of(bound);
    }

    /** Rejects a configuration that memberlist accepts: its node would be missing in its own table. */
    private static void requireAllowed(Address own, AdmissionConfig admission) {
        if (!admission.allows(own.socketAddress().getAddress())) {
            throw new ConfigurationException(
                    "allowedNetworks",
                    admission.allowedNetworks(),
                    "networks of which one contains the address of this node, " + own);
        }
    }
}
