package io.gossip.spring.boot.bus;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.boot.GossipAutoConfiguration;
import io.gossip.spring.boot.event.GossipUserEvent;
import io.gossip.wire.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.bus.BusAutoConfiguration;
import org.springframework.cloud.bus.PathServiceMatcherAutoConfiguration;
import org.springframework.cloud.bus.event.RemoteApplicationEvent;
import org.springframework.cloud.bus.event.ShutdownRemoteApplicationEvent;
import org.springframework.cloud.bus.jackson.BusJacksonAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.PropertyNamingStrategy;
import tools.jackson.databind.json.JsonMapper;

/** Applications whose Jackson naming strategies differ. */
class BusNamingTest {

    private static final List<PropertyNamingStrategy> STRATEGIES = List.of(
            PropertyNamingStrategies.LOWER_CAMEL_CASE,
            PropertyNamingStrategies.UPPER_CAMEL_CASE,
            PropertyNamingStrategies.SNAKE_CASE,
            PropertyNamingStrategies.UPPER_SNAKE_CASE,
            PropertyNamingStrategies.LOWER_CASE,
            PropertyNamingStrategies.KEBAB_CASE,
            PropertyNamingStrategies.LOWER_DOT_CASE);

    private static final Price PRICE = new Price(499, Map.of("newCustomer", 10, "old_customer", 5));

    record Price(int netCents, Map<String, Integer> discountByGroup) {}

    static final class PriceChanged extends RemoteApplicationEvent {

        private static final long serialVersionUID = 1L;

        public Price newPrice;

        PriceChanged() {}

        private PriceChanged(String destination, Price newPrice) {
            super("test", "prices:1", () -> destination);
            this.newPrice = newPrice;
        }
    }

    private final List<RemoteApplicationEvent> received = new ArrayList<>();

    @Test
    void everyStrategyReadsTheEventsOfEveryOther() {
        for (PropertyNamingStrategy receiver : STRATEGIES) {
            assertThatAllAreRead(mapper(receiver).build());
        }
    }

    @Test
    void aMapperThatRejectsUnknownPropertiesReadsThemToo() {
        assertThatAllAreRead(mapper(PropertyNamingStrategies.KEBAB_CASE)
                .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .build());
    }

    @Test
    void aShutdownFromBeforeTheStartIsIgnoredWhateverTheStrategy() {
        RemoteApplicationEvent earlier = new ShutdownRemoteApplicationEvent("test", "earlier:1", () -> "**");
        application(JsonMapper.shared()).run(context -> {
            for (PropertyNamingStrategy sender : STRATEGIES) {
                deliver(context, sender, earlier);
                deliver(context, sender, new ShutdownRemoteApplicationEvent("test", "later:1", () -> "**"));
            }

            assertThat(received)
                    .hasSameSizeAs(STRATEGIES)
                    .extracting(RemoteApplicationEvent::getOriginService)
                    .containsOnly("later:1");
        });
    }

    private void assertThatAllAreRead(JsonMapper receiver) {
        application(receiver).run(context -> {
            for (PropertyNamingStrategy sender : STRATEGIES) {
                received.clear();
                PriceChanged sent = new PriceChanged("shop:**", PRICE);

                deliver(context, sender, new PriceChanged("billing:**", PRICE));
                deliver(context, sender, sent);

                assertThat(received).as(sender.getClass().getSimpleName()).containsExactly(sent);
                assertThat(((PriceChanged) received.get(0)).newPrice).isEqualTo(PRICE);
            }
        });
    }

    private ApplicationContextRunner application(JsonMapper mapper) {
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        GossipAutoConfiguration.class,
                        GossipBusAutoConfiguration.class,
                        BusAutoConfiguration.class,
                        BusJacksonAutoConfiguration.class,
                        PathServiceMatcherAutoConfiguration.class))
                .withBean(JsonMapper.class, () -> mapper)
                .withInitializer(context ->
                        context.addApplicationListener((ApplicationListener<RemoteApplicationEvent>) received::add))
                .withPropertyValues(
                        "gossip.bind-port=0",
                        "gossip.seeds=",
                        "gossip.encryption.key=MDEyMzQ1Njc4OWFiY2RlZg==",
                        "spring.cloud.bus.id=shop:1",
                        "spring.cloud.bus.ack.enabled=false");
    }

    private static JsonMapper.Builder mapper(PropertyNamingStrategy strategy) {
        return JsonMapper.builder().propertyNamingStrategy(strategy).registerSubtypes(PriceChanged.class);
    }

    private static void deliver(
            ApplicationContext context, PropertyNamingStrategy sender, RemoteApplicationEvent event) {
        byte[] json = mapper(sender).build().writeValueAsBytes(event);
        context.publishEvent(new GossipUserEvent("springCloudBus", Bytes.of(json)));
    }
}
