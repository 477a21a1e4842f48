package io.gossip.spring.boot.grpc;

import io.gossip.spring.boot.internal.ReportsChangedEvent;
import io.gossip.spring.boot.loadbalancer.internal.BalancedService;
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
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.event.SmartApplicationListener;
import org.springframework.util.StringUtils;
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
    private final Function<String, BalancedService> services;
    private final LoadBalancerProvider policy = new RoutingPolicy.Provider();
    private final Consumer<String> probe;
    private final Set<GossipNameResolver> resolvers = ConcurrentHashMap.newKeySet();

    /**
     * Creates a provider.
     *
     * @param client supplies the discovery client when the first channel is built
     * @param services finds what is known of a service by its name
     * @param probe probes the member with the given name, because it may be the one that has refused a connection
     */
    GossipNameResolverProvider(
            Supplier<DiscoveryClient> client, Function<String, BalancedService> services, Consumer<String> probe) {
        this.client = SingletonSupplier.of(client);
        this.services = services;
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
        GossipNameResolver resolver = new GossipNameResolver(
                service(target.getRawSchemeSpecificPart()),
                services.apply(service(target.getSchemeSpecificPart())),
                client.get(),
                probe,
                args,
                resolvers::remove);
        resolvers.add(resolver);
        return resolver;
    }

    static boolean resolves(String target) {
        return StringUtils.startsWithIgnoreCase(target, SCHEME + ":");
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
