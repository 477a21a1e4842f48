package io.gossip.spring.boot.config;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cloud.bootstrap.TextEncryptorBindHandler;
import org.springframework.cloud.bootstrap.encrypt.KeyProperties;
import org.springframework.cloud.config.client.ConfigClientProperties;
import org.springframework.cloud.config.client.ConfigServerInstanceProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Fallback;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.security.crypto.encrypt.TextEncryptor;

/** Locates the config server for applications with a {@code bootstrap.yml}, unless Eureka or Consul does. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(ConfigServerInstanceProvider.class)
@ConditionalOnBooleanProperty("spring.cloud.config.discovery.enabled")
public final class GossipBootstrapConfiguration {

    @Bean
    @Fallback
    ConfigServerInstanceProvider.Function gossipConfigServerLocator(
            ConfigurableEnvironment environment,
            ObjectProvider<ConfigClientProperties> client,
            ObjectProvider<TextEncryptor> encryptor,
            ObjectProvider<KeyProperties> keys) {
        TextEncryptor available = encryptor.getIfUnique();
        BindHandler decryption = available == null
                ? BindHandler.DEFAULT
                : new TextEncryptorBindHandler(available, keys.getIfUnique(KeyProperties::new));
        return new ConfigServerLocator(
                null,
                () -> new DecryptingBinder(Binder.get(environment), decryption),
                TestConfigServer.of(environment, client::getObject));
    }
}
