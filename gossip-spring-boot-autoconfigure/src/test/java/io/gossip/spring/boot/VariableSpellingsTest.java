package io.gossip.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

class VariableSpellingsTest {

    @ParameterizedTest
    @ValueSource(strings = {"LOADBALANCER_KEYHEADERS", "LOADBALANCER_KEY_HEADERS", "LOAD_BALANCER_KEY_HEADERS"})
    void aKeyHeaderMayBeSpelledWithUnderscores(String words) {
        assertThat(bind(Map.of("GOSSIP_" + words + "_ORDER_SERVICE", "X-Key")).keyHeaders())
                .isEqualTo(Map.of("order.service", "X-Key"));
    }

    @Test
    void theSpellingThatSpringBootKnowsTakesPrecedence() {
        assertThat(bind(Map.of(
                                "GOSSIP_LOAD_BALANCER_FALLBACKS_A", "other",
                                "GOSSIP_LOADBALANCER_FALLBACKS_A", "known",
                                "GOSSIP_LOAD_BALANCER_FALLBACKS_B", "other"))
                        .fallbacks())
                .isEqualTo(Map.of("a", "known", "b", "other"));
    }

    private static GossipProperties.Loadbalancer bind(Map<String, Object> variables) {
        StandardEnvironment environment = new StandardEnvironment();
        String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
        environment.getPropertySources().replace(name, new SystemEnvironmentPropertySource(name, variables));
        new VariableSpellings().postProcessEnvironment(environment, new SpringApplication());
        return GossipProperties.of(Binder.get(environment)).loadbalancer();
    }
}
