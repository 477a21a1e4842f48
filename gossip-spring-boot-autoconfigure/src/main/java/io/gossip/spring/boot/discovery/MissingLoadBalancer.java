package io.gossip.spring.boot.discovery;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.client.loadbalancer.reactive.ReactiveLoadBalancer;
import org.springframework.cloud.gateway.event.RefreshRoutesResultEvent;
import org.springframework.cloud.gateway.route.CachingRouteLocator;
import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.util.ClassUtils;

/**
 * Warns if the application calls services by name, but has no load balancer. Eureka's and Consul's starters bring one,
 * so whoever replaces them loses it, and a gateway then answers 503 without logging anything.
 *
 * <p>Our starter does not bring it, because that would change applications that do without: it adds a cache manager,
 * and takes over their {@code @LoadBalanced} clients.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnMissingClass("org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory")
@ConditionalOnBooleanProperty(name = "spring.cloud.loadbalancer.enabled", matchIfMissing = true)
final class MissingLoadBalancer implements SmartInitializingSingleton {

    private static final Logger log = LoggerFactory.getLogger(MissingLoadBalancer.class);

    private static final String REMEDY =
            "Add the dependency org.springframework.cloud:spring-cloud-starter-loadbalancer."
                    + " Eureka's and Consul's starters include it, Gossip's does not";
    private static final String SCHEME = "lb:";
    private static final String LOCATOR = "spring.cloud.gateway.server.webflux.discovery.locator.enabled";
    private static final String SERVLET_GATEWAY =
            "org.springframework.cloud.gateway.server.mvc.config.GatewayMvcProperties";

    private final ListableBeanFactory beans;
    private final ConfigurableEnvironment environment;
    private final AtomicBoolean warned = new AtomicBoolean();

    MissingLoadBalancer(ListableBeanFactory beans, ConfigurableEnvironment environment) {
        this.beans = beans;
        this.environment = environment;
    }

    @Override
    public void afterSingletonsInstantiated() {
        try {
            List<String> callers = new ArrayList<>(properties());
            callers.addAll(clients());
            warn(callers);
            // The routes of this gateway are functions, which cannot be inspected.
            if (callers.isEmpty() && hasBean(SERVLET_GATEWAY)) {
                log.info("Routes with the filter lb() need a load balancer, and there is none. {}", REMEDY);
            }
        } catch (RuntimeException | LinkageError e) {
            log.debug("Cannot tell whether the application needs a load balancer", e); // no reason to fail the start
        }
    }

    private void warn(List<String> callers) {
        if (!callers.isEmpty() && !hasOwnBalancer() && !warned.getAndSet(true)) {
            log.warn(
                    "There is no load balancer, so calls to the cluster's services by name will fail for {}. {}",
                    String.join(", ", callers),
                    REMEDY);
        }
    }

    private boolean hasOwnBalancer() {
        return hasBean(LoadBalancerClient.class) || hasBean(ReactiveLoadBalancer.Factory.class);
    }

    private boolean hasBean(String type) {
        ClassLoader loader = getClass().getClassLoader();
        return ClassUtils.isPresent(type, loader) && hasBean(ClassUtils.resolveClassName(type, loader));
    }

    private boolean hasBean(Class<?> type) {
        return beans.getBeanNamesForType(type, true, false).length > 0;
    }

    /** Routes of a gateway and base URLs of HTTP service clients. Their values may hold passwords. */
    private Set<String> properties() {
        Set<String> found = new TreeSet<>();
        for (PropertySource<?> source : environment.getPropertySources()) {
            if (source instanceof EnumerablePropertySource<?> listed) {
                Stream.of(listed.getPropertyNames())
                        .filter(name -> listed.getProperty(name) instanceof CharSequence value
                                && value.toString().contains(SCHEME)
                                && isBalanced(name))
                        .forEach(name -> found.add("the property " + name));
            }
        }
        if (Binder.get(environment).bind(LOCATOR, Boolean.class).orElse(false)) {
            found.add("the property " + LOCATOR);
        }
        return found;
    }

    private boolean isBalanced(String property) {
        String value = environment.resolvePlaceholders("${" + property + "}");
        return value.startsWith(SCHEME) && value.contains("://");
    }

    private List<String> clients() {
        boolean feign = ClassUtils.isPresent(
                "org.springframework.cloud.openfeign.FeignClient", getClass().getClassLoader());
        List<String> found = new ArrayList<>();
        for (String name : beans.getBeanNamesForType(Object.class, true, false)) {
            if (beans.findAnnotationOnBean(name, LoadBalanced.class, false) != null) {
                found.add("the @LoadBalanced bean '" + name + "'");
            } else if (feign) {
                new Feign().addIfBalanced(name, found);
            }
        }
        return found;
    }

    /** A class of its own, because Feign is optional. */
    private final class Feign {

        void addIfBalanced(String bean, List<String> found) {
            // A controller may implement the interface of its own clients.
            Class<?> type = beans.getType(bean, false);
            FeignClient client = type != null && type.isInterface()
                    ? beans.findAnnotationOnBean(bean, FeignClient.class, false)
                    : null;
            if (client == null || !environment.resolvePlaceholders(client.url()).isBlank()) {
                return;
            }
            String id =
                    environment.resolvePlaceholders(client.contextId().isEmpty() ? client.name() : client.contextId());
            var url = ConfigurationPropertyName.adapt("spring.cloud.openfeign.client.config." + id + ".url", '.');
            if (!Binder.get(environment).bind(url.toString(), String.class).isBound()) {
                found.add("the Feign client '" + id + "'");
            }
        }
    }

    /** The reactive gateway also has routes in code and in stores. It announces when it has read them. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(RefreshRoutesResultEvent.class)
    static class ReactiveGateway {

        @Bean
        ApplicationListener<RefreshRoutesResultEvent> gossipRoutesWithoutLoadBalancer(MissingLoadBalancer missing) {
            return event -> {
                if (event.isSuccess() && event.getSource() instanceof CachingRouteLocator routes) {
                    var unused = routes.getRoutes()
                            .filter(route -> route.getUri().toString().startsWith(SCHEME))
                            .map(route -> "the route '" + route.getId() + "'")
                            .collectList()
                            .subscribe(missing::warn, failure -> log.debug("Cannot read the routes", failure));
                }
            };
        }
    }
}
