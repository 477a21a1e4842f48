package io.gossip.spring.boot.internal.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.boot.GossipAutoConfiguration;
import io.gossip.spring.boot.LoggedWarnings;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.mock.env.MockEnvironment;

class OldPropertiesTest {

    @Test
    void theStartLogsOneWarningWithEachPropertyAndItsEquivalentButNoValue() {
        String warnings = LoggedWarnings.of(
                OldProperties.class,
                () -> new ApplicationContextRunner()
                        .withConfiguration(AutoConfigurations.of(GossipAutoConfiguration.class))
                        .withPropertyValues(
                                "gossip.bind-port=0",
                                "gossip.seeds=",
                                "eureka.client.service-url.defaultZone=http://ann:hunter2@eureka/",
                                "eureka.client.register-with-eureka=false",
                                "eureka.instance.metadata-map.user.password=hunter2")
                        .run(context -> assertThat(context).hasNotFailed()));

        assertThat(warnings.lines())
                .singleElement()
                .asString()
                .contains(
                        "eureka.client.service-url.defaultZone (gossip.seeds)",
                        "eureka.client.register-with-eureka=false (gossip.registration.enabled=false)",
                        "eureka.instance.metadata-map.user.password (gossip.registration.metadata.user.password)")
                .doesNotContain("hunter2");
    }

    @ParameterizedTest
    @MethodSource("rowsWithAnEquivalent")
    void everyPropertyIsListedUntilItsEquivalentIsSet(PropertyEquivalent row) {
        for (String property : row.old()) {
            String old = property.replaceFirst("!=.*", "");
            assertThat(find(example(old))).singleElement().asString().startsWith(old.replace("*", "some"));
            assertThat(find(example(old), example(row.gossip()))).as(old).isEmpty();
        }
    }

    static Stream<PropertyEquivalent> rowsWithAnEquivalent() {
        return PropertyEquivalent.ALL.stream().filter(row -> !row.gossip().isEmpty());
    }

    private static String example(String property) {
        return property.replace("*", "some") + (property.contains("=") ? "" : "=value");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "eureka.client.register-with-eureka=true",
                "eureka.client.register-with-eureka=false gossip.registration.enabled=true",
                "eureka.client.registry-fetch-interval-seconds=5 eureka.instance.prefer-ip-address=true",
                "eureka.instance.hostname=localhost eureka.instance.prefer-ip-address=true",
                "eureka.instance.non-secure-port=80 gossip.registration.enabled=false",
                "eureka.instance.metadata-map.zone=a gossip.zone=a",
                "eureka.instance.metadata-map.configPath=/a gossip.tags.configPath=/a",
                "eureka.instance.metadata-map[a/b]=c gossip.registration.metadata[a/b]=c",
                "eureka.instance.metadata-map[a*=b]=c gossip.registration.metadata[a*=b]=c",
                "eureka.client.service-url.defaultZone=http://eureka gossip.seeds[0]=a",
                "eureka.instance.instance-id=",
                "eureka.client.enabled=false gossip.enabled=true",
                "eureka.server.enable-self-preservation=false",
                "spring.cloud.nacos.discovery.namespace=public spring.cloud.nacos.discovery.group=DEFAULT_GROUP",
                "spring.cloud.nacos.discovery.weight=1.0",
                "eureka.client.enabled=perhaps eureka.instance.metadata-map=text eureka.instance.appname=${eureka.instance.appname}"
            })
    void aPropertyThatChangesNothingIsNotListed(String properties) {
        assertThat(find(properties.split(" ", -1))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "server-addr=a password=b config.namespace=test",
                "discovery.server-addr=a config.server-addr=${spring.cloud.nacos.discovery.server-addr}",
                "discovery.enabled=false discovery.register-enabled=false discovery.namespace=test"
            })
    void nacosAsAConfigurationServerIsNotListed(String properties) {
        assertThat(find(Stream.of(properties.split(" ", -1))
                        .map("spring.cloud.nacos."::concat)
                        .toArray(String[]::new)))
                .isEmpty();
    }

    @Test
    void nacosWeightZeroIsAStatusInAnySpelling() {
        assertThat(find("spring.cloud.nacos.discovery.weight=0.0"))
                .singleElement()
                .asString()
                .contains("initial-status");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "eureka.client.enabled=false",
                "eureka.client.register-with-eureka=false",
                "spring.cloud.consul.discovery.enabled=false"
            })
    void aTeamThatLeavesTheOldRegistryIsToldHowToKeepItsCalls(String property) {
        assertThat(find(property))
                .singleElement()
                .asString()
                .contains("gossip.registration.enabled", "Choose true if this instance should get calls")
                .doesNotContain("gossip.enabled");
        assertThat(find(property, "gossip.registration.enabled=true")).isEmpty();
    }

    @Test
    void eachKeyOfTheMetadataNeedsItsOwnEquivalent() {
        assertThat(find(
                        "eureka.instance.metadata-map.team=red",
                        "eureka.instance.metadata-map.configPath=/config",
                        "eureka.instance.metadata-map[a/b]=c",
                        "gossip.registration.metadata.team=red"))
                .containsExactlyInAnyOrder(
                        "eureka.instance.metadata-map.configPath (gossip.registration.metadata.configPath)",
                        "eureka.instance.metadata-map.a/b (gossip.registration.metadata.a/b)");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            eureka.client.registerWithEureka     | false
            eureka.client.register_with_eureka   | OFF
            EUREKA_CLIENT_REGISTERWITHEUREKA     | False
            EUREKA_CLIENT_REGISTER_WITH_EUREKA   | ${REGISTER:false}
            eureka.client.serviceUrl.defaultZone | http://eureka
            EUREKA_CLIENT_SERVICEURL_DEFAULTZONE | http://eureka
            eureka.client.service-url.zone1      | http://eureka
            EUREKA_INSTANCE_METADATAMAP_TEAM     | red
            spring.cloud.consul.discovery.tags[0]| red
            """)
    void otherSpellingsAreFound(String name, String value) {
        MockEnvironment environment = new MockEnvironment();
        if (name.contains(".")) {
            environment.setProperty(name, value);
        } else {
            environment
                    .getPropertySources()
                    .addFirst(new SystemEnvironmentPropertySource(
                            StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, Map.of(name, value)));
        }

        assertThat(OldProperties.find(environment)).hasSize(1);
    }

    private static List<String> find(String... properties) {
        MockEnvironment environment = new MockEnvironment();
        for (String property : properties) {
            int equals = property.lastIndexOf('=');
            environment.setProperty(property.substring(0, equals), property.substring(equals + 1));
        }
        return OldProperties.find(environment);
    }
}
