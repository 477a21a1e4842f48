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
 * Some endpoints show the data of the endpoint {@code gossip} in another form. A setting that switches that endpoint off
 * also switches them off, unless the same kind of setting asks for them by name.
 */
abstract class OnClusterVisibleCondition extends SpringBootCondition {

    private static final EndpointId DATA = EndpointId.of("gossip");

    static final class Page extends OnClusterVisibleCondition {
        Page() {
            super("gossippage");
        }
    }

    static final class Targets extends OnClusterVisibleCondition {
        Targets() {
            super("gossiptargets");
        }
    }

    private final String id;

    private OnClusterVisibleCondition(String id) {
        this.id = id;
    }

    @Override
    public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
        Environment environment = context.getEnvironment();
        if (new PropertiesEndpointAccessResolver(environment).accessFor(DATA, Access.READ_ONLY) == Access.NONE
                && !environment.containsProperty("management.endpoint." + id + ".access")
                && !environment.containsProperty("management.endpoint." + id + ".enabled")) {
            return ConditionOutcome.noMatch("the access to the endpoint 'gossip' is none, and management.endpoint." + id
                    + ".access is not set");
        }
        if (names(environment, "exclude", DATA) && !names(environment, "include", EndpointId.of(id))) {
            return ConditionOutcome.noMatch(
                    "the endpoint 'gossip' is excluded from the web, and '" + id + "' is not included by name");
        }
        return ConditionOutcome.match("the endpoint shows nothing that is switched off");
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
