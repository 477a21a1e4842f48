package io.gossip.agent.eureka;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Comparator;
import java.util.Locale;
import org.springframework.web.util.UriUtils;

/** Identifies an instance. Eureka writes the names of applications in capitals. */
record Key(String app, String id) implements Comparable<Key> {

    private static final Comparator<Key> ORDER = Comparator.comparing(Key::app).thenComparing(Key::id);

    Key {
        app = app.toUpperCase(Locale.ROOT);
    }

    @Override
    public int compareTo(Key other) {
        return ORDER.compare(this, other);
    }

    /** The instance's path in Eureka's protocol. */
    String path() {
        return "apps/" + UriUtils.encode(app, UTF_8) + "/" + UriUtils.encode(id, UTF_8);
    }
}
