package io.gossip.serf.internal.attachment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.gossip.discovery.Catalog;
import io.gossip.discovery.ServiceCatalog;
import io.gossip.discovery.ServiceInstance;
import io.gossip.discovery.internal.LargeMetadata;
import io.gossip.discovery.internal.ProxiedInstance;
import io.gossip.discovery.internal.ProxiedInstances;
import io.gossip.memberlist.internal.content.Pages;
import io.gossip.serf.MemberStatus;
import io.gossip.serf.Serf;
import io.gossip.serf.Tags;
import io.gossip.serf.VirtualCluster;
import io.gossip.serf.internal.Attachment;
import io.gossip.serf.internal.Page;
import io.gossip.testing.Allocation;
import io.gossip.testing.RecordedLog;
import io.gossip.virtual.VirtualNetwork;
import io.gossip.wire.Bytes;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What callers see of content that has no room in the tags (serf protocol reference, section 3.13). */
@SuppressWarnings("FutureReturnValueIgnored") // the tests let time pass instead
class AttachmentsTest {

    private static final Duration A_MOMENT = Duration.ofMillis(900);
    private static final String FIRST = text(1, 16_000);
    private static final String SECOND = text(2, 16_000);

    private final VirtualCluster cluster = new VirtualCluster(1);
    private final Serf caller = cluster.start("caller", 1);
    private final Serf a = cluster.startWithSeed("a", 2, 1);
    private final Serf b = cluster.startWithSeed("b", 3, 1);
    private final ServiceCatalog catalog = new ServiceCatalog(caller);

    /** Every list of instances that the caller could have read. */
    private final List<List<ServiceInstance>> seen = new ArrayList<>();

    private final AtomicLong streamed = new AtomicLong();

    @BeforeEach
    void watch() {
        cluster.net.setLatency(Duration.ofMillis(5));
        cluster.time.advance(Duration.ofSeconds(2));
        caller.onMembersChanged(() -> seen.add(catalog.instances("billing")));
        cluster.net.onStream(piece ->
                streamed.addAndGet(piece.to().getAddress().equals(at(1).getAddress()) ? piece.bytes().length : 0));
    }

    @Nested
    class Metadata {

        @Test
        void anInstanceIsNeverSeenWithPartOfItsMetadata() {
            offer(a, Map.of("large", FIRST, "zone", "z"));
            pass();

            assertThat(seen).as("the tags arrive first").startsWith(List.of());
            assertThat(metadataSeen()).containsExactly(Map.of("large", FIRST, "zone", "z"));
        }

        @Test
        void anInstanceStaysListedWhileItsMetadataChanges() {
            a.setTags(Map.of("service", "billing", "port", "80", "version", "1"));
            pass();
            offer(a, Map.of("version", "1", "large", FIRST));
            pass();
            offer(a, Map.of("version", "2", "large", SECOND));
            pass();

            assertThat(seen).noneMatch(List::isEmpty);
            assertThat(metadataSeen())
                    .containsExactly(
                            Map.of("version", "1"),
                            Map.of("version", "1", "large", FIRST),
                            Map.of("version", "2", "large", SECOND));
        }

        @Test
        void equalContentIsFetchedOnce() {
            offer(a, Map.of("large", FIRST));
            pass();
            assertThat(streamed.getAndSet(0)).isGreaterThan(10_000);

            offer(b, Map.of("large", FIRST));
            a.setTags(Map.of("port", "80"));
            pass();
            offer(a, Map.of("large", FIRST, "weight", "2"));
            pass();

            assertThat(catalog.instances("billing")).hasSize(2);
            assertThat(streamed).hasValueLessThan(2_000);
        }

        @Test
        void anotherMemberHelpsIfTheOwnerCannotBeAsked() {
            cluster.net.blockStreams(at(1), at(2));
            offer(b, Map.of("large", SECOND));
            offer(a, Map.of("large", FIRST));
            cluster.time.advance(Duration.ofSeconds(12));

            assertThat(catalog.instances("billing"))
                    .extracting(ServiceInstance::metadata)
                    .containsExactly(Map.of("large", FIRST), Map.of("large", SECOND));
        }

