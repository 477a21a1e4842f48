package io.gossip.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.mock;

import io.gossip.Gossip;
import io.gossip.GossipNode;
import io.gossip.runtime.ConfigurationException;
import io.gossip.testing.Authority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
import org.springframework.boot.ssl.SslBundle;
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
    void noThreadOfTheNodeCallsTheBundle() throws Exception {
        write(AUTHORITY);
        SslBundle real = SslBundle.of(new PemSslStoreBundle(
                PemSslStoreDetails.forCertificate("file:" + directory.resolve("node.pem"))
                        .withPrivateKey("file:" + directory.resolve("key.pem")),
                PemSslStoreDetails.forCertificate("file:" + directory.resolve("authority.pem"))));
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
                        .hasMessage("gossip.ssl.quic is true, but must be false, unless gossip.ssl.bundle is set"));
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

    private ApplicationContextRunner bundle(String folder) {
        return runner.withPropertyValues(
                "spring.ssl.bundle.pem.cluster.keystore.certificate=" + folder + "node.pem",
                "spring.ssl.bundle.pem.cluster.keystore.private-key=" + folder + "key.pem",
                "spring.ssl.bundle.pem.cluster.truststore.certificate=" + folder + "authority.pem");
    }

    private void write(Authority authority) throws IOException {
        Authority.Identity node = authority.issue("node");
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
