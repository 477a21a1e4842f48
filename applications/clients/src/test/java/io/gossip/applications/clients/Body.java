package io.gossip.applications.clients;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.Iterator;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.springframework.core.io.InputStreamResource;
import org.springframework.core.io.Resource;
import org.springframework.http.MediaType;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The body of a call. Streams and publishers give their content once, and are empty from then on. */
enum Body {
    NONE,
    BYTES,
    STREAM,
    FORM,
    MULTIPART,
    MONO,
    FLUX;

    /** Part of every body. */
    static final String ORDER = "seven-cups";

    /** Enough for several buffers of any client. */
    private static final int CHUNKS = 4;

    private static final int ORDERS_IN_CHUNK = 1_000;

    boolean canBeReadAgain() {
        return this == NONE || this == BYTES || this == FORM;
    }

    MediaType type() {
        return switch (this) {
            case FORM -> MediaType.APPLICATION_FORM_URLENCODED;
            case MULTIPART -> MediaType.MULTIPART_FORM_DATA;
            default -> MediaType.APPLICATION_OCTET_STREAM;
        };
    }

    Object content() {
        return switch (this) {
            case NONE -> throw new IllegalStateException("There is no body");
            case BYTES -> bytes();
            case STREAM -> stream();
            case FORM -> form();
            case MULTIPART -> multipart();
            case MONO -> mono();
            case FLUX -> flux();
        };
    }

    static byte[] bytes() {
        return ORDER.getBytes(UTF_8);
    }

    static Resource stream() {
        InputStream once =
                new ByteArrayInputStream(ORDER.repeat(CHUNKS * ORDERS_IN_CHUNK).getBytes(UTF_8));
        return new InputStreamResource(() -> once);
    }

    static MultiValueMap<String, String> form() {
        return MultiValueMap.fromSingleValue(Map.of("order", ORDER));
    }

    static MultiValueMap<String, Object> multipart() {
        MultiValueMap<String, Object> parts = new LinkedMultiValueMap<>();
        parts.add("order", ORDER);
        parts.add("attachment", stream());
        return parts;
    }

    static Mono<byte[]> mono() {
        AtomicReference<byte[]> once = new AtomicReference<>(bytes());
        return Mono.fromSupplier(() -> once.getAndSet(null));
    }

    static Flux<byte[]> flux() {
        Iterator<byte[]> once = IntStream.range(0, CHUNKS)
                .mapToObj(chunk -> (ORDER + chunk).repeat(ORDERS_IN_CHUNK).getBytes(UTF_8))
                .iterator();
        return Flux.fromIterable(() -> once);
    }
}
