package io.gossip.spring.boot;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * Accepts numbers, durations and booleans as leniently as {@link GossipProperties} accepts texts: a value that Spring
 * cannot convert is tried again without surrounding blanks and quotes, and an empty value means the default. So does
 * a variable that a remote caller's machine lacks, in a setting that {@link NodeSettings} drops for such a caller.
 */
final class LenientValues extends AbstractBindHandler {

    private static final ConfigurationPropertyName OURS = ConfigurationPropertyName.of("gossip");

    private static final Pattern DROPPED_FOR_REMOTE_CALLERS =
            Pattern.compile("gossip\\.(advertise-port|port-fallback|fail-fast|encryption\\..+|ssl\\..+)");

    LenientValues(BindHandler parent) {
        super(parent);
    }

    @Override
    public @Nullable Object onFailure(
            ConfigurationPropertyName name, Bindable<?> target, BindContext context, Exception error) throws Exception {
        ConfigurationProperty property = context.getConfigurationProperty();
        if (property != null && OURS.isAncestorOf(name) && property.getValue() instanceof String value) {
            String text = GossipProperties.text(value);
            if (text.isEmpty() || (text.contains("${") && isDropped(name, context))) {
                return null;
            }
            if (!text.equals(value)) {
                return text;
            }
        }
        return super.onFailure(name, target, context, error);
    }

    private static boolean isDropped(ConfigurationPropertyName name, BindContext context) {
        return DROPPED_FOR_REMOTE_CALLERS.matcher(name.toString()).matches()
                && !context.getBinder()
                        .bindOrCreate("gossip.remote", GossipProperties.Remote.class)
                        .urls()
                        .isEmpty();
    }
}
