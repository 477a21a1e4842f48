package io.gossip.agent.eureka;

import java.util.Comparator;
import java.util.Locale;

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
}
