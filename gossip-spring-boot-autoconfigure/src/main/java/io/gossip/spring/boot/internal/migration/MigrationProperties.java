package io.gossip.spring.boot.internal.migration;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * Settings for applications that come from another registry.
 *
 * @param upperCaseServiceIds Whether the discovery clients return the service id of each instance in capitals, as
 *     Eureka's do. A gateway's discovery locator builds its paths and route ids from it. By default "true" in a WebFlux
 *     gateway that has Eureka's client, otherwise "false".
 */
@ConfigurationProperties("gossip")
public record MigrationProperties(@Nullable Boolean upperCaseServiceIds) {}
