package io.gossip.spring.boot;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.util.unit.DataSize;

/**
 * Timers and the packet size, which replace single values of {@code gossip.profile}. They have the names of the
 * settings in {@link io.gossip.memberlist.MemberlistConfigBuilder}, and the narrower ranges of {@link PropertyRules}.
 *
 * @param probeInterval Time between two probes of this node, from 100ms to 1m. The time that a suspect has to answer
 *     is a multiple of it. By default "1s", or "5s" with the profile "wan".
 * @param probeTimeout How long this node waits for the answer to a ping before it asks other members for help, from
 *     50ms to 1m, and shorter than the probe interval. By default "500ms", "3s" with the profile "wan", or "200ms" with
 *     "local".
 * @param suspicionMultiplier The minimum number of probe intervals before this node declares a silent suspect
 *     dead, from 1 to 100. The time is doubled at 100 members, and tripled at 1,000. By default "4", "6" with the
 *     profile "wan", or "3" with "local".
 * @param gossipInterval Time between two rounds of gossip, from 50ms to 5s. The default timeout of a query is a
 *     multiple of it. By default "200ms", "500ms" with the profile "wan", or "100ms" with "local".
 * @param pushPullInterval Time between two exchanges of the whole member list, from 1s to 10m, and at most 1m with
 *     gossip.ssl.bundle. It is doubled above 32 members, tripled above 64, and so on. By default "30s", "1m" with the
 *     profile "wan", or "15s" with "local".
 * @param packetSize Largest UDP packet that this node sends, without the headers of IP and UDP, from 1200 to 9000
 *     bytes. It limits this node's events, queries and answers. By default "1400".
 */
// Write the descriptions as plain text, like those of GossipProperties.
@ConfigurationProperties(MemberlistProperties.PREFIX)
record MemberlistProperties(
        @Nullable Duration probeInterval,
        @Nullable Duration probeTimeout,
        @Nullable Integer suspicionMultiplier,
        @Nullable Duration gossipInterval,
        @Nullable Duration pushPullInterval,
        @Nullable DataSize packetSize) {

    static final String PREFIX = "gossip.memberlist";

    /** Reads the properties for code that runs before the application context. */
    static MemberlistProperties of(Binder binder) {
        return binder.bindOrCreate(
                PREFIX, Bindable.of(MemberlistProperties.class), new LenientValues(BindHandler.DEFAULT));
    }
}
