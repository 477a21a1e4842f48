package io.gossip.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.TypeReference;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

/** Spring's processing ahead of time. {@code applications/web} runs an application that was processed. */
class GossipRuntimeHintsTest {

    private final RuntimeHints hints = new RuntimeHints();

    @Test
    void processingStartsNoNode() {
        try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
            context.register(GossipAutoConfiguration.class);

            context.refreshForAotProcessing(hints);

            assertThat(context.containsBeanDefinition("gossipNode")).isTrue();
            assertThat(context.getBeanFactory().containsSingleton("gossipNode")).isFalse();
        }
    }

    @Test
    void registersWhatIsReadByReflection() {
        new GossipRuntimeHints().registerHints(hints, getClass().getClassLoader());

        assertThat(RuntimeHintsPredicates.reflection()
                        .onMethodInvocation(GossipProperties.Registration.class, "serviceName"))
                .accepts(hints);
        assertThat(RuntimeHintsPredicates.reflection().onMethodInvocation(MemberlistProperties.class, "packetSize"))
                .accepts(hints);
        assertThat(RuntimeHintsPredicates.reflection()
                        .onType(TypeReference.of(
                                "org.springframework.cloud.config.client.ConfigServerInstanceProvider$Function")))
                .accepts(hints);
    }
}
