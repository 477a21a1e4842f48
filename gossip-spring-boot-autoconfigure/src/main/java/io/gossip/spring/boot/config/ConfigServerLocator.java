package io.gossip.spring.boot.config;

import io.gossip.discovery.Catalog;
import io.gossip.discovery.ServiceCatalog;
import io.gossip.spring.boot.EarlyLookup;
import io.gossip.spring.boot.GossipProperties;
import io.gossip.spring.boot.discovery.CatalogView;
import io.gossip.spring.boot.discovery.GossipServiceInstance;
import io.gossip.spring.boot.internal.source.EmergencyFile;
import io.gossip.spring.boot.internal.source.EmergencyFileContent;
import io.gossip.spring.boot.internal.source.InstanceSource;
import io.gossip.spring.boot.internal.source.InstanceSource.Kind;
import io.gossip.spring.boot.internal.source.InstanceSources;
import io.gossip.spring.boot.internal.source.ServiceLists;
import java.io.UncheckedIOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.bootstrap.BootstrapContext;
import org.springframework.boot.bootstrap.BootstrapRegistry.InstanceSupplier;
import org.springframework.boot.bootstrap.ConfigurableBootstrapContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.config.client.ConfigClientProperties;
import org.springframework.cloud.config.client.ConfigServerInstanceProvider;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Locates the config server in the cluster: through the seeds before the application has started, afterwards through
 * its own node. If the cluster has no config server, another registry is asked, if there is one.
 *
 * <p>Before the start, the {@link InstanceSources} have the seeds in the catalog's place. If the emergency file stops the
 * node, it is the only source.
 *
 * <p>A test that joins no cluster does not ask the seeds either; see {@link TestConfigServer}.
 *
 * <p>The config client asks again whenever the cluster changes, and logs a stack trace if it gets no instance. So the
 * last known instances are returned while the server is temporarily gone.
 */
