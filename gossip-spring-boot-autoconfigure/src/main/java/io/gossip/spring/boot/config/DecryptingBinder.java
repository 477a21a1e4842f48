package io.gossip.spring.boot.config;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.BindResult;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * Decrypts the <code>{cipher}</code> values that it reads. Spring Cloud decrypts the environment only after the config
 * server has been asked.
 */
final class DecryptingBinder extends Binder {

    private final Binder binder;
    private final BindHandler decryption;

    /** @param decryption Spring Cloud's handler, which decrypts single texts */
    DecryptingBinder(Binder binder, BindHandler decryption) {
        super(List.of());
        this.binder = binder;
        this.decryption = decryption;
    }

    @Override
    public <T> BindResult<T> bind(ConfigurationPropertyName name, Bindable<T> target, @Nullable BindHandler handler) {
        return binder.bind(name, target, new Decrypting(handler));
    }

    @Override
    public <T> T bindOrCreate(ConfigurationPropertyName name, Bindable<T> target, @Nullable BindHandler handler) {
        return binder.bindOrCreate(name, target, new Decrypting(handler));
    }

    private final class Decrypting extends AbstractBindHandler {

        Decrypting(@Nullable BindHandler parent) {
            super(parent != null ? parent : DEFAULT);
        }

        @Override
        public @Nullable Object onSuccess(
                ConfigurationPropertyName name, Bindable<?> target, BindContext context, Object result) {
            // A comma-separated list that is encrypted as a whole arrives as a list of one text.
            Object plain = result instanceof List<?> list && list.size() == 1 && list.get(0) instanceof String text
                    ? Stream.of(String.valueOf(decryption.onSuccess(name, target, context, text))
                                    .split(","))
                            .toList()
                    : decryption.onSuccess(name, target, context, result);
            return plain == null ? null : super.onSuccess(name, target, context, plain);
        }
    }
}
