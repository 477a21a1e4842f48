package io.gossip.spring.boot.loadbalancer.internal.migration;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.client.loadbalancer.reactive.ReactiveLoadBalancer;
import org.springframework.cloud.loadbalancer.core.DelegatingServiceInstanceListSupplier;
import org.springframework.util.ClassUtils;

/**
 * Finds out whether the code that balances the calls to one service may need the objects of another registry.
 *
 * <p>Any load balancer of the application may. A supplier or another bean counts only if its class names a registry's
 * class of instance, because the starter's load balancer would lose what the cluster knows about each instance. That
 * search misses casts in other classes, and finds nothing in a native image, which has no class files.
 */
public final class OwnBalancers implements BeanPostProcessor {

    private static final Pattern REGISTRY_CLASS =
            Pattern.compile("/((?:Nacos|Eureka|Consul|Zookeeper)ServiceInstance|NacosBalancer)");

    private volatile boolean found;

    boolean mayNeedOriginals() {
        return found;
    }

    /** Before the initialization, during which a supplier with health checks already reads the instances. */
    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (bean instanceof ReactiveLoadBalancer<?> && !isLibrary(bean.getClass())) {
            found = true;
        }
        inspect(bean);
        return bean;
    }

    private void inspect(Object bean) {
        for (Class<?> type = ClassUtils.getUserClass(bean);
                type != null && !isLibrary(type);
                type = type.getSuperclass()) {
            Matcher used = REGISTRY_CLASS.matcher(classFile(type));
            if (used.find()) {
                found = true;
                LoggerFactory.getLogger(OwnBalancers.class)
                        .warn(
                                "{} uses {}, which does not work for instances that only Gossip lists. Replace that code"
                                        + " before any service leaves the old registry",
                                type.getName(),
                                used.group(1));
            }
        }
        if (bean instanceof DelegatingServiceInstanceListSupplier link) {
            inspect(link.getDelegate());
        }
    }

    private static boolean isLibrary(Class<?> type) {
        return type.getName().startsWith("org.springframework.")
                || type.getName().startsWith("java.");
    }

    private static String classFile(Class<?> type) {
        try (InputStream file = type.getResourceAsStream(ClassUtils.getClassFileName(type))) {
            return file == null ? "" : new String(file.readAllBytes(), StandardCharsets.ISO_8859_1);
        } catch (IOException unreadable) {
            return "";
        }
    }
}
