package io.gossip.spring.boot;

import java.util.List;
import javax.lang.model.element.Modifier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.aot.generate.GeneratedMethod;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotContribution;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;

/**
 * The switches that decide which beans exist. Spring's processing ahead of time evaluates their conditions once, in the
 * build. A switch that is turned off later is honoured by the beans themselves. One that is turned on later has no
 * beans, so the generated code warns.
 *
 * <p>If {@code gossip.enabled} is turned off after the build, the application joins no cluster and needs no secret, but
 * its beans and endpoints remain. {@code spring.cloud.service-registry.enabled} and
 * {@code spring.cloud.service-registry.auto-registration.enabled} can also turn the registration off at run time.
 * Spring Cloud's other switches and the properties under {@code management} keep their values from the build.
 */
final class BuildTimeSwitches {

    /** Each property in a {@link ConditionalOnSetting}. */
    static final List<String> ALL = List.of(
            "gossip.enabled",
            "gossip.registration.enabled",
            "gossip.registration.report-errors",
            "gossip.loadbalancer.learn-from-calls",
            "gossip.loadbalancer.retry-refused");

    private BuildTimeSwitches() {}

    /** Called by the generated code, for each switch that was off in the build. */
    static void warnIfOn(Environment environment, String property) {
        if (OnSettingCondition.isOn(environment, property)) {
            LoggerFactory.getLogger(BuildTimeSwitches.class)
                    .warn(
                            "{} is true, but has no effect: it was false when this application was processed ahead of time."
                                    + " Build the application with the property set to true, or set it to false here as well",
                            property);
        }
    }

    /** Listed in {@code aot.factories} and not a bean, because {@code gossip.enabled=false} leaves no beans. */
    static final class Processor implements BeanFactoryInitializationAotProcessor {

        @Override
        public @Nullable BeanFactoryInitializationAotContribution processAheadOfTime(
                ConfigurableListableBeanFactory beans) {
            // The child contexts of the load balancer and of Feign are processed too, and would repeat the warning.
            if (beans.getParentBeanFactory() != null
                    || !(beans.getSingleton(ConfigurableApplicationContext.ENVIRONMENT_BEAN_NAME)
                            instanceof Environment environment)) {
                return null;
            }
            List<String> off = ALL.stream()
                    .filter(property -> !OnSettingCondition.isOn(environment, property))
                    .toList();
            if (off.isEmpty()) {
                return null;
            }
            return (generation, code) -> {
                // The generated class is in this package, so that warnIfOn need not be public.
                GeneratedMethod check = generation
                        .getGeneratedClasses()
                        .addForFeatureComponent(
                                "Check", BuildTimeSwitches.class, type -> type.addModifiers(Modifier.PUBLIC))
                        .getMethods()
                        .add("check", method -> {
                            method.addModifiers(Modifier.PUBLIC, Modifier.STATIC)
                                    .addParameter(Environment.class, "environment");
                            off.forEach(property -> method.addStatement(
                                    "$T.warnIfOn(environment, $S)", BuildTimeSwitches.class, property));
                        });
                code.addInitializer(check.toMethodReference());
            };
        }
    }
}
