package io.gossip.spring.boot.bus;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.bus.event.AckRemoteApplicationEvent;
import org.springframework.cloud.bus.event.RemoteApplicationEvent;
import org.springframework.cloud.bus.event.UnknownRemoteApplicationEvent;
import org.springframework.messaging.converter.MessageConverter;
import org.springframework.messaging.support.GenericMessage;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.PropertyNamingStrategy;
import tools.jackson.databind.json.JsonMapper;

/**
 * Converts the events of the bus to and from JSON.
 *
 * <p>An application writes with its own mapper, whose modules its events may need, and so with its own naming strategy. The receiver adapts:
 * every event has an origin, and the name of that property tells which strategy the sender uses.
 */
final class BusJson {

    private static final Map<String, PropertyNamingStrategy> STRATEGY_BY_NAME_OF_ORIGIN = Map.of(
            "originService", PropertyNamingStrategies.LOWER_CAMEL_CASE,
            "OriginService", PropertyNamingStrategies.UPPER_CAMEL_CASE,
            "origin_service", PropertyNamingStrategies.SNAKE_CASE,
            "ORIGIN_SERVICE", PropertyNamingStrategies.UPPER_SNAKE_CASE,
            "originservice", PropertyNamingStrategies.LOWER_CASE,
            "origin-service", PropertyNamingStrategies.KEBAB_CASE,
            "origin.service", PropertyNamingStrategies.LOWER_DOT_CASE);

    private static final String TYPE = "type";
    private static final String ACKNOWLEDGEMENT = AckRemoteApplicationEvent.class.getSimpleName();

    private final JsonMapper mapper;
    private final MessageConverter converter;
    private final Map<PropertyNamingStrategy, JsonMapper> mappersOfOthers = new ConcurrentHashMap<>();

    /**
     * Creates the conversion for one application.
     *
     * @param mapper the application's
     * @param converter the bus's own, which knows the event types that the application has registered
     */
    BusJson(JsonMapper mapper, MessageConverter converter) {
        this.mapper = mapper;
        this.converter = converter;
    }

    byte[] write(RemoteApplicationEvent event) {
        return mapper.writeValueAsBytes(event);
    }

    /** Returns the event, or nothing if neither this application's naming strategy nor any of Jackson's fits it. */
    Optional<RemoteApplicationEvent> read(byte[] json) {
        RemoteApplicationEvent event = convert(json);
        return event != null && event.getOriginService() != null ? Optional.of(event) : readAsItsSenderWould(json);
    }

    private Optional<RemoteApplicationEvent> readAsItsSenderWould(byte[] json) {
        JsonNode tree = JsonMapper.shared().readTree(json);
        // Only the converter may turn a name into a class, so it gets an event that has nothing but the name.
        RemoteApplicationEvent blank = convert(JsonMapper.shared().writeValueAsBytes(Map.of(TYPE, tree.path(TYPE))));
        if (blank == null || blank instanceof UnknownRemoteApplicationEvent) {
            return Optional.empty();
        }
        return tree.propertyNames().stream()
                .filter(STRATEGY_BY_NAME_OF_ORIGIN::containsKey)
                .findFirst()
                .map(STRATEGY_BY_NAME_OF_ORIGIN::get)
                .<RemoteApplicationEvent>map(strategy -> mapperWith(strategy).readValue(json, blank.getClass()))
                .filter(event -> event.getOriginService() != null);
    }

    private JsonMapper mapperWith(PropertyNamingStrategy strategy) {
        return mappersOfOthers.computeIfAbsent(
                strategy,
                key -> mapper.rebuild()
                        .propertyNamingStrategy(key)
                        .disable(
                                DeserializationFeature
                                        .FAIL_ON_UNKNOWN_PROPERTIES) // no event can read its own timestamp
                        .build());
    }

    private @Nullable RemoteApplicationEvent convert(byte[] json) {
        return (RemoteApplicationEvent) converter.fromMessage(new GenericMessage<>(json), RemoteApplicationEvent.class);
    }

    /** Whether the sender created an event before the given time. An event that has been read only knows when it was read. */
    static boolean predates(byte[] json, long millis) {
        return JsonMapper.shared().readTree(json).properties().stream()
                .anyMatch(property -> property.getKey().equalsIgnoreCase("timestamp")
                        && property.getValue().asLong(Long.MAX_VALUE) < millis);
    }

    /** Must be checked before an event is read: reading an acknowledgement loads whatever class its sender has named. */
    static boolean isAcknowledgement(byte[] json) {
        try (JsonParser parser = JsonMapper.shared().createParser(json)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token == JsonToken.VALUE_STRING && parser.getString().equalsIgnoreCase(ACKNOWLEDGEMENT)) {
                    return true;
                }
            }
            return false;
        }
    }
}
