package io.gossip.spring.boot.actuate;

import java.util.List;
import org.springframework.boot.actuate.autoconfigure.endpoint.PropertiesEndpointAccessResolver;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * The page shows the data of the endpoint {@code gossip}, so a setting that switches that endpoint off also switches the
 * page off, unless the same kind of setting asks for the page by name.
 */
final class OnClusterVisibleCondition extends SpringBootCondition {

    private static final EndpointId DATA = EndpointId.of("gossip");
    private static final EndpointId PAGE = EndpointId.of("gossippage");

    @Override
    public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
        Environment environment = context.getEnvironment();
        if (new PropertiesEndpointAccessResolver(environment).accessFor(DATA, Access.READ_ONLY) == Access.NONE
                && !environment.containsProperty("management.endpoint.gossippage.access")
                && !environment.containsProperty("management.endpoint.gossippage.enabled")) {
            return ConditionOutcome.noMatch(
                    "the access to the endpoint 'gossip' is none, and management.endpoint.gossippage.access is not set");
        }
        if (names(environment, "exclude", DATA) && !names(environment, "include", PAGE)) {
            return ConditionOutcome.noMatch(
                    "the endpoint 'gossip' is excluded from the web, and 'gossippage' is not included by name");
        }
        return ConditionOutcome.match("the page shows nothing that is switched off");
    }

    private static boolean names(Environment environment, String list, EndpointId endpoint) {
        return Binder.get(environment)
                .bind("management.endpoints.web.exposure." + list, Bindable.listOf(String.class))
                .orElseGet(List::of)
                .stream()
                .anyMatch(name ->
                        !name.equals("*") && EndpointId.fromPropertyValue(name).equals(endpoint));
    }
}