final class ConfigServerLocator
        implements ConfigServerInstanceProvider.Function, InstanceSupplier<ConfigServerInstanceProvider.Function> {

    private static final Class<ConfigServerInstanceProvider.Function> TYPE =
            ConfigServerInstanceProvider.Function.class;

    private final @Nullable InstanceSupplier<ConfigServerInstanceProvider.Function> otherRegistry;
    private final Supplier<Binder> properties;
    private final @Nullable TestConfigServer test;
    private ConfigServerInstanceProvider.Function other = serviceId -> List.of();
    private volatile @Nullable ApplicationContext application;
    private volatile List<ServiceInstance> known = List.of();

    /**
     * @param otherRegistry the function that another library has registered, or null
     * @param properties reads the properties if the config client passes no binder
     * @param test null unless this is a test that joins no cluster
     */
    ConfigServerLocator(
            @Nullable InstanceSupplier<ConfigServerInstanceProvider.Function> otherRegistry,
            Supplier<Binder> properties,
            @Nullable TestConfigServer test) {
        this.otherRegistry = otherRegistry;
        this.properties = properties;
        this.test = test;
    }

    /**
     * Replaces the registered function, unless it is a {@code ConfigServerLocator} already: a refresh calls this again.
     */
    static void register(ConfigurableBootstrapContext bootstrap, ConfigurableEnvironment environment) {
        var registered = bootstrap.isRegistered(TYPE) ? bootstrap.getRegisteredInstanceSupplier(TYPE) : null;
        if (!(registered instanceof ConfigServerLocator)) {
            TestConfigServer test = TestConfigServer.of(
                    environment, () -> Objects.requireNonNull(bootstrap.get(ConfigClientProperties.class)));
            if (test != null) {
                test.makeImportOptional(bootstrap);
            }
            ConfigServerLocator locator = new ConfigServerLocator(registered, () -> Binder.get(environment), test);
            bootstrap.register(TYPE, locator);
            bootstrap.addCloseListener(started -> locator.application = started.getApplicationContext());
        }
    }

    @Override
    public ConfigServerInstanceProvider.Function get(BootstrapContext context) {
        var registered = otherRegistry == null ? null : otherRegistry.get(context);
        if (registered != null) {
            other = registered;
        }
        return this;
    }

    @Override
    public List<ServiceInstance> apply(String serviceId) {
        return locate(
                serviceId,
                properties.get(),
                LogFactory.getLog(ConfigServerLocator.class),
                () -> other.apply(serviceId));
    }

    @Override
    public List<ServiceInstance> apply(String serviceId, Binder binder, BindHandler handler, Log log) {
        return locate(
                serviceId,
                new DecryptingBinder(binder, handler),
                log,
                () -> other.apply(serviceId, binder, handler, log));
    }

    private List<ServiceInstance> locate(
            String serviceId, Binder binder, Log log, Supplier<List<ServiceInstance>> elsewhere) {
        ApplicationContext started = application;
        if (started == null && !known.isEmpty()) {
            return known;
        }
        if (started == null && test != null) {
            List<ServiceInstance> registered = elsewhere.get();
            known = registered.isEmpty() ? test.instances(serviceId, log) : registered;
            return known;
        }
        Servers cluster = started == null ? beforeTheStart(serviceId, binder) : ownNode(started, serviceId);
        List<ServiceInstance> found = cluster.instances.isEmpty() ? elsewhere.get() : cluster.instances;
        if (!found.isEmpty()) {
            known = found;
        } else if (known.isEmpty()) {
            throw new IllegalStateException("Found no config server '" + serviceId + "': " + cluster.whyNone);
        }
        return known;
    }

    private static Servers beforeTheStart(String serviceId, Binder binder) {
        GossipProperties settings = GossipProperties.of(binder);
        EmergencyFileContent emergency = EmergencyFile.peek(settings.enabled() ? settings.emergencyFile() : null);
        AtomicReference<String> whyNone =
                new AtomicReference<>("the emergency file stops the node, and does not list it");
        Map<Kind, InstanceSource> sources = new EnumMap<>(Kind.class);
        sources.put(Kind.EMERGENCY_FILE, () -> ServiceLists.of(emergency.services()));
        if (!emergency.stopsNode()) {
            sources.put(Kind.CATALOG, orNone(whyNone, () -> {
                Catalog catalog = EarlyLookup.services(binder, serviceId);
                whyNone.set("the cluster offers " + catalog.services());
                return ServiceLists.of(catalog);
            }));
            if (EarlyLookup.asksRemoteCluster(settings)) {
                sources.put(Kind.REMOTE_CLUSTER, orNone(whyNone, () -> {
                    whyNone.set("the agents in gossip.remote.urls do not export it");
                    return ServiceLists.of(EarlyLookup.remote(binder));
                }));
            }
        }
        List<ServiceInstance> found = new InstanceSources(sources)
                .find(
                        serviceId,
                        (source, lists, service) -> lists.find(service).stream()
                                .<ServiceInstance>map(GossipServiceInstance::new)
                                .toList());
        return new Servers(found, String.valueOf(whyNone.get()));
    }

    /** A source that sends its request when it is read, and lists nothing if that fails. */
    private static InstanceSource orNone(AtomicReference<String> whyNone, InstanceSource request) {
        return () -> {
            try {
                return request.current();
            } catch (UncheckedIOException e) {
                whyNone.set(String.valueOf(e.getMessage()));
                return ServiceLists.NONE;
            }
        };
    }

    private static Servers ownNode(ApplicationContext started, String serviceId) {
        CatalogView view = started.getBeanProvider(CatalogView.class)
                .getIfAvailable(() -> new CatalogView(started.getBeanProvider(ServiceCatalog.class)
                        .getIfAvailable(() -> new ServiceCatalog(List::of))));
        List<ServiceInstance> instances = view.instances(serviceId);
        return new Servers(instances, instances.isEmpty() ? "the cluster offers " + view.services() : "");
    }

    /** The instances of a service, or why there are none. */
    private record Servers(List<ServiceInstance> instances, String whyNone) {}
}