        @Test
        void afterAFailedFetchTheTagsAreUsedUntilALaterOneSucceeds() {
            try (RecordedLog log = new RecordedLog()) {
                cluster.net.blockStreams(at(1), at(2));
                cluster.net.blockStreams(at(1), at(3));
                offer(a, Map.of("large", FIRST, "zone", "z"));
                pass();
                assertThat(caller.member("a").orElseThrow().tags())
                        .as("membership does not wait")
                        .containsKey("zone");
                assertThat(catalog.services()).isEmpty();

                cluster.time.advance(AttachmentTracker.AWAITED_FOR);
                assertThat(metadataSeen()).containsExactly(Map.of("zone", "z"));
                assertThat(log.messagesOf("AttachmentTracker"))
                        .singleElement()
                        .asString()
                        .contains("gossip-metadata of a");

                cluster.time.advance(Duration.ofMinutes(1));
                cluster.net.heal();
                cluster.time.advance(Duration.ofSeconds(30));
                assertThat(metadataSeen()).endsWith(Map.of("large", FIRST, "zone", "z"));
            }
        }

        @Test
        void routingDoesNotWaitForAFetch() {
            offer(a, Map.of("large", FIRST, "gossip-unhealthy", "true"));
            pass();
            cluster.net.blockStreams(at(1), at(2));
            cluster.net.blockStreams(at(1), at(3));

            offer(a, Map.of("large", SECOND, "weight", "0"));
            pass();
            assertThat(metadataSeen()).endsWith(Map.of("large", FIRST, "weight", "0"));

            a.changeTags(Map.of(), Set.of("service"));
            pass();
            assertThat(catalog.services()).isEmpty();
        }

        @Test
        void aNewcomerFetchesThePagesOfManyMembersFromOne() {
            for (int i = 10; i < 40; i++) {
                offer(cluster.startWithSeed("m" + i, i, 1), Map.of("large", text(i, 600)));
            }
            cluster.time.advance(Duration.ofSeconds(5));
            Set<InetSocketAddress> asked = new HashSet<>();
            cluster.net.onStream(piece -> {
                if (piece.from().getAddress().equals(at(99).getAddress())) {
                    asked.add(piece.to());
                }
            });

            ServiceCatalog newcomer = new ServiceCatalog(cluster.startWithSeed("new", 99, 1));
            cluster.await(A_MOMENT, () -> newcomer.instances("billing").size() == 30);

            assertThat(asked).hasSizeBetween(2, 4);
            assertThat(newcomer.current()).isEqualTo(catalog.current());
        }

        @Test
        void aFailedMemberKeepsItsMetadataButItsSuccessorDoesNotInheritIt() {
            offer(a, Map.of("large", FIRST));
            pass();
            cluster.kill("a");
            cluster.await(Duration.ofMinutes(1), () -> VirtualCluster.status(caller, "a") == MemberStatus.FAILED);
            assertThat(catalog.instancesOf(caller.member("a").orElseThrow()))
                    .extracting(ServiceInstance::metadata)
                    .containsExactly(Map.of("large", FIRST));
            seen.clear();

            offer(cluster.startWithSeed("a", 2, 1), Map.of("large", SECOND));
            cluster.time.advance(Duration.ofSeconds(5));

            assertThat(metadataSeen()).containsExactly(Map.of("large", SECOND));
        }

        @Test
        void anAttachmentCannotAddOrMoveAService() {
            byte[] map = Tags.encode(Map.of("port", "1", "host", "x", "service.x", "other", "port.x", "1"))
                    .toArray();
            attach(a, Attachment.ofMetadata(Bytes.of(ByteBuffer.wrap(map, 1, map.length - 1))));
            pass();

            assertThat(catalog.services()).containsExactly("billing");
            assertThat(catalog.instances("billing"))
                    .extracting(one -> one.host() + ":" + one.port())
                    .containsExactly("10.0.0.2:80");
        }

