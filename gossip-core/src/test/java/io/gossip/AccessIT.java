package io.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.serf.MemberStatus;
import io.gossip.wire.Bytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The manual's table of who can do what, cell by cell, with nodes on real sockets. */
@Execution(ExecutionMode.CONCURRENT)
class AccessIT {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    /** Long enough for a few nodes to start and find each other on a busy machine. */
    private static final Duration SHORT_LIFE = Duration.ofSeconds(20);

    private static final Instant BEFORE = Instant.now().minus(Duration.ofDays(2));
    private static final Instant LATER = Instant.now().plus(Duration.ofDays(2));
    private static final Issuer ROOT = Issuer.root("cluster", BEFORE, LATER);
    private static final Bytes OLD_KEY = Bytes.of(new byte[16]);
    private static final Bytes KEY = Bytes.of(new byte[32]);

    enum Secret {
        NONE,
        KEY,
        REMOVED_KEY,
        CERTIFICATE,
        EXPIRED_CERTIFICATE,
        KEY_AND_CERTIFICATE
    }

    enum Ability {
        BE_A_MEMBER,
        OFFER_SERVICES,
        READ_EVENTS,
        SEND_EVENTS,
        LOOK_UP_SERVICES
    }

    enum End {
        CERTIFICATE_EXPIRES,
        INTERMEDIATE_EXPIRES,
        AUTHORITY_EXPIRES,
        AUTHORITY_IS_REMOVED
    }

    private final List<GossipNode> open = new ArrayList<>();
    private final Set<String> heard = ConcurrentHashMap.newKeySet();
    private int attempts;

    @AfterEach
    void closeAll() {
        open.forEach(GossipNode::shutdown);
    }

    @ParameterizedTest(name = "cluster with {0}, visitor with {1}: {2}")
    @CsvSource({
        "KEY, NONE, false",
        "KEY, KEY, true",
        "KEY, REMOVED_KEY, false",
        "KEY, CERTIFICATE, false",
        "KEY, EXPIRED_CERTIFICATE, false",
        "KEY_AND_CERTIFICATE, NONE, false",
        "KEY_AND_CERTIFICATE, KEY, true",
        "KEY_AND_CERTIFICATE, REMOVED_KEY, false",
        "KEY_AND_CERTIFICATE, CERTIFICATE, true",
        "KEY_AND_CERTIFICATE, EXPIRED_CERTIFICATE, false",
        "CERTIFICATE, NONE, false",
        "CERTIFICATE, KEY, false",
        "CERTIFICATE, REMOVED_KEY, false",
        "CERTIFICATE, CERTIFICATE, true",
        "CERTIFICATE, EXPIRED_CERTIFICATE, false"
    })
    @Tag("slow")
    void visitorCanDoEverythingOrNothing(Secret ofCluster, Secret ofVisitor, boolean admitted) {
        boolean keyed = ofCluster != Secret.CERTIFICATE;
        UnaryOperator<GossipBuilder> member = builder -> {
            GossipBuilder withKey = keyed ? with(Secret.REMOVED_KEY, builder) : builder;
            return ofCluster == Secret.KEY ? withKey : with(Secret.CERTIFICATE, withKey);
        };
        GossipNode first = start("first", member);
        GossipNode second = start("second", member, first);
        awaitMembers(2);
        if (keyed) {
            // Over a stream, on which nodes with certificates tell each other their keys.
            assertThat(second.serf().join(List.of(address(first))).join().contacted())
                    .isOne();
            assertThat(first.serf().clusterKeys().rotate(KEY).join().succeeded())
                    .isTrue();
        }

        UnaryOperator<GossipBuilder> secret = builder -> with(ofVisitor, builder);
        GossipNode visitor = start("visitor", secret);
        visitor.serf().join(List.of(address(first), address(second))).join();

        if (admitted) {
            assertCanDoEverything(visitor, secret, first);
        } else {
            assertThat(abilities(visitor, secret, first)).isEmpty();
        }
    }

