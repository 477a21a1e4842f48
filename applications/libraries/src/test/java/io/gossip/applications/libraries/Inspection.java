package io.gossip.applications.libraries;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.convert.ConversionService;
import org.springframework.util.ClassUtils;

/** Writes down what libraries can find in a running application. Each line is a subject, a tab and a detail. */
final class Inspection {

    static final String FILE = "inspection.file";

    /** Hash codes, and the names of lambdas. */
    private static final Pattern DIFFERS_IN_EACH_RUN =
            Pattern.compile("@\\p{XDigit}+|-?\\d{5,}\\.|\\$\\$Lambda[$/\\w]*");

    private final ConfigurableApplicationContext context;
    private final Set<String> lines = new TreeSet<>();

    Inspection(ConfigurableApplicationContext context) {
        this.context = context;
        beansByType();
        context.getBeansOfType(ConversionService.class).forEach((name, service) -> converters(name, service));
        converters("the environment", context.getEnvironment().getConversionService());
        context.getEnvironment().getPropertySources().forEach(source -> add("property source", source.getName()));
    }

    /** Notes the class of each bean. For every type that any bean has, notes which beans are found, and which is injected. */
    private void beansByType() {
        Set<Class<?>> types = new HashSet<>();
        Map<String, Object> beans = context.getBeansOfType(Object.class, false, true);
        beans.forEach((name, bean) -> {
            Class<?> own = ClassUtils.getUserClass(bean);
            addWithSupertypes(own, types);
            if (!own.isSynthetic() && !Proxy.isProxyClass(own)) {
                add("class of " + name, own.getSimpleName());
            }
        });
        for (Class<?> type : types) {
            for (String name : context.getBeanNamesForType(type)) {
                String bean = BeanFactoryUtils.transformedBeanName(name);
                add((isFallback(bean) ? "fallback " : "") + type.getName(), bean);
            }
            add("injected " + type.getName(), injected(type));
        }
    }

    private boolean isFallback(String bean) {
        return context.containsBeanDefinition(bean)
                && context.getBeanFactory().getBeanDefinition(bean).isFallback();
    }

    private String injected(Class<?> type) {
        try {
            return context.getBeanFactory().resolveNamedBean(type).getBeanName();
        } catch (NoSuchBeanDefinitionException noneOrSeveral) {
            return "no single bean";
        }
    }

    private static void addWithSupertypes(Class<?> type, Set<Class<?>> types) {
        if (type == null || type == Object.class) {
            return;
        }
        if (!type.getName().startsWith("io.gossip.") && !type.isSynthetic() && !Proxy.isProxyClass(type)) {
            types.add(type);
        }
        addWithSupertypes(type.getSuperclass(), types);
        for (Class<?> implemented : type.getInterfaces()) {
            addWithSupertypes(implemented, types);
        }
    }

    private void converters(String owner, ConversionService service) {
        service.toString()
                .lines()
                .filter(line -> line.contains(" -> "))
                .forEach(line -> add("converter", owner + ": " + line.strip().replaceFirst(" : .*", "")));
    }

    <T> T bean(Class<T> type) {
        return context.getBean(type);
    }

    Inspection add(String subject, Object detail) {
        lines.add(DIFFERS_IN_EACH_RUN.matcher(subject + "\t" + detail).replaceAll(""));
        return this;
    }

    /** Writes the file that the property {@link #FILE} names, and ends the JVM. */
    void finish() throws IOException {
        Files.write(Path.of(context.getEnvironment().getRequiredProperty(FILE)), lines);
        Runtime.getRuntime().halt(0);
    }
}