        @Test
        void malformedContentAndFingerprintsLeaveTheTags() {
            attach(a, Attachment.ofMetadata(Bytes.of(new byte[] {(byte) 0xDF, 0x7F, 0, 0, 0})));
            attach(a, ofInstances(List.of(Bytes.of(new byte[] {(byte) 0x9A, 1, 2}))));
            b.setTags(Map.of("service", "billing", "port", "80", "gossip-metadata", "?"));
            pass();

            assertThat(catalog.instances("billing"))
                    .extracting(ServiceInstance::metadata)
                    .containsExactly(Map.of(), Map.of());
        }

        @Test
        void eachMalformedPageIsCountedOnceAndTheLogIsLimited() {
            try (RecordedLog log = new RecordedLog()) {
                for (byte i = 1; i <= 3; i++) {
                    attach(a, Attachment.ofMetadata(Bytes.of(new byte[] {(byte) 0xDF, 0x7F, 0, 0, i})));
                    pass();
                }
                attach(b, ofInstances(List.of(Bytes.of(new byte[] {(byte) 0x9A, 1, 2}))));
                pass();
                assertThat(new ProxiedInstances(caller).all()).isEmpty();
                pass();

                assertThat(caller.rejectedInputs()).isEqualTo(4);
                assertThat(log.messagesOf("BadInputReporter"))
                        .satisfiesExactly(
                                first -> assertThat(first).contains("10.0.0.2:7946: malformed metadata"),
                                second -> assertThat(second).contains("10.0.0.3:7946: a malformed instance"));
            }
        }

        @Test
        void aGoNodeIsNotAsked() {
            cluster.startLikeGo("go", 4, 1);
            cluster.time.advance(Duration.ofSeconds(2));
            cluster.net.blockStreams(at(1), at(2));
            cluster.net.blockStreams(at(1), at(3));
            AtomicLong toGo = new AtomicLong();
            cluster.net.onStream(piece -> toGo.addAndGet(piece.to().equals(at(4)) ? 1 : 0));

            offer(a, Map.of("large", FIRST));
            cluster.time.advance(Duration.ofSeconds(10));

            assertThat(toGo).as("regular push/pulls").hasValueLessThan(3);
        }

        private List<Map<String, String>> metadataSeen() {
            return seen.stream()
                    .flatMap(List::stream)
                    .map(ServiceInstance::metadata)
                    .distinct()
                    .toList();
        }

        private void attach(Serf member, Attachment attachment) {
            Map<String, String> tags = new HashMap<>(attachment.asTag());
            tags.putAll(Map.of("service", "billing", "port", "80"));
            member.attachments().changeTags(tags, Set.of(), attachment);
        }
    }

    @Nested
    class Instances {

        private final ProxiedInstances atA = new ProxiedInstances(a);
        private final ProxiedInstances atB = new ProxiedInstances(b);

        @Test
        void twoAgentsListEachInstanceOnceAndEitherIsEnough() {
            atA.offer(instances(2_000));
            atB.offer(instances(2_000));
            pass();
            Catalog both = catalog.current();
            assertThat(both.instances("billing"))
                    .hasSize(2_000)
                    .allMatch(one -> one.member().isEmpty() && !one.suspected());
            assertThat(both.instances("billing").get(0).metadata())
                    .isEqualTo(Map.of("port", "any", "text", text(0, 200)));
            assertThat(new ProxiedInstances(caller).byMember()).containsOnlyKeys("a", "b");
            assertThat(atB.byMember().get("a")).containsExactlyInAnyOrderElementsOf(instances(2_000));
            seen.clear();

            cluster.kill("a");
            cluster.await(Duration.ofMinutes(1), () -> VirtualCluster.status(caller, "a") == MemberStatus.FAILED);
            assertThat(seen).isNotEmpty().allMatch(list -> list == both.instances("billing"));

            b.leave();
            pass();
            assertThat(catalog.services()).isEmpty();
        }

