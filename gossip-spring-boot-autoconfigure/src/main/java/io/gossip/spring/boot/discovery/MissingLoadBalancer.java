package io.gossip.spring.boot.discovery;

import static io.gossip.spring.boot.internal.BeanTypes.hasBean;

import java.lang.reflect.AnnotatedElement;
import java.net.URI;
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
import org.springframework.boot.context.properties.bind.Bindable;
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
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.util.ClassUtils;
import org.springframework.web.service.annotation.HttpExchange;
import org.springframework.web.service.registry.HttpServiceGroupConfigurer;
import org.springframework.web.service.registry.HttpServiceProxyRegistry;
import org.springframework.web.util.UriBuilderFactory;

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
    private static final String HTTP_SERVICES = "org.springframework.web.service.registry.HttpServiceProxyRegistry";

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
            // What the application sets up in code cannot be inspected.
            List<String> perhaps = new ArrayList<>();
            if (hasBean(beans, HTTP_SERVICES)) {
                new HttpServiceGroups().addWithoutBaseUrl(callers, perhaps);
            }
            if (hasBean(beans, SERVLET_GATEWAY)) {
                perhaps.add("routes with the filter lb()");
            }
            warn(callers);
            if (callers.isEmpty() && !perhaps.isEmpty() && !hasOwnBalancer()) {
                log.info(
                        "There is no load balancer. If {} should call the cluster's services by name, one is needed. {}",
                        String.join(" or ", perhaps),
                        REMEDY);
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
        return hasBean(beans, LoadBalancerClient.class) || hasBean(beans, ReactiveLoadBalancer.Factory.class);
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

    private boolean isSet(String property) {
        return Binder.get(environment)
                .bind(ConfigurationPropertyName.adapt(property, '.'), Bindable.of(String.class))
                .isBound();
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
            if (!isSet("spring.cloud.openfeign.client.config." + id + ".url")) {
                found.add("the Feign client '" + id + "'");
            }
        }
    }

    /** Spring Cloud lets a group without a base URL call the service with the group's name. Spring Web is optional. */
    private final class HttpServiceGroups {

        void addWithoutBaseUrl(List<String> certain, List<String> perhaps) {
            HttpServiceProxyRegistry groups = beans.getBean(HttpServiceProxyRegistry.class);
            boolean configuredInCode = beans.getBeansOfType(HttpServiceGroupConfigurer.class).values().stream()
                    .anyMatch(configurer -> !configurer.getClass().getName().startsWith("org.springframework."));
            for (String group : new TreeSet<>(groups.getGroupNames())) {
                if (!isSet("spring.http.serviceclient." + group + ".base-url")
                        && !groups.getClientTypesInGroup(group).stream().allMatch(this::namesItsHost)) {
                    (configuredInCode ? perhaps : certain).add("the HTTP service group '" + group + "'");
                }
            }
        }

        private boolean namesItsHost(Class<?> client) {
            return hasAbsoluteUrl(client)
                    || Stream.of(client.getMethods())
                            .filter(method -> AnnotatedElementUtils.hasAnnotation(method, HttpExchange.class))
                            .allMatch(method -> hasAbsoluteUrl(method)
                                    || Stream.of(method.getParameterTypes())
                                            .anyMatch(type -> type == URI.class || type == UriBuilderFactory.class));
        }

        private boolean hasAbsoluteUrl(AnnotatedElement element) {
            HttpExchange exchange = AnnotatedElementUtils.findMergedAnnotation(element, HttpExchange.class);
            return exchange != null
                    && environment.resolvePlaceholders(exchange.url()).contains("://");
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
