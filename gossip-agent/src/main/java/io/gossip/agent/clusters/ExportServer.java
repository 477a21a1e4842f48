package io.gossip.agent.clusters;

import io.gossip.GossipNode;
import io.gossip.agent.internal.QueuedHandshakes;
import io.gossip.agent.internal.WebServers;
import io.gossip.discovery.Catalog;
import io.gossip.internal.Loopback;
import io.gossip.runtime.ConfigurationException;
import io.gossip.serf.Member;
import io.gossip.serf.MemberStatus;
import io.gossip.serf.internal.Attached;
import io.gossip.spring.boot.internal.Poller;
import io.gossip.spring.boot.internal.export.ExportClient;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.ssl.SslStoreBundle;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.WebServer;
import org.springframework.context.SmartLifecycle;

/**
 * Serves the export while the node runs. It has a web server of its own, so that other clusters reach nothing else.
 *
 * <p>Without a password, an importer needs a client certificate. Any certificate from an authority in the bundle's
 * truststore will do, so that authority should sign nothing else. If the certificate has an extended key usage, that
 * must include {@code clientAuth}. The handshake for {@link ExportServlet#HEALTH} then needs a certificate too, so a
 * load balancer without one has to check the TCP port instead.
 */
final class ExportServer implements SmartLifecycle {

    private static final Logger log = LoggerFactory.getLogger(ExportServer.class);

    private record Running(WebServer web, ExportServlet servlet, Poller updates) {}

    private final GossipNode node;
    private final ExportSettings settings;
    private final boolean hasSeeds;
    private final SslBundles bundles;
    private final Counter refused;
    private final Set<String> warnedOf = ConcurrentHashMap.newKeySet();
    private volatile @Nullable Running running;

    /** What the last export was made of. Both stay the same objects until they change. */
    private @Nullable List<Member> seenMembers;

    private @Nullable Catalog seenCatalog;

    ExportServer(GossipNode node, ExportSettings settings, boolean hasSeeds, SslBundles bundles, MeterRegistry meters) {
        this.node = node;
        this.settings = settings;
        this.hasSeeds = hasSeeds;
        this.bundles = bundles;
        this.refused = Counter.builder("gossip.export.refused")
                .description("Requests for the export with a wrong password, or a certificate that is no longer valid")
                .register(meters);
    }

    @Override
    public void start() {
        TomcatServletWebServerFactory factory = new TomcatServletWebServerFactory(settings.port());
        factory.setProtocol(QueuedHandshakes.class.getName());
        factory.setAddress(settings.address());
        factory.setSsl(ssl());
        factory.setSslBundles(bundles);
        ExportServlet servlet = new ExportServlet(settings.passwords(), refused);
        if (settings.password() == null) {
            servlet.trust(bundles.getBundle(settings.bundle()));
            bundles.addBundleUpdateHandler(settings.bundle(), servlet::trust);
        }
        WebServer web = WebServers.start(factory, "export", servlet);
        log.info("Exporting {} on HTTPS port {}", String.join(", ", settings.services()), web.getPort());
        Export export = new Export(
                settings, hasSeeds, this::isFetching, () -> node.serf().healthScore() > 0, System::nanoTime);
        running = new Running(
                web,
                servlet,
                new Poller("gossip-export", ExportImportConfiguration.PAUSE, () -> update(export, servlet)));
    }

    /** Without a truststore, Tomcat would accept a client certificate from any public authority. */
    private Ssl ssl() {
        String property = ExportSettings.PREFIX + "ssl-bundle";
        SslStoreBundle stores =
                ExportClient.bundle(bundles, property, settings.bundle()).getStores();
        if (stores.getKeyStore() == null) {
            throw new ConfigurationException(
                    property, "'" + settings.bundle() + "'", "a bundle with a certificate and its key");
        }
        if (settings.password() == null && stores.getTrustStore() == null) {
            throw new ConfigurationException(
                    ExportSettings.PREFIX + "password",
                    "missing",
                    "a password, unless the bundle '" + settings.bundle()
                            + "' has a truststore for the importers' certificates");
        }
        Ssl ssl = Ssl.forBundle(settings.bundle());
        ssl.setClientAuth(settings.password() == null ? Ssl.ClientAuth.NEED : Ssl.ClientAuth.NONE);
        return ssl;
    }

    /** A node that has left hears of no more changes. */
    @SuppressWarnings("ReferenceEquality") // see the fields
    private void update(Export export, ExportServlet servlet) {
        List<Member> members = node.serf().members();
        Catalog catalog = node.catalog().current();
        if (members != seenMembers || catalog != seenCatalog) {
            Export.View view = node.serf().self().status() == MemberStatus.ALIVE ? export.of(members, catalog) : null;
            servlet.publish(view);
            if (view != null) {
                view.services().forEach(this::warnOfLoopback);
            }
            seenMembers = members;
            seenCatalog = view != null && view.whole() ? catalog : null; // time alone can make it whole
        }
    }

    /** A gateway may be on loopback, if each caller has a proxy beside it. */
    private void warnOfLoopback(String service, List<Export.Entry> entries) {
        if (!warnedOf.contains(service)
                && !settings.gateways().containsKey(service)
                && entries.stream().map(Export.Entry::host).anyMatch(Loopback::is)) {
            warnedOf.add(service);
            log.warn(
                    "An exported instance of {} has a loopback address, so callers on other machines would call themselves. Set"
                            + " gossip.registration.host on that instance",
                    service);
        }
    }

    private boolean isFetching() {
        var now = node.serf().attachments().current();
        return Stream.concat(now.metadata().all().stream(), now.instances().all().stream())
                .anyMatch(attached -> attached.state() == Attached.State.AWAITED);
    }

    @Override
    public void stop() {
        Running now = running;
        running = null;
        if (now != null) {
            now.updates.stop();
            now.servlet.publish(null); // sends waiting importers to the next agent
            now.web.stop();
            now.web.destroy();
        }
    }

    @Override
    public boolean isRunning() {
        return running != null;
    }
}