        @Test
        void anInstanceIsSuspectedWithItsLastAgent() {
            atA.offer(instances(1));
            pass();
            cluster.kill("a");
            cluster.await(
                    Duration.ofMinutes(1),
                    () -> caller.member("a").orElseThrow().suspected());

            assertThat(catalog.instances("billing")).singleElement().matches(ServiceInstance::suspected);
        }

        @Test
        void aChangeFetchesAFewPagesAndLeavesNoGap() {
            List<ProxiedInstance> all = new ArrayList<>(instances(2_000));
            atA.offer(all);
            pass();
            long whole = streamed.getAndSet(0);
            seen.clear();

            all.remove(0);
            atA.offer(all);
            pass();

            assertThat(seen.stream().map(List::size).distinct()).containsExactly(2_000, 1_999);
            assertThat(streamed).hasValueLessThan(whole / 10);
        }

        @Test
        void aChangeEncodesAFewPagesAndGivesTheSameListAsAFirstOffer() {
            List<ProxiedInstance> all = new ArrayList<>(instances(2_000));
            long whole = Allocation.of(() -> new ProxiedInstances(a).offer(all));
            atA.offer(all);

            long change = Allocation.of(() -> {
                all.set(700, instance(700, "DOWN", all.get(700).version() + 1, 300));
                atA.offer(all);
            });
            atB.offer(all);
            pass();

            assertThat(change).isLessThan(whole / 4);
            assertThat(a.self().tags()).isEqualTo(b.self().tags());
        }

        @Test
        void theCopyWithTheHighestVersionCounts() {
            atA.offer(List.of(instance(1, "UP", 1, 0), instance(2, "DOWN", 1, 0)));
            atB.offer(List.of(instance(1, "DOWN", 2, 0), instance(2, "UP", 2, 0)));
            pass();

            assertThat(catalog.instances("billing"))
                    .extracting(ServiceInstance::instanceId)
                    .containsExactly("i2");
            assertThat(atA.all()).containsExactly(instance(1, "DOWN", 2, 0), instance(2, "UP", 2, 0));

            atB.offer(List.of());
            pass();
            assertThat(b.self().tags()).isEmpty();
            assertThat(catalog.instances("billing"))
                    .extracting(ServiceInstance::instanceId)
                    .containsExactly("i1");
        }

        @Test
        void aProcessThatIsAMemberTooIsListedOnce() {
            b.setTags(Map.of("service", "billing", "port", "80"));
            atA.offer(List.of(
                    new ProxiedInstance("billing", "x", "name", "10.0.0.3", 80, false, "UP", 1, Map.of(), Map.of())));
            pass();

            assertThat(catalog.instances("billing"))
                    .extracting(ServiceInstance::member)
                    .containsExactly("b");
        }

        @Test
        void theLargestListFitsIntoTheIndex() {
            List<ProxiedInstance> halfPages = IntStream.range(0, 760)
                    .mapToObj(i -> instance(i, "UP", 1, 8_180))
                    .toList();
            atA.offer(halfPages);
            cluster.time.advance(Duration.ofSeconds(2));

            assertThat(catalog.instances("billing")).hasSize(760);
        }