    @Tag("slow")
    @ParameterizedTest(name = "{0}, QUIC: {1}")
    @CsvSource({
        "CERTIFICATE_EXPIRES, false",
        "CERTIFICATE_EXPIRES, true",
        "INTERMEDIATE_EXPIRES, true",
        "AUTHORITY_EXPIRES, false",
        "AUTHORITY_IS_REMOVED, false",
        "AUTHORITY_IS_REMOVED, true"
    })
    void memberLosesEverythingWithinAMinuteAndReturnsAfterARenewal(End end, boolean quic) {
        Instant until = Instant.now().plus(SHORT_LIFE);
        Issuer other = Issuer.root("cluster", BEFORE, end == End.AUTHORITY_EXPIRES ? until : LATER);
        Issuer ending = other.authority("team", BEFORE, end == End.INTERMEDIATE_EXPIRES ? until : LATER)
                .node("visitor", BEFORE, end == End.CERTIFICATE_EXPIRES ? until : LATER);
        Issuer lasting = ROOT.node("member", BEFORE, LATER);
        AtomicReference<Credentials> ofMembers =
                new AtomicReference<>(lasting.credentials(ROOT.certificate(), other.certificate()));
        AtomicReference<Credentials> ofVisitor =
                new AtomicReference<>(ending.credentials(ROOT.certificate(), other.certificate()));
        UnaryOperator<GossipBuilder> member =
                builder -> builder.credentials(ofMembers::get).quic(quic);
        UnaryOperator<GossipBuilder> secret =
                builder -> builder.credentials(ofVisitor::get).quic(quic);
        GossipNode first = start("first", member);
        GossipNode second = start("second", member, first);
        GossipNode visitor = start("visitor", secret, first);
        awaitMembers(3);
        Set<String> suspected = ConcurrentHashMap.newKeySet();
        List.of(first, second).forEach(node -> node.serf().onSuspicion(suspect -> suspected.add(suspect.name())));

        if (end == End.AUTHORITY_IS_REMOVED) {
            until = Instant.now();
            ofMembers.set(lasting.credentials());
        }
        await().atMost(Duration.between(Instant.now(), until.plus(MINUTE)))
                .until(() -> !isMember("visitor", first) && !isMember("visitor", second));
        await().atMost(Duration.between(Instant.now(), until.plus(MINUTE)))
                .until(() -> abilities(visitor, secret, first).isEmpty());
        assertThat(suspected).doesNotContain("first", "second");

        ofVisitor.set(ROOT.node("visitor", BEFORE, LATER).credentials());
        assertCanDoEverything(visitor, secret, first);
    }

    @Tag("slow")
    @Test
    void replacingTheAuthorityLocksOutAStolenCertificateWithoutARestart() {
        Issuer next = Issuer.root("next", BEFORE, LATER);
        Issuer stolen = ROOT.node("member", BEFORE, LATER);
        Issuer renewed = next.node("member", BEFORE, LATER);
        AtomicReference<Credentials> ofMembers = new AtomicReference<>(stolen.credentials());
        Credentials ofThief = stolen.credentials(ROOT.certificate(), next.certificate());
        UnaryOperator<GossipBuilder> thief = builder -> builder.credentials(ofThief);
        GossipNode first = start("first", builder -> builder.credentials(ofMembers::get));
        GossipNode second = start("second", builder -> builder.credentials(ofMembers::get), first);
        GossipNode visitor = start("visitor", thief, first);
        awaitMembers(3);

        for (Issuer own : List.of(stolen, renewed)) {
            ofMembers.set(own.credentials(ROOT.certificate(), next.certificate()));
            assertCanDoEverything(visitor, thief, first);
        }
        ofMembers.set(renewed.credentials());

        await().atMost(MINUTE.multipliedBy(2))
                .until(() -> abilities(visitor, thief, first).isEmpty());
        assertThat(isMember("second", first) && isMember("first", second)).isTrue();
    }

    @Tag("slow")
    @Test
    void resumedSessionGetsNoKeysOnceTheChainHasExpired() throws Exception {
        GossipNode member = start("first", builder -> with(Secret.CERTIFICATE, builder));
        Instant until = Instant.now().plus(SHORT_LIFE);
        SSLContext client = client(ROOT.authority("team", BEFORE, until).node("visitor", BEFORE, LATER));
        assertThat(keysToldTo(client, member)).isOne();
        await().atMost(MINUTE).until(() -> Instant.now().isAfter(until));
        assertThat(keysToldTo(client, member)).isZero();
    }

