package io.gossip.spring.boot;

import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.BindingReflectionHintsRegistrar;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.aot.hint.TypeReference;

/** What a native image needs besides the hints that Spring derives from the beans. */
final class GossipRuntimeHints implements RuntimeHintsRegistrar {

    @Override
    public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
        // UnknownProperties reads the names of the records' components.
        new BindingReflectionHintsRegistrar()
                .registerReflectionHints(hints.reflection(), GossipProperties.class, MemberlistProperties.class);
        // GossipConfigServerLookup checks whether it exists.
        hints.reflection()
                .registerType(TypeReference.of(
                        "org.springframework.cloud.config.client.ConfigServerInstanceProvider$Function"));
    }
}
