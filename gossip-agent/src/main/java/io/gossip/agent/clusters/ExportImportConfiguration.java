package io.gossip.agent.clusters;

import io.gossip.GossipNode;
import io.gossip.agent.internal.Offers;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/** Creates the exporter and the importer, if the properties ask for them. */
@Configuration(proxyBeanMethods = false)
public final class ExportImportConfiguration {

    /**
     * Between two looks for a change. It is short enough not to be noticed beside a link between regions, and a burst of changes
     * still causes few answers.
     */
    static final Duration PAUSE = Duration.ofMillis(50);

    /** Whether the agent exports or imports. Fails if one of those properties is invalid. */
    public static boolean areConfigured(Environment environment) {
        boolean imports = hasImports(environment);
        return ExportSettings.of(Binder.get(environment)) != null || imports;
    }

    public static boolean hasImports(Environment environment) {
        return !ImportSettings.of(environment).isEmpty();
    }

    @Bean
    @Nullable
    ExportServer exportServer(GossipNode node, SslBundles bundles, MeterRegistry meters, Environment environment) {
        Binder binder = Binder.get(environment);
        ExportSettings settings = ExportSettings.of(binder);
        boolean hasSeeds = !TextProperties.list(binder, "gossip.seeds").isEmpty();
        return settings == null ? null : new ExportServer(node, settings, hasSeeds, bundles, meters);
    }

    @Bean
    @Nullable
    Importer importer(
            GossipNode node, Offers offers, SslBundles bundles, MeterRegistry meters, Environment environment) {
        Binder binder = Binder.get(environment);
        List<ImportSettings> imports = ImportSettings.of(environment);
        return imports.isEmpty()
                ? null
                : new Importer(node, offers, imports, ImportQuota.forEach(imports.size(), binder), bundles, meters);
    }
}