        @Test
        void whatExceedsALimitIsRefused() {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> atA.offer(instances(5_001)))
                    .withMessage("5001 instances, but at most 5000 are allowed");
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> atA.check(instance(1, "UP", 1, 16_384)))
                    .withMessageContaining("bytes in one instance");
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> atA.offer(IntStream.range(0, 400)
                            .mapToObj(i -> instance(i, "UP", 1, 16_000))
                            .toList()))
                    .withMessageContaining("bytes in all instances");
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> atA.offer(List.of(instance(1, "UP", 1, 0), instance(1, "DOWN", 2, 0))))
                    .withMessageContaining("two instances");
            pass();
            assertThat(a.self().tags()).isEmpty();
        }

        private List<ProxiedInstance> instances(int count) {
            return IntStream.range(0, count)
                    .mapToObj(i -> instance(i, "UP", 1, 200))
                    .toList();
        }

        private ProxiedInstance instance(int number, String status, long version, int bytes) {
            return new ProxiedInstance(
                    "billing",
                    "i" + number,
                    "h" + number,
                    "",
                    80,
                    false,
                    status,
                    version,
                    Map.of("port", "any", "text", text(number, bytes)),
                    Map.of("lease", "90"));
        }
    }

    @Nested
    class Changes {

        @Test
        @Tag("slow")
        void followingChangesGivesTheSameCatalogAsReadingAllMembers() {
            SplittableRandom random = new SplittableRandom(7);
            List<Serf> members = new ArrayList<>(List.of(caller, a, b));
            for (int step = 0; step < 300; step++) {
                int chosen = random.nextInt(members.size());
                switch (chosen == 0 ? 0 : random.nextInt(8)) {
                    case 0, 1 ->
                        members.add(cluster.start(
                                "m" + random.nextInt(100) + "-" + step,
                                "10.1." + step / 200 + "." + (1 + step % 200),
                                List.of("10.0.0.1"),
                                config -> config));
                    case 2 -> cluster.kill(members.remove(chosen).self().name());
                    case 3 -> members.remove(chosen).leave();
                    default ->
                        members.get(chosen)
                                .setTags(Map.of(
                                        "service",
                                        "s" + random.nextInt(3),
                                        "port",
                                        "" + random.nextInt(3),
                                        "service.x",
                                        "s" + random.nextInt(3),
                                        "port.x",
                                        "1"));
                }
                cluster.time.advance(Duration.ofMillis(random.nextInt(400)));
                assertThat(catalog.current()).as("step " + step).isEqualTo(Catalog.of(caller.members()));
            }
        }

        @Test
        void aChangeCostsTheSameWhateverOtherServicesThereAre() {
            long alone = costOfAChange();
            new ProxiedInstances(b)
                    .offer(IntStream.range(0, 2_000)
                            .mapToObj(i ->
                                    new ProxiedInstance("s" + i, "i", "h", "", 80, false, "UP", 1, Map.of(), Map.of()))
                            .toList());
            pass();
            List<ServiceInstance> other = catalog.instances("s7");

            assertThat(costOfAChange()).isLessThan(alone + 4_000);
            assertThat(catalog.instances("s7")).hasSize(1).isSameAs(other);
            assertThat(Allocation.of(() -> {
                        for (int i = 0; i < 10_000; i++) {
                            catalog.instances("s7");
                        }
                    }))
                    .isLessThan(10_000);
        }

        private long costOfAChange() {
            List<ServiceCatalog> oneForEachRun = List.of(new ServiceCatalog(caller), new ServiceCatalog(caller));
            long bytes = 0;
            for (int port = 1; port <= 3; port++) {
                a.setTags(Map.of("service", "billing", "port", "" + port));
                pass();
                Iterator<ServiceCatalog> each = oneForEachRun.iterator();
                bytes = Allocation.of(() -> each.next().current());
            }
            return bytes;
        }
    }

    private void pass() {
        cluster.time.advance(A_MOMENT);
    }

    private static void offer(Serf member, Map<String, String> metadata) {
        Map<String, String> all = new HashMap<>(metadata);
        all.putAll(Map.of("service", "billing", "port", "80"));
        LargeMetadata parts = LargeMetadata.split(all);
        member.attachments().changeTags(parts.tags(), member.self().tags().keySet(), parts.attachment());
    }

    private static InetSocketAddress at(int number) {
        return VirtualNetwork.address("10.0.0." + number, 7946);
    }

    /** Hardly compresses. */
    private static String text(int seed, int length) {
        return new SplittableRandom(seed)
                .ints(length, '!', '~')
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    static Attachment ofInstances(List<Bytes> parts) {
        return Attachment.ofInstancePages(parts.stream()
                .map(part -> Map.entry(Pages.fingerprintOf(part), new Page(part)))
                .toList());
    }
}
