package io.gossip.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.gossip.runtime.ConfigurationException;
import io.gossip.spring.boot.internal.OwnPrefixMarker;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

class UnknownPropertiesTest {

    @ParameterizedTest
    @CsvSource({
        "gossip.seed, gossip.seeds",
        "gossip.seed[0], gossip.seeds",
        "gossip.lable, gossip.label",
        "gossip.zoen, gossip.zone",
        "gossip.advertised-address, gossip.advertise-address",
        "gossip.registration.metadat.version, gossip.registration.metadata",
        "gossip.registraton.host, gossip.registration.host",
        "gossip.service-name, gossip.registration.service-name",
        "gossip.probe-interval, gossip.memberlist.probe-interval",
        "gossip.pushpullinterval, gossip.memberlist.push-pull-interval",
        "gossip.memberlist.probe-intervall, gossip.memberlist.probe-interval",
        "gossip.address, gossip.bind-address or gossip.advertise-address"
    })
    void suggestsTheRightName(String written, String meant) {
        assertThat(find(new MapPropertySource("application.yml", Map.of(written, "x"))))
                .containsExactly(
                        "There is no property '" + written + "', so it has no effect. Did you mean " + meant + "?");
    }

    @Test
    void reportsAnUnknownNameInAGossipGroup() {
        assertThat(find(new MapPropertySource(
                        "application.yml", Map.of("gossip.registration.prefer-ip-address", "true"))))
                .containsExactly("There is no property 'gossip.registration.prefer-ip-address', so it has no effect");
    }

