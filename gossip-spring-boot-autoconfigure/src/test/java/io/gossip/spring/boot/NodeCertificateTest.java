package io.gossip.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.LIST;
import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.mock;

import io.gossip.Gossip;
import io.gossip.GossipNode;
import io.gossip.runtime.ConfigurationException;
import io.gossip.spring.boot.actuate.GossipHealthIndicator;
import io.gossip.testing.Authority;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.interfaces.RSAPrivateKey;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslBundleRegistrar;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundleRegistry;
import org.springframework.boot.ssl.SslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** Nodes with the certificate of an SSL bundle, on real sockets. */
class NodeCertificateTest {

    private static final Authority AUTHORITY = new Authority("cluster");

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, GossipAutoConfiguration.class))
            .withPropertyValues(
                    "gossip.bind-address=127.0.0.1",
                    "gossip.bind-port=0",
                    "gossip.profile=local",
                    "gossip.leave-timeout=0s",
                    "gossip.ssl.bundle=cluster");

    @TempDir
    private Path directory;

    @Test
    void renewedBundleIsUsedWithoutARestart() throws Exception {
        write(AUTHORITY);
        Authority next = new Authority("next");
        try (GossipNode old = node(AUTHORITY)) {
            bundle("file:" + directory + "/")
                    .withPropertyValues(
                            "gossip.seeds=" + old.advertisedAddress(),
                            "spring.ssl.bundle.watch.file.quiet-period=100ms",
                            "spring.ssl.bundle.pem.cluster.reload-on-update=true")
                    .run(context -> {
                        GossipNode ours = context.getBean(GossipNode.class);
                        await().until(() -> ours.serf().members().size() == 2);
                        assertThat(ours.serf().encrypted()).isTrue();
                        write(next);
                        try (GossipNode renewed = node(next)) {
                            await().atMost(Duration.ofSeconds(30))
                                    .until(() -> renewed.serf()
                                                    .join(List.of(ours.advertisedAddress()
                                                            .toString()))
                                                    .join()
                                                    .contacted()
                                            == 1);
                        }
                    });
        }
    }

    @Test
    void healthSaysWhyARenewedBundleIsNotUsed() throws Exception {
        write(AUTHORITY);
        bundle("file:" + directory + "/").withPropertyValues("gossip.seeds=").run(context -> {
            GossipNode ours = context.getBean(GossipNode.class);
            GossipHealthIndicator indicator = new GossipHealthIndicator(ours);
            assertThat(indicator.health().getDetails()).doesNotContainKey("certificate");

            Files.writeString(
                    directory.resolve("key.pem"), AUTHORITY.issue("other").keyPem());
            context.getBean(SslBundleRegistry.class).updateBundle("cluster", written());

            Health health = indicator.health();
            assertThat(health.getStatus()).isEqualTo(Status.UP);
            assertThat(health.getDetails().get("certificate"))
                    .asInstanceOf(LIST)
                    .singleElement()
                    .asString()
                    .contains("is not used: gossip.ssl.bundle is 'cluster' with a private key for another certificate");
            assertJoins(ours);
        });
    }

    @Test
    void aliasOfTheBundleChoosesTheKey() throws Exception {
        char[] password = "changeit".toCharArray();
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        for (String name : List.of("web", "node")) {
            Authority.Identity one = AUTHORITY.issue(name);
            store.setKeyEntry(name, one.key(), password, new Certificate[] {one.certificate()});
        }
        store.setCertificateEntry("authority", AUTHORITY.certificate());
        Path file = directory.resolve("keys.p12");
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, password);
        }
        runner.withPropertyValues(
                        "gossip.seeds=",
                        "spring.ssl.bundle.jks.cluster.key.alias=node",
                        "spring.ssl.bundle.jks.cluster.keystore.location=file:" + file,
                        "spring.ssl.bundle.jks.cluster.keystore.password=changeit",
                        "spring.ssl.bundle.jks.cluster.truststore.location=file:" + file,
                        "spring.ssl.bundle.jks.cluster.truststore.password=changeit")
                .run(context -> assertThat(
                                context.getBean(GossipNode.class).certificate().orElseThrow())
                        .isEqualTo(store.getCertificate("node")));
        write(AUTHORITY);
        bundle("file:" + directory + "/")
                .withPropertyValues("gossip.seeds=", "spring.ssl.bundle.pem.cluster.key.alias=node")
                .run(context -> assertJoins(context.getBean(GossipNode.class)));
    }

    @Test
    void keyThatCannotBeExtractedWorksWithTlsAndFailsTheStartWithQuic() throws Exception {
        write(AUTHORITY, AUTHORITY.issue("node", "RSA", 2048));
        SslStoreBundle real = written().getStores();
        KeyStore token = mock(KeyStore.class, call -> {
            Object result = call.getMethod().invoke(real.getKeyStore(), call.getArguments());
            return result instanceof RSAPrivateKey key ? withoutEncoding(key) : result;
        });
        ApplicationContextRunner withToken = runner.withPropertyValues("gossip.seeds=")
                .withBean(
                        SslBundleRegistrar.class,
                        () -> bundles -> bundles.registerBundle(
                                "cluster", SslBundle.of(SslStoreBundle.of(token, null, real.getTrustStore()))));
        withToken.run(context -> assertJoins(context.getBean(GossipNode.class)));
        withToken
                .withPropertyValues("gossip.ssl.quic=true")
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessageContaining("can be read from its key store"));
    }

    private static RSAPrivateKey withoutEncoding(RSAPrivateKey key) {
        return mock(
                RSAPrivateKey.class,
                call -> Set.of("getFormat", "getEncoded")
                                .contains(call.getMethod().getName())
                        ? null
                        : call.getMethod().invoke(key, call.getArguments()));
    }

    private static void assertJoins(GossipNode ours) {
        try (GossipNode other = node(AUTHORITY)) {
            // On a busy machine, the first signature with a mocked key can take longer than a join may.
            List<String> seed = List.of(other.advertisedAddress().toString());
            await().atMost(Duration.ofMinutes(2))
                    .untilAsserted(() ->
                            assertThat(ours.serf().join(seed).join().failures()).isEmpty());
            other.shutdown();
        }
    }

    @Test
    void noThreadOfTheNodeCallsTheBundle() throws Exception {
        write(AUTHORITY);
        SslBundle real = written();
        Set<Thread> callers = ConcurrentHashMap.newKeySet();
        SslBundle watched = mock(SslBundle.class, call -> {
            callers.add(Thread.currentThread());
            return call.getMethod().invoke(real, call.getArguments());
        });
        try (GossipNode other = node(AUTHORITY)) {
            runner.withBean(SslBundleRegistrar.class, () -> bundles -> bundles.registerBundle("cluster", watched))
                    .withPropertyValues("gossip.seeds=" + other.advertisedAddress())
                    .run(context -> await().until(() ->
                            context.getBean(GossipNode.class).serf().members().size() == 2));
        }
        assertThat(callers).containsExactly(Thread.currentThread());
    }

    @Test
    void servicesAreLookedUpWithTheBundleBeforeTheContextExists() throws Exception {
        write(AUTHORITY);
        try (GossipNode member = Gossip.builder()
                .name("config-1")
                .bind("127.0.0.1", 0)
                .tag("service", "config")
                .tag("port", "8888")
                .credentials(AUTHORITY.issue("config-1").credentials())
                .start()) {
            bundle("file:" + directory + "/")
                    .withPropertyValues("gossip.seeds=" + member.advertisedAddress())
                    .run(context -> assertThat(EarlyLookup.services(Binder.get(context.getEnvironment()), "config")
                                    .services())
                            .containsExactly("config"));
        }
    }

    @Test
    void quicIsTurnedOnByAPropertyAndNeedsABundle() throws Exception {
        write(AUTHORITY);
        bundle("file:" + directory + "/")
                .withPropertyValues("gossip.seeds=", "gossip.ssl.quic=true")
                .run(context -> assertThat(context.getBean(GossipNode.class)
                                .serf()
                                .self()
                                .versions()
                                .readsQuic())
                        .isTrue());
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(GossipAutoConfiguration.class))
                .withPropertyValues("gossip.seeds=", "gossip.ssl.quic=true")
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessage("gossip.ssl.quic is true, but must be false without gossip.ssl.bundle"));
    }

    @Test
    void unusableBundleFailsTheStart() throws Exception {
        runner.run(context -> assertThat(context)
                .getFailure()
                .rootCause()
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("gossip.ssl.bundle")
                .hasMessageContaining("'cluster'"));
        write(AUTHORITY);
        runner.withPropertyValues("spring.ssl.bundle.pem.cluster.truststore.certificate=file:"
                        + directory.resolve("authority.pem"))
                .run(context ->
                        assertThat(context).getFailure().rootCause().hasMessageContaining("a bundle with a keystore"));
        Files.writeString(directory.resolve("key.pem"), AUTHORITY.issue("other").keyPem());
        bundle("file:" + directory + "/")
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessageContaining("the key of the certificate"));
        Files.writeString(directory.resolve("key.pem"), "nonsense");
        bundle("file:" + directory + "/")
                .run(context -> assertThat(context).getFailure().rootCause().hasMessageContaining("a readable bundle"));
    }

    @Test
    void verifiedNamesDoNotProtectTheLookUpOfTheConfigServerSoTheStartNamesTheSwitch() throws IOException {
        write(AUTHORITY);
        for (boolean discovery : List.of(true, false)) {
            String warnings = LoggedWarnings.of(
                    GossipAutoConfiguration.class,
                    () -> bundle("file:" + directory + "/")
                            .withPropertyValues(
                                    "gossip.seeds=",
                                    "gossip.node-name=node",
                                    "gossip.ssl.names=verified",
                                    "spring.cloud.config.discovery.enabled=" + discovery)
                            .run(context -> assertThat(context).hasNotFailed()));

            assertThat(warnings.contains("spring.cloud.config.discovery.enabled=false"))
                    .isEqualTo(discovery);
        }
    }

    private ApplicationContextRunner bundle(String folder) {
        return runner.withPropertyValues(
                "spring.ssl.bundle.pem.cluster.keystore.certificate=" + folder + "node.pem",
                "spring.ssl.bundle.pem.cluster.keystore.private-key=" + folder + "key.pem",
                "spring.ssl.bundle.pem.cluster.truststore.certificate=" + folder + "authority.pem");
    }

    private SslBundle written() {
        return SslBundle.of(new PemSslStoreBundle(
                PemSslStoreDetails.forCertificate("file:" + directory.resolve("node.pem"))
                        .withPrivateKey("file:" + directory.resolve("key.pem")),
                PemSslStoreDetails.forCertificate("file:" + directory.resolve("authority.pem"))));
    }

    private void write(Authority authority) throws IOException {
        write(authority, authority.issue("node"));
    }

    private void write(Authority authority, Authority.Identity node) throws IOException {
        Files.writeString(directory.resolve("node.pem"), node.certificatePem());
        Files.writeString(directory.resolve("key.pem"), node.keyPem());
        Files.writeString(directory.resolve("authority.pem"), authority.pem());
    }

    private static GossipNode node(Authority authority) {
        return Gossip.builder()
                .bind("127.0.0.1", 0)
                .credentials(authority.issue("other").credentials())
                .start();
    }
}
