package io.gossip.spring.boot;

import io.gossip.runtime.ConfigurationException;
import io.gossip.runtime.DaemonThreadFactory;
import io.gossip.spring.boot.internal.export.ExportClient;
import io.gossip.spring.boot.internal.export.Exporters;
import io.gossip.spring.boot.internal.export.RemoteExport;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/** Checks the properties {@code gossip.remote.*}, and connects to the cluster that they name. */
final class RemoteCluster {

    static final String BUNDLE = "gossip.remote.ssl-bundle";

    private RemoteCluster() {}

    /**
     * Prepares the requests, and sends none.
     *
     * @param bundles gives the client the SSL bundle of that name
     * @throws ConfigurationException if a property is invalid; it quotes neither URL nor password
     */
    static RemoteExport connect(GossipProperties.Remote settings, BiConsumer<String, ExportClient> bundles) {
        List<URI> urls = new ArrayList<>();
        for (String text : settings.urls()) {
            URI url = Exporters.exportAt(text);
            if (url == null) {
                throw new ConfigurationException(
                        "gossip.remote.urls[" + urls.size() + "]",
                        settings.urls().stream().anyMatch(any -> any.matches(".*[@?#].*"))
                                ? "a URL with a user, a query or a fragment"
                                : "'" + text + "'",
                        Exporters.ALLOWED_URLS);
            }
            urls.add(url);
        }
        String password = settings.password();
        if (password != null) {
            ExportClient.checkPassword("gossip.remote.password", password);
        }
        ExportClient client = new ExportClient(password);
        if (settings.sslBundle() != null) {
            bundles.accept(settings.sslBundle(), client);
        }
        DaemonThreadFactory threads = new DaemonThreadFactory("gossip-remote-request");
        return new RemoteExport(
                urls, client, request -> threads.newThread(request).start(), System::nanoTime);
    }
}
