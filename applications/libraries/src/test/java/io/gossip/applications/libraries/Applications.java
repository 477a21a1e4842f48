package io.gossip.applications.libraries;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cloud.function.context.FunctionCatalog;
import org.springframework.cloud.gateway.route.RouteLocator;
import org.springframework.cloud.netflix.eureka.server.EnableEurekaServer;
import org.springframework.cloud.stream.binder.test.InputDestination;
import org.springframework.cloud.stream.binder.test.TestChannelBinderConfiguration;
import org.springframework.cloud.stream.binding.BindingService;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.messaging.support.GenericMessage;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;

/** Typical applications, which know nothing of Gossip. With {@link Inspection#FILE}, each inspects itself and ends. */
final class Applications {

    private Applications() {}

    private static boolean isInspected(ConfigurableApplicationContext context) {
        return context.getEnvironment().containsProperty(Inspection.FILE);
    }

    /** Has one function, which Spring Cloud Stream binds without being told to. */
    @EnableAutoConfiguration
    @EnableAsync
    @EnableCaching
    @EnableScheduling
    @Import(TestChannelBinderConfiguration.class)
    static class MessageConsumer {

        private static final List<String> received = new CopyOnWriteArrayList<>();

        @Bean
        Consumer<String> orders() {
            return received::add;
        }

        public static void main(String[] arguments) throws IOException {
            Inspection found = new Inspection(SpringApplication.run(MessageConsumer.class, arguments));
            found.bean(FunctionCatalog.class).getNames(null).forEach(name -> found.add("function", name));
            for (String binding : found.bean(BindingService.class).getConsumerBindingNames()) {
                found.add("binding", binding);
                found.bean(InputDestination.class).send(new GenericMessage<>("milk"), binding);
            }
            found.add("received", received).finish();
        }
    }

    /** Spring creates it to learn its type. If a search by type does that too early, it gets no injection. */
    static class UntypedFactory implements FactoryBean<Object> {

        @Value("${spring.application.name}")
        private String application;

        @Override
        public Object getObject() {
            return "made for " + application;
        }

        @Override
        public Class<?> getObjectType() {
            return application == null ? null : String.class;
        }
    }

    /** Serves HTTP, and whatever else its libraries add. */
    @EnableAutoConfiguration
    @RestController
    static class Service {

        @Bean
        static UntypedFactory legacyClient() {
            return new UntypedFactory();
        }

        @GetMapping("/who")
        String who(@RequestHeader(name = "X-Role", defaultValue = "none") String role) {
            return "role " + role;
        }

        public static void main(String[] arguments) throws IOException {
            ConfigurableApplicationContext context = SpringApplication.run(Service.class, arguments);
            if (isInspected(context)) {
                Inspection found = new Inspection(context);
                found.add("factory bean", context.getBean("legacyClient"));
                found.add(
                                "message converters",
                                found.bean(RequestMappingHandlerAdapter.class).getMessageConverters().stream()
                                        .map(Object::getClass)
                                        .toList())
                        .finish();
            }
        }
    }

    @EnableAutoConfiguration
    static class WebFluxGateway {

        public static void main(String[] arguments) throws IOException {
            ConfigurableApplicationContext context = SpringApplication.run(WebFluxGateway.class, arguments);
            if (isInspected(context)) {
                Inspection found = new Inspection(context);
                int position = 0;
                for (var route : found.bean(RouteLocator.class).getRoutes().toIterable()) {
                    found.add(
                            "route",
                            List.of(
                                    position++,
                                    route.getId(),
                                    route.getUri(),
                                    route.getPredicate(),
                                    route.getFilters()));
                }
                found.finish();
            }
        }
    }

    @EnableAutoConfiguration
    @EnableEurekaServer
    static class EurekaServer {

        public static void main(String[] arguments) {
            SpringApplication.run(EurekaServer.class, arguments);
        }
    }
}
