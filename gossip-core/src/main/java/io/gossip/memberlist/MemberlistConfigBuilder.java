package io.gossip.memberlist;

import io.gossip.wire.Address;
import io.gossip.wire.FramingConfig;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Collects the settings of a {@link MemberlistConfig}; {@link #build()} validates them. The defaults given here are
 * those of the LAN profile; {@link MemberlistConfig} lists the differences of the other profiles. No duration may
 * exceed 3,650 days.
 */
public final class MemberlistConfigBuilder {

    private String name;
    private @Nullable Address advertisedAddress;
    private int protocolVersion = 2;
    private DelegateVersions delegateVersions = DelegateVersions.NONE;
    private FramingConfig framing = FramingConfig.plain();
    private Duration probeInterval = Duration.ofSeconds(1);
    private Duration probeTimeout = Duration.ofMillis(500);
    private int indirectChecks = 3;
    private boolean tcpFallback = true;
    private Predicate<String> tcpFallbackFor = name -> true;
    private int awarenessMaxMultiplier = 8;
    private boolean buddySystem = true;
    private int suspicionMultiplier = 4;
    private int suspicionMaxTimeoutMultiplier = 6;
    private @Nullable Integer suspicionConfirmations;
    private Duration gossipInterval = Duration.ofMillis(200);
    private int gossipNodes = 3;
    private Duration gossipToTheDead = Duration.ofSeconds(30);
    private int retransmitMultiplier = 4;
    private int packetSize = 1400;
    private Duration queueCheckInterval = Duration.ofSeconds(30);
    private Duration pushPullInterval = Duration.ofSeconds(30);
    private int maxPushPulls = 127;
    private Duration streamTimeout = Duration.ofSeconds(10);
    private List<Cidr> allowedNetworks = List.of();
    private Duration deadNodeReclaim = Duration.ofSeconds(1);
    private boolean requireNodeNames = false;
    private int maxMembers = 100_000;
    private int handoffQueueDepth = 1024;
    private int handoffQueueBytes = 64 << 20;
    private int packetsPerSecondPerSource = 10_000;
    private int maxIndirectPings = 1024;
    private int maxInboundStreams = 1024;
    private int maxInboundStreamsPerSource = 256;
    private List<String> seeds = List.of();
    private Duration rejoinInitialBackoff = Duration.ofMillis(250);
    private Duration rejoinMaxBackoff = Duration.ofSeconds(30);
    private Duration rejoinInterval = Duration.ofSeconds(30);
    private Duration rejoinMemory = Duration.ofDays(3);
    private final Set<Refinement> refinements = EnumSet.allOf(Refinement.class);

    MemberlistConfigBuilder(String name) {
        this.name = name;
    }

    MemberlistConfigBuilder(MemberlistConfig config) {
        this.name = config.name();
        this.advertisedAddress = config.advertisedAddress();
        this.protocolVersion = config.protocolVersion();
        this.delegateVersions = config.delegateVersions();
        this.framing = config.framing();
        this.probeInterval = config.probing().interval();
        this.probeTimeout = config.probing().timeout();
        this.indirectChecks = config.probing().indirectChecks();
        this.tcpFallback = config.probing().tcpFallback();
        this.tcpFallbackFor = config.probing().tcpFallbackFor();
        this.awarenessMaxMultiplier = config.probing().awarenessMaxMultiplier();
        this.buddySystem = config.probing().buddySystem();
        this.suspicionMultiplier = config.suspicion().multiplier();
        this.suspicionMaxTimeoutMultiplier = config.suspicion().maxTimeoutMultiplier();
        int confirmations = config.suspicion().confirmations();
        // A default value continues to follow the multiplier.
        this.suspicionConfirmations = confirmations == defaultConfirmations() ? null : confirmations;
        this.gossipInterval = config.gossip().interval();
        this.gossipNodes = config.gossip().nodes();
        this.gossipToTheDead = config.gossip().toTheDead();
        this.retransmitMultiplier = config.gossip().retransmitMultiplier();
        this.packetSize = config.gossip().packetSize();
        this.queueCheckInterval = config.gossip().queueCheckInterval();
        this.pushPullInterval = config.streams().pushPullInterval();
        this.maxPushPulls = config.streams().maxPushPulls();
        this.streamTimeout = config.streams().timeout();
        this.allowedNetworks = config.admission().allowedNetworks();
        this.deadNodeReclaim = config.admission().deadNodeReclaim();
        this.requireNodeNames = config.admission().requireNodeNames();
        this.maxMembers = config.admission().maxMembers();
        this.handoffQueueDepth = config.input().handoffQueueDepth();
        this.handoffQueueBytes = config.input().handoffQueueBytes();
        this.packetsPerSecondPerSource = config.input().packetsPerSecondPerSource();
        this.maxIndirectPings = config.input().maxIndirectPings();
        this.maxInboundStreams = config.input().maxInboundStreams();
        this.maxInboundStreamsPerSource = config.input().maxInboundStreamsPerSource();
        this.seeds = config.rejoin().seeds();
        this.rejoinInitialBackoff = config.rejoin().initialBackoff();
        this.rejoinMaxBackoff = config.rejoin().maxBackoff();
        this.rejoinInterval = config.rejoin().interval();
        this.rejoinMemory = config.rejoin().memory();
        this.refinements.retainAll(config.refinements());
    }

    /**
     * Sets the unique name of this node in the cluster: 1 to 255 bytes of UTF-8.
     *
     * @param name the name
     * @return this builder
     */
    public MemberlistConfigBuilder name(String name) {
        this.name = name;
        return this;
    }

    /**
     * Sets the address at which other nodes reach this one; null, the default, means the address of the transport.
     *
     * @param advertisedAddress an address, or null
     * @return this builder
     */
    public MemberlistConfigBuilder advertisedAddress(@Nullable Address advertisedAddress) {
        this.advertisedAddress = advertisedAddress;
        return this;
    }

    /**
     * Sets the memberlist protocol version to use: 1 to 5, 2 by default.
     *
     * @param protocolVersion the version
     * @return this builder
     */
    public MemberlistConfigBuilder protocolVersion(int protocolVersion) {
        this.protocolVersion = protocolVersion;
        return this;
    }

    /**
     * Sets the versions of the application's protocol, checked on every push/pull; all 0 by default.
     *
     * @param delegateVersions the versions
     * @return this builder
     */
    public MemberlistConfigBuilder delegateVersions(DelegateVersions delegateVersions) {
        this.delegateVersions = delegateVersions;
        return this;
    }

    /**
     * Sets label, compression, encryption and input limits; {@link FramingConfig#plain()} by default.
     *
     * @param framing how messages are wrapped
     * @return this builder
     */
    public MemberlistConfigBuilder framing(FramingConfig framing) {
        this.framing = framing;
        return this;
    }

    /**
     * Sets the time between two probes: 1 s by default; zero disables failure detection.
     *
     * @param probeInterval zero or longer
     * @return this builder
     */
    public MemberlistConfigBuilder probeInterval(Duration probeInterval) {
        this.probeInterval = probeInterval;
        return this;
    }

    /**
     * Sets how long to wait for a direct ack before helpers are asked: 500 ms by default.
     *
     * @param probeTimeout longer than zero, at most the probe interval unless that is zero
     * @return this builder
     */
    public MemberlistConfigBuilder probeTimeout(Duration probeTimeout) {
        this.probeTimeout = probeTimeout;
        return this;
    }

    /**
     * Sets how many helpers are asked to ping a node that did not answer: 3 by default.
     *
     * @param indirectChecks 0 or more
     * @return this builder
     */
    public MemberlistConfigBuilder indirectChecks(int indirectChecks) {
        this.indirectChecks = indirectChecks;
        return this;
    }

    /**
     * Sets whether a node that does not answer over UDP is pinged over TCP before it is suspected; true by default.
     *
     * @param tcpFallback true to ping it over TCP
     * @return this builder
     */
    public MemberlistConfigBuilder tcpFallback(boolean tcpFallback) {
        this.tcpFallback = tcpFallback;
        return this;
    }

    /**
     * Sets which nodes, by name, are pinged over TCP unless that is disabled for all; all by default. Runs on the event
     * loop and must be quick; an exception counts as true.
     *
     * @param tcpFallbackFor returns true for a node that may be pinged over TCP
     * @return this builder
     */
    public MemberlistConfigBuilder tcpFallbackFor(Predicate<String> tcpFallbackFor) {
        this.tcpFallbackFor = tcpFallbackFor;
        return this;
    }

    /**
     * Sets the maximum factor by which an unhealthy node extends its probe interval (Lifeguard's local health): 8 by
     * default.
     *
     * @param awarenessMaxMultiplier 1 to 1000; 1 disables this
     * @return this builder
     */
    public MemberlistConfigBuilder awarenessMaxMultiplier(int awarenessMaxMultiplier) {
        this.awarenessMaxMultiplier = awarenessMaxMultiplier;
        return this;
    }

    /**
     * Sets whether the ping to a suspect contains the suspicion, so that it can refute immediately (Lifeguard's buddy
     * system); true by default.
     *
     * @param buddySystem true to include the suspicion
     * @return this builder
     */
    public MemberlistConfigBuilder buddySystem(boolean buddySystem) {
        this.buddySystem = buddySystem;
        return this;
    }

    /**
     * Sets the factor of the minimum time that a suspect has to refute: multiplier x log10(nodes) x probe interval; 4
     * by default.
     *
     * @param suspicionMultiplier 1 to 1000
     * @return this builder
     */
    public MemberlistConfigBuilder suspicionMultiplier(int suspicionMultiplier) {
        this.suspicionMultiplier = suspicionMultiplier;
        return this;
    }

    /**
     * Sets the factor between the minimum and the maximum timeout of a suspicion: 6 by default.
     *
     * @param suspicionMaxTimeoutMultiplier 1 to 1000; with 1 all suspicions take equally long
     * @return this builder
     */
    public MemberlistConfigBuilder suspicionMaxTimeoutMultiplier(int suspicionMaxTimeoutMultiplier) {
        this.suspicionMaxTimeoutMultiplier = suspicionMaxTimeoutMultiplier;
        return this;
    }

    /**
     * Sets the number of confirmations by other nodes that reduce the timeout of a suspicion to the minimum
     * (Lifeguard's K). The default is the suspicion multiplier minus two, but not less than 0.
     *
     * @param suspicionConfirmations 0 to 1000; with 0 it is always the minimum
     * @return this builder
     */
    public MemberlistConfigBuilder suspicionConfirmations(int suspicionConfirmations) {
        this.suspicionConfirmations = suspicionConfirmations;
        return this;
    }

    /**
     * Sets the time between two gossip rounds: 200 ms by default; with zero, updates only travel with pings and acks.
     *
     * @param gossipInterval zero or longer
     * @return this builder
     */
    public MemberlistConfigBuilder gossipInterval(Duration gossipInterval) {
        this.gossipInterval = gossipInterval;
        return this;
    }

    /**
     * Sets how many nodes receive gossip in one round: 3 by default.
     *
     * @param gossipNodes 0 or more; 0 disables gossip rounds
     * @return this builder
     */
    public MemberlistConfigBuilder gossipNodes(int gossipNodes) {
        this.gossipNodes = gossipNodes;
        return this;
    }

    /**
     * Sets how long a dead node still receives gossip and remains in the table: 30 s by default.
     *
     * @param gossipToTheDead zero or longer
     * @return this builder
     */
    public MemberlistConfigBuilder gossipToTheDead(Duration gossipToTheDead) {
        this.gossipToTheDead = gossipToTheDead;
        return this;
    }

    /**
     * Sets the factor of how often each update is sent: multiplier x log10(2 x nodes + 1), rounded up; 4 by default.
     *
     * @param retransmitMultiplier 1 to 1000
     * @return this builder
     */
    public MemberlistConfigBuilder retransmitMultiplier(int retransmitMultiplier) {
        this.retransmitMultiplier = retransmitMultiplier;
        return this;
    }

    /**
     * Sets the size in bytes that a UDP packet should not exceed, including all protocol layers: 1,400 by default. A
     * node does not start if its name and metadata are too long for gossip packets of this size; 1,400 bytes are always
     * sufficient.
     *
     * <p>Lower the size if your network drops packets of 1,400 bytes. The size also limits an event, a query and an
     * answer.
     *
     * @param packetSize 512 to 65,000
     * @return this builder
     */
    public MemberlistConfigBuilder packetSize(int packetSize) {
        this.packetSize = packetSize;
        return this;
    }

    /**
     * Sets how often the length of the queue is reported to the metrics: every 30 s by default.
     *
     * @param queueCheckInterval longer than zero
     * @return this builder
     */
    public MemberlistConfigBuilder queueCheckInterval(Duration queueCheckInterval) {
        this.queueCheckInterval = queueCheckInterval;
        return this;
    }

    /**
     * Sets the time between two full exchanges of state over TCP: 30 s by default, longer in large clusters; zero
     * disables them.
     *
     * @param pushPullInterval zero or longer
     * @return this builder
     */
    public MemberlistConfigBuilder pushPullInterval(Duration pushPullInterval) {
        this.pushPullInterval = pushPullInterval;
        return this;
    }

    /**
     * Sets how many such exchanges this node answers at the same time: 127 by default; further ones are rejected.
     *
     * @param maxPushPulls 1 to 10,000
     * @return this builder
     */
    public MemberlistConfigBuilder maxPushPulls(int maxPushPulls) {
        this.maxPushPulls = maxPushPulls;
        return this;
    }

    /**
     * Sets how long one TCP exchange may take, including the connection setup: 10 s by default.
     *
     * @param streamTimeout longer than zero
     * @return this builder
     */
    public MemberlistConfigBuilder streamTimeout(Duration streamTimeout) {
        this.streamTimeout = streamTimeout;
        return this;
    }

    /**
     * Sets the networks that members may be in, for example {@code Cidr.parse("10.0.0.0/8")}; empty, the default,
     * allows all.
     *
     * <p>Without encryption, hosts outside these networks can still read the member list.
     *
     * @param allowedNetworks the networks
     * @return this builder
     */
    public MemberlistConfigBuilder allowedNetworks(List<Cidr> allowedNetworks) {
        this.allowedNetworks = allowedNetworks;
        return this;
    }

    /**
     * Sets how long a node must have been dead, or have left the pings unanswered that a claim to its name causes, before
     * the name may be used from another address: one second by default. Zero means until it has been removed from the table.
     *
     * @param deadNodeReclaim zero or longer
     * @return this builder
     */
    public MemberlistConfigBuilder deadNodeReclaim(Duration deadNodeReclaim) {
        this.deadNodeReclaim = deadNodeReclaim;
        return this;
    }

    /**
     * Sets whether to communicate only with addresses whose node name is known; false by default. Seeds then need the
     * form {@code name/host:port}.
     *
     * @param requireNodeNames true to ignore all other addresses
     * @return this builder
     */
    public MemberlistConfigBuilder requireNodeNames(boolean requireNodeNames) {
        this.requireNodeNames = requireNodeNames;
        return this;
    }

    /**
     * Sets the maximum number of nodes in the table: 100,000 by default; messages about further nodes are dropped and
     * counted.
     *
     * @param maxMembers 1 or more
     * @return this builder
     */
    public MemberlistConfigBuilder maxMembers(int maxMembers) {
        this.maxMembers = maxMembers;
        return this;
    }

    /**
     * Sets the average number of packets per second that are accepted from one IP address: 10,000 by default. See
     * {@link InputConfig}.
     *
     * <p>All nodes behind one NAT gateway share this allowance, and that of {@link #maxInboundStreamsPerSource}. If
     * they exceed it, the receiving node logs {@code Dropped input from}. Then raise both limits on the nodes outside
     * the gateway.
     *
     * @param packetsPerSecondPerSource 100 to 1,000,000, or zero for no limit
     * @return this builder
     */
    public MemberlistConfigBuilder packetsPerSecondPerSource(int packetsPerSecondPerSource) {
        this.packetsPerSecondPerSource = packetsPerSecondPerSource;
        return this;
    }

    /**
     * Sets how many nodes may be pinged on behalf of others at the same time: 1,024 by default; further requests are
     * dropped.
     *
     * @param maxIndirectPings 1 to 100,000
     * @return this builder
     */
    public MemberlistConfigBuilder maxIndirectPings(int maxIndirectPings) {
        this.maxIndirectPings = maxIndirectPings;
        return this;
    }

    /**
     * Sets how many messages and questions may wait for the delegates of a {@link Memberlist}: 1,024 by default;
     * further ones are dropped and counted. Also limits the events that wait for a {@link Memberlist} or for serf's
     * listeners; further events of the same member are combined and counted.
     *
     * @param handoffQueueDepth 1 or more
     * @return this builder
     */
    public MemberlistConfigBuilder handoffQueueDepth(int handoffQueueDepth) {
        this.handoffQueueDepth = handoffQueueDepth;
        return this;
    }

    /**
     * Sets how many received bytes the waiting messages and questions may hold: 64 MiB by default. A message that would
     * exceed the limit is dropped and counted, unless no other one is waiting.
     *
     * @param handoffQueueBytes 1 or more
     * @return this builder
     */
    public MemberlistConfigBuilder handoffQueueBytes(int handoffQueueBytes) {
        this.handoffQueueBytes = handoffQueueBytes;
        return this;
    }

    /**
     * Sets how many streams opened by other nodes may be open at the same time: 1,024 by default; further ones are
     * closed immediately. See {@link InputConfig}.
     *
     * @param maxInboundStreams 1 to 100,000
     * @return this builder
     */
    public MemberlistConfigBuilder maxInboundStreams(int maxInboundStreams) {
        this.maxInboundStreams = maxInboundStreams;
        return this;
    }

    /**
     * Sets the same limit for each IP address: 256 by default.
     *
     * @param maxInboundStreamsPerSource 1 to 100,000
     * @return this builder
     */
    public MemberlistConfigBuilder maxInboundStreamsPerSource(int maxInboundStreamsPerSource) {
        this.maxInboundStreamsPerSource = maxInboundStreamsPerSource;
        return this;
    }

    /**
     * Sets the nodes to join at the start, none by default. This node repeatedly contacts those that are not members,
     * and resolves their names again each time. Its own address may be among them.
     *
     * @param seeds each {@code host}, {@code host:port} or {@code name/host:port}
     * @return this builder
     */
    public MemberlistConfigBuilder seeds(List<String> seeds) {
        this.seeds = List.copyOf(seeds);
        return this;
    }

    /**
     * Sets the first delay before the seeds are contacted again: 250 ms by default. It doubles with every attempt. For ten
     * maximum delays after the start or the failure of a member, it stops at 16 times this value.
     *
     * @param rejoinInitialBackoff longer than zero
     * @return this builder
     */
    public MemberlistConfigBuilder rejoinInitialBackoff(Duration rejoinInitialBackoff) {
        this.rejoinInitialBackoff = rejoinInitialBackoff;
        return this;
    }

    /**
     * Sets the maximum delay between two attempts of a node that is alone: 30 s by default.
     *
     * @param rejoinMaxBackoff at least the initial one
     * @return this builder
     */
    public MemberlistConfigBuilder rejoinMaxBackoff(Duration rejoinMaxBackoff) {
        this.rejoinMaxBackoff = rejoinMaxBackoff;
        return this;
    }

    /**
     * Sets the maximum delay between two attempts of a node that is not alone: 30 s by default; with zero, there are no
     * attempts.
     *
     * @param rejoinInterval zero or longer
     * @return this builder
     */
    public MemberlistConfigBuilder rejoinInterval(Duration rejoinInterval) {
        this.rejoinInterval = rejoinInterval;
        return this;
    }

    /**
     * Sets how long to look for a member that failed without leaving: three days by default; zero disables this.
     *
     * @param rejoinMemory zero or longer
     * @return this builder
     */
    public MemberlistConfigBuilder rejoinMemory(Duration rejoinMemory) {
        this.rejoinMemory = rejoinMemory;
        return this;
    }

    /**
     * Disables differences from memberlist, for comparisons.
     *
     * @param refinements what to disable; nothing by default
     * @return this builder
     */
    public MemberlistConfigBuilder without(Refinement... refinements) {
        this.refinements.removeAll(List.of(refinements));
        return this;
    }

    /**
     * Validates the settings and creates the configuration.
     *
     * @return the configuration
     * @throws io.gossip.runtime.ConfigurationException for the first invalid value; names the value and what is allowed
     */
    public MemberlistConfig build() {
        int confirmations = suspicionConfirmations == null ? defaultConfirmations() : suspicionConfirmations;
        return new MemberlistConfig(
                name,
                advertisedAddress,
                protocolVersion,
                delegateVersions,
                framing,
                new ProbeConfig(
                        probeInterval,
                        probeTimeout,
                        indirectChecks,
                        tcpFallback,
                        tcpFallbackFor,
                        awarenessMaxMultiplier,
                        buddySystem),
                new SuspicionConfig(suspicionMultiplier, suspicionMaxTimeoutMultiplier, confirmations),
                new GossipConfig(
                        gossipInterval,
                        gossipNodes,
                        gossipToTheDead,
                        retransmitMultiplier,
                        packetSize,
                        queueCheckInterval),
                new StreamConfig(pushPullInterval, maxPushPulls, streamTimeout),
                new AdmissionConfig(allowedNetworks, deadNodeReclaim, requireNodeNames, maxMembers),
                new InputConfig(
                        packetsPerSecondPerSource,
                        maxIndirectPings,
                        handoffQueueDepth,
                        handoffQueueBytes,
                        maxInboundStreams,
                        maxInboundStreamsPerSource),
                new RejoinConfig(seeds, rejoinInitialBackoff, rejoinMaxBackoff, rejoinInterval, rejoinMemory),
                refinements);
    }

    private int defaultConfirmations() {
        return Math.max(0, suspicionMultiplier - 2);
    }
}
