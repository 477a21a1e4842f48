package io.gossip.spring.boot.grpc;

import io.gossip.spring.boot.GossipProperties;
import io.gossip.spring.boot.internal.ReportsChangedEvent;
import io.gossip.spring.boot.loadbalancer.internal.BalancedService;
import io.gossip.spring.boot.loadbalancer.internal.Failover;
import io.gossip.spring.boot.loadbalancer.internal.Zones;
import io.grpc.LoadBalancerProvider;
import io.grpc.LoadBalancerRegistry;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import io.grpc.NameResolverRegistry;
import java.net.URI;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.event.SmartApplicationListener;
import org.springframework.util.function.SingletonSupplier;

/**
 * Resolves targets such as {@code gossip:///billing}, as long as its application context is open.
 *
 * <p>gRPC has one registry of providers for the whole JVM. This provider is registered before any other bean is
 * created, because other beans may build channels. If several contexts have a provider, gRPC asks the oldest one, which
 * delegates to the provider of the channel's context ({@link #OWNER}).
 */
final class GossipNameResolverProvider extends NameResolverProvider
        implements BeanFactoryPostProcessor, SmartApplicationListener, DisposableBean {

    /** The provider of the channel's context, set on channels that Spring gRPC creates. */
    static final NameResolver.Args.Key<GossipNameResolverProvider> OWNER =
            NameResolver.Args.Key.create(GossipNameResolverProvider.class.getName());

    private static final String SCHEME = "gossip";

    /** Lower than the priority of DNS, which therefore remains the default for targets without a scheme. */
    private static final int PRIORITY = 4;

    private final Supplier<DiscoveryClient> client;
    private final Supplier<GossipProperties.Loadbalancer> settings;
    private final Function<String, Zones> zones;
    private final Function<String, @Nullable Failover> fallbacks;
    private final Supplier<ChannelReach> reach;
    private final LoadBalancerProvider policy = new RoutingPolicy.Provider();
    private final LongSupplier nanoTime;
    private final Consumer<String> probe;
    private final Set<GossipNameResolver> resolvers = ConcurrentHashMap.newKeySet();

    /**
     * Creates a provider.
     *
     * @param client supplies the discovery client when the first channel is built
     * @param settings what to avoid; evaluated for each channel
     * @param zones finds the zones of a service by its name in the log
     * @param fallbacks finds the fallback of a service by the same name
     * @param reach creates the connection tests of a channel
     * @param probe probes the member with the given name, because it may be the one that has refused a connection
     * @param nanoTime the clock
     */
    GossipNameResolverProvider(
            Supplier<DiscoveryClient> client,
            Supplier<GossipProperties.Loadbalancer> settings,
            Function<String, Zones> zones,
            Function<String, @Nullable Failover> fallbacks,
            Supplier<ChannelReach> reach,
            Consumer<String> probe,
            LongSupplier nanoTime) {
        this.client = SingletonSupplier.of(client);
        this.settings = settings;
        this.zones = zones;
        this.fallbacks = fallbacks;
        this.reach = reach;
        this.nanoTime = nanoTime;
        this.probe = probe;
    }

    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beanFactory) {
        NameResolverRegistry.getDefaultRegistry().register(this);
        LoadBalancerRegistry.getDefaultRegistry().register(policy);
    }

    @Override
    public void destroy() {
        NameResolverRegistry.getDefaultRegistry().deregister(this);
        LoadBalancerRegistry.getDefaultRegistry().deregister(policy);
    }

    @Override
    public @Nullable NameResolver newNameResolver(URI target, NameResolver.Args args) {
        if (!SCHEME.equalsIgnoreCase(target.getScheme())) {
            return null;
        }
        GossipNameResolverProvider owner = args.getArg(OWNER);
        return (owner != null ? owner : this).resolver(target, args);
    }

    private NameResolver resolver(URI target, NameResolver.Args args) {
        String service = service(target.getSchemeSpecificPart());
        GossipNameResolver resolver = new GossipNameResolver(
                service(target.getRawSchemeSpecificPart()),
                service,
                client.get(),
                instancesOf(service),
                reach.get(),
                fallbacks.apply(service + BalancedService.GRPC),
                probe,
                args,
                resolvers::remove);
        resolvers.add(resolver);
        return resolver;
    }

    private ChannelInstances instancesOf(String service) {
        return new ChannelInstances(service, settings.get(), zones.apply(service + BalancedService.GRPC), nanoTime);
    }

    /** Whether a channel with this target needs the {@link RoutingPolicy} to follow the settings. */
    boolean isRouted(String target) {
        String prefix = SCHEME + ":";
        return target.regionMatches(true, 0, prefix, 0, prefix.length())
                && instancesOf(service(target.substring(prefix.length()))).isRouted();
    }

    /** The name in {@code ///billing}, {@code //billing} or {@code billing}. */
    private static String service(String path) {
        String service = path.replaceAll("^/+|/+$", "");
        if (service.isEmpty()) {
            throw new IllegalArgumentException("The target " + SCHEME + ":" + path
                    + " contains no service name; use for example " + SCHEME + ":///billing");
        }
        return service;
    }

    /** Every registry publishes a heartbeat when it has changes; the gossip cluster does so whenever a service changes. */
    @Override
    public boolean supportsEventType(Class<? extends ApplicationEvent> type) {
        return HeartbeatEvent.class.isAssignableFrom(type) || type == ReportsChangedEvent.class;
    }

    @Override
    public void onApplicationEvent(ApplicationEvent event) {
        resolvers.forEach(GossipNameResolver::servicesChanged);
    }

    /** Before slow listeners. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    protected boolean isAvailable() {
        return true;
    }

    @Override
    protected int priority() {
        return PRIORITY;
    }

    @Override
    public String getDefaultScheme() {
        return SCHEME;
    }
}
