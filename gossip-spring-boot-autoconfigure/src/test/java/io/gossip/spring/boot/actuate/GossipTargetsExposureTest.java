package io.gossip.spring.boot.actuate;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.boot.GossipAutoConfiguration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class GossipTargetsExposureTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | health,gossip | endpoint.gossip.access=read-only
            true  | gossiptargets | endpoint.gossip.access=read-only
            false | *             | endpoint.gossip.access=none
            true  | *             | endpoint.gossip.access=none endpoint.gossiptargets.access=read-only
            false | *             | endpoints.web.exposure.exclude=gossip
            true  | gossiptargets | endpoints.web.exposure.exclude=gossip
            """)
    void theTargetsAreServedOnTheSameTermsAsThePage(boolean served, String exposed, String settings) {
        new ApplicationContextRunner()
                .withInitializer(
                        context -> context.getEnvironment().setConversionService(new ApplicationConversionService()))
                .withConfiguration(
                        AutoConfigurations.of(GossipAutoConfiguration.class, GossipEndpointAutoConfiguration.class))
                .withPropertyValues("gossip.bind-port=0", "gossip.seeds=")
                .withPropertyValues(("management." + settings.replace(" ", " management.")).split(" "))
                .withPropertyValues("management.endpoints.web.exposure.include=" + exposed)
                .run(context -> assertThat(context.containsBean("gossipTargetsEndpoint"))
                        .isEqualTo(served));
    }
}