    private static SSLContext client(Issuer certificate) throws Exception {
        var managers = certificate.credentials().material.managers();
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(new KeyManager[] {managers.own()}, new TrustManager[] {managers.trusted()}, null);
        return context;
    }

    /** A client that names its peer resumes its last session. */
    private static int keysToldTo(SSLContext client, GossipNode node) {
        try (SSLSocket socket = (SSLSocket) client.getSocketFactory()
                .createSocket(
                        InetAddress.getLoopbackAddress(), node.localAddress().getPort())) {
            socket.setSoTimeout(10_000);
            socket.getOutputStream().write(0);
            return Math.max(0, socket.getInputStream().read());
        } catch (IOException rejected) {
            return 0;
        }
    }

    private void assertCanDoEverything(GossipNode visitor, UnaryOperator<GossipBuilder> secret, GossipNode member) {
        await().atMost(MINUTE.multipliedBy(2))
                .untilAsserted(
                        () -> assertThat(abilities(visitor, secret, member)).containsExactly(Ability.values()));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // an event of a node without members may fail
    private Set<Ability> abilities(GossipNode visitor, UnaryOperator<GossipBuilder> secret, GossipNode member) {
        String event = "event" + attempts++;
        visitor.serf().sendEvent(event + " of visitor", Bytes.EMPTY);
        member.serf().sendEvent(event + " of member", Bytes.EMPTY);
        Set<Ability> can = EnumSet.noneOf(Ability.class);
        if (looksUp(secret, member)) {
            can.add(Ability.LOOK_UP_SERVICES);
        }
        await().pollDelay(Duration.ofMillis(500)).until(() -> heard.contains("second: " + event + " of member"));
        if (isMember("visitor", member)) {
            can.add(Ability.BE_A_MEMBER);
        }
        if (!member.catalog().instances("visitor").isEmpty()) {
            can.add(Ability.OFFER_SERVICES);
        }
        if (heard.contains("visitor: " + event + " of member")) {
            can.add(Ability.READ_EVENTS);
        }
        if (heard.contains("first: " + event + " of visitor") || heard.contains("second: " + event + " of visitor")) {
            can.add(Ability.SEND_EVENTS);
        }
        return can;
    }

    private static boolean looksUp(UnaryOperator<GossipBuilder> secret, GossipNode seed) {
        try {
            return !secret.apply(Gossip.builder().seeds(address(seed)))
                    .lookup("first")
                    .instances("first")
                    .isEmpty();
        } catch (UncheckedIOException rejected) {
            return false;
        }
    }

    private static GossipBuilder with(Secret secret, GossipBuilder builder) {
        return switch (secret) {
            case NONE -> builder;
            case KEY -> builder.encryptionKey(KEY.toArray());
            case REMOVED_KEY -> builder.encryptionKey(OLD_KEY.toArray());
            case CERTIFICATE ->
                builder.credentials(ROOT.node("node", BEFORE, LATER).credentials());
            case EXPIRED_CERTIFICATE ->
                builder.credentials(ROOT.node("node", BEFORE, BEFORE.plus(Duration.ofDays(1)))
                        .credentials());
            case KEY_AND_CERTIFICATE -> with(Secret.CERTIFICATE, with(Secret.KEY, builder));
        };
    }

    private GossipNode start(String name, UnaryOperator<GossipBuilder> secret, GossipNode... seeds) {
        GossipNode node = secret.apply(Gossip.builder())
                .name(name)
                .bind("127.0.0.1", 0)
                .profile(Profile.LAN)
                .tag("service", name)
                .tag("port", "8080")
                .seeds(List.of(seeds).stream().map(AccessIT::address).toList())
                .start();
        open.add(node);
        node.serf().onEvent(event -> heard.add(name + ": " + event.name()));
        return node;
    }

    private void awaitMembers(int count) {
        await().atMost(MINUTE)
                .until(() ->
                        open.stream().allMatch(node -> node.serf().members().size() == count));
    }

    private static boolean isMember(String name, GossipNode node) {
        return node.serf()
                .member(name)
                .filter(member -> member.status() == MemberStatus.ALIVE)
                .isPresent();
    }

    private static String address(GossipNode node) {
        return "127.0.0.1:" + node.localAddress().getPort();
    }
}
