package io.gossip.agent;

import io.gossip.serf.Member;
import io.gossip.serf.MemberStatus;
import io.gossip.wire.Address;
import io.gossip.wire.Versions;
import java.net.InetSocketAddress;
import java.util.Map;

/** Creates members for tests. */
@SuppressWarnings("AddressSelection") // an IP address, not a name
final class Members {

    private Members() {}

    static Member of(String name, MemberStatus status, Map<String, String> tags) {
        Address address = Address.of(new InetSocketAddress("10.0.0.1", 7946));
        return new Member(name, address, tags, status, new Versions(1, 5, 2, 2, 5, 5), 1);
    }
}