    @Test
    void reportsAMisspelledEnvironmentVariable() {
        assertThat(find(new SystemEnvironmentPropertySource("systemEnvironment", Map.of("GOSSIP_SEED", "a"))))
                .singleElement()
                .asString()
                .endsWith("Did you mean gossip.seeds?");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "gossip.seeds",
                "gossip.seeds[1]",
                "gossip.bindPort",
                "gossip.memberlist.probeInterval",
                "gossip.BIND_PORT",
                "gossip.tags.port-range",
                "gossip.tags[a.b]",
                "gossip.registration.metadata.seed",
                "gossip.agent.eureka.enabled",
                "gossip.agent.port",
                "gossip.interop.matrix",
                "gossip.girls.season",
                "gossip.home",
                "gossip.audit.file",
                "gossip.audit.key",
                "gossip.messages.bundle",
                "gossip.database.host",
                "gossipy.seed"
            })
    void ignoresValidAndForeignNames(String name) {
        assertThat(find(new MapPropertySource("application.yml", Map.of(name, "1"))))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GOSSIP_BIND_PORT",
                "GOSSIP_BINDPORT",
                "GOSSIP_MEMBERLIST_PUSH_PULL_INTERVAL",
                "GOSSIP_MEMBERLIST_PORT",
                "GOSSIP_SEEDS_0",
                "GOSSIP_TAGS_TEAM",
                "GOSSIP_REGISTRATION_SERVICENAME",
                "GOSSIP_PORT",
                "GOSSIP_SERVICE_HOST",
                "GOSSIP_SERVICE_PORT",
                "GOSSIP_PORT_7946_TCP",
                "GOSSIP_PORT_7946_TCP_ADDR"
            })
    void ignoresValidAndForeignEnvironmentVariables(String name) {
        assertThat(find(new SystemEnvironmentPropertySource("systemEnvironment", Map.of(name, "1"))))
                .isEmpty();
    }

    @Test
    void reportsTheVariableOfATimerWithoutItsGroup() {
        assertThat(find(new SystemEnvironmentPropertySource(
                        "systemEnvironment", Map.of("GOSSIP_PROBE_INTERVAL", "2s"))))
                .singleElement()
                .asString()
                .endsWith("Did you mean gossip.memberlist.probe-interval?");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "gossip.home",
                "gossip.girls.season",
                "gossip.label.name",
                "gossip.ssl.bundle.name",
                "gossip.encryption"
            })
    void aProgramWithThePrefixToItselfReportsEveryUnknownNameWithoutItsValue(String name) {
        assertThat(findAsOwner(new MapPropertySource("options", Map.of(name, "secret"))))
                .containsExactly("There is no property '" + name + "', so it has no effect");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "gossip.own",
                "gossip.bindPort",
                "gossip.seeds[1]",
                "gossip.tags.a.b",
                "gossip.memberlist.packet-size",
                "other.name"
            })
    void aProgramWithThePrefixToItselfAcceptsItsOwnNamesAndThoseOfTheStarter(String name) {
        assertThat(findAsOwner(new MapPropertySource("options", Map.of(name, "1"))))
                .isEmpty();
    }

    @Test
    void aProgramWithThePrefixToItselfStillIgnoresTheVariablesOfKubernetes() {
        assertThat(findAsOwner(new SystemEnvironmentPropertySource(
                        "systemEnvironment", Map.of("GOSSIP_SERVICE_HOST", "192.0.2.1"))))
                .isEmpty();
    }

    @Test
    void rejectsAMisspelledCertificate() {
        assertThatExceptionOfType(ConfigurationException.class)
                .isThrownBy(
                        () -> find(new MapPropertySource("application.yml", Map.of("gossip.ssl.bundel", "cluster"))))
                .withMessageContaining("must be named gossip.ssl.bundle");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "gossip.encryption.keys",
                "gossip.encription.key",
                "gossip.encryption-key",
                "gossip.encryption.password"
            })
    void rejectsAMisspelledKey(String written) {
        assertThatExceptionOfType(ConfigurationException.class)
                .isThrownBy(() -> find(new MapPropertySource("application.yml", Map.of(written, "secret"))))
                .withMessageStartingWith(written + " is unknown, but must be named gossip.encryption.key")
                .withMessageNotContaining("secret");
    }

    @ParameterizedTest
    @ValueSource(strings = {"gossip.file", "gossip.key", "gossip.names", "gossip.bundle", "gossip.sql.name"})
    void onlyWarnsOfANameThatMayBeTheApplicationsOwn(String name) {
        assertThat(find(new MapPropertySource("application.yml", Map.of(name, "rumours"))))
                .hasSize(1);
    }

    @Test
    void rejectsAKeyWithoutItsGroup() {
        String key = "MDEyMzQ1Njc4OWFiY2RlZg==";
        assertThatExceptionOfType(ConfigurationException.class)
                .isThrownBy(() -> find(new MapPropertySource("application.yml", Map.of("gossip.key", key))))
                .withMessageContaining("must be named gossip.encryption.key")
                .withMessageNotContaining(key);
    }

    @Test
    void rejectsAMisspelledVariableWithAKey() {
        assertThatExceptionOfType(ConfigurationException.class)
                .isThrownBy(() -> find(new SystemEnvironmentPropertySource(
                        "systemEnvironment", Map.of("GOSSIP_ENCRYPTION_KEYS", "secret"))))
                .withMessageContaining("must be named gossip.encryption.key")
                .withMessageNotContaining("secret");
    }

    private static List<String> find(PropertySource<?> source) {
        return UnknownProperties.find(environment(source), false);
    }

    private static List<String> findAsOwner(PropertySource<?> source) {
        StandardEnvironment environment = environment(source);
        OwnPrefixMarker.claim(environment, name -> name.toString().equals("gossip.own"));
        return UnknownProperties.find(environment, false);
    }

    private static StandardEnvironment environment(PropertySource<?> source) {
        StandardEnvironment environment = new StandardEnvironment();
        environment
                .getPropertySources()
                .forEach(other -> environment.getPropertySources().remove(other.getName()));
        environment.getPropertySources().addFirst(source);
        ConfigurationPropertySources.attach(environment);
        return environment;
    }
}
