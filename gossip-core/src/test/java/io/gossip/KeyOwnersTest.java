package io.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.discovery.ServiceCatalog;
import io.gossip.discovery.ServiceInstance;
import io.gossip.runtime.Subscription;
import io.gossip.serf.Member;
import io.gossip.serf.MemberStatus;
import io.gossip.wire.Address;
import io.gossip.wire.Bytes;
import io.gossip.wire.Versions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The view of the member "a". */
class KeyOwnersTest {

    private final Map<String, Member> byName = new TreeMap<>();
    private List<Member> members = List.of();
    private final List<Runnable> listeners = new ArrayList<>();
    private final ServiceCatalog catalog = new ServiceCatalog(() -> members);
    private final KeyOwners owners = new KeyOwners("Billing", catalog::current, () -> "a", listener -> {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    });

    @Test
    void aServiceWithoutInstancesHasNoOwners() {
        offer("a", "other", Map.of());

        assertThat(owners.ownerOf("7")).isEmpty();
        assertThat(owners.isMine("7")).isFalse();
    }

    @Test
    void aKeyIsMineIfThisMemberOffersItsOwnerUnderAnyId() {
        offer("a", "billing", Map.of("id", "b"));
        offer("b", "billing", Map.of("id", "a"));

        assertThat(owners()).containsOnly("a", "b");
        assertThat(IntStream.range(0, 50).mapToObj(key -> owners.isMine("" + key)))
                .containsExactlyElementsOf(owners().stream().map("b"::equals).toList());
    }

    @Test
    void blanksAroundAKeyDoNotCount() {
        offer("a", "billing", Map.of());
        offer("b", "billing", Map.of());

        assertThat(IntStream.range(0, 50).mapToObj(String::valueOf)).allSatisfy(key -> {
            assertThat(owners.ownerOf(" " + key + "\t")).isEqualTo(owners.ownerOf(key));
            assertThat(owners.isMine(" " + key)).isEqualTo(owners.isMine(key));
        });
    }

    @Test
    void anInstanceKeepsItsKeysUnderAnotherMemberIfItKeepsItsId() {
        offer("a", "billing", Map.of());
        offer("b", "billing", Map.of("id", "second"));
        List<String> before = owners();

        offer("b", "other", Map.of());
        assertThat(owners()).containsOnly("a");
        offer("0", "billing", Map.of("id", "second"));

        assertThat(owners()).isEqualTo(before);
    }

    @Test
    void aCanaryOwnsNoKeyEvenIfItIsAlone() {
        offer("a", "billing", Map.of("hint", "new", "gossip-hinted-only", "true"));

        assertThat(owners.ownerOf("7")).isEmpty();
    }

    @Test
    void aListenerHearsOfChangesOfTheInstancesUntilItsSubscriptionEnds() {
        offer("a", "billing", Map.of());
        AtomicInteger told = new AtomicInteger();
        Subscription subscription = owners.onChange(told::incrementAndGet);

        listeners.forEach(Runnable::run);
        assertThat(told).hasValue(0);
        offer("b", "billing", Map.of());
        offer("b", "billing", Map.of("weight", "2"));
        assertThat(told).hasValue(2);

        subscription.close();
        offer("d", "billing", Map.of());
        assertThat(told).hasValue(2);
    }

    private List<String> owners() {
        return IntStream.range(0, 50)
                .mapToObj(key -> owners.ownerOf("" + key).orElseThrow())
                .map(ServiceInstance::instanceId)
                .toList();
    }

    private void offer(String member, String service, Map<String, String> further) {
        Map<String, String> tags = new HashMap<>(further);
        tags.putAll(Map.of("service", service, "port", "80"));
        Address address = Address.of(Bytes.of(new byte[] {10, 0, 0, 1}), 7946);
        byName.put(member, new Member(member, address, tags, MemberStatus.ALIVE, new Versions(1, 5, 2, 2, 5, 5), 1));
        members = List.copyOf(byName.values());
        listeners.forEach(Runnable::run);
    }
}
