package io.gossip.memberlist.internal.watch;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** The names of the members whose processes have ended. The event loop writes them, and any thread may read them. */
final class GoneMembers {

    private final Set<String> names = ConcurrentHashMap.newKeySet();
    private final AtomicLong version = new AtomicLong();

    void add(String name) {
        if (names.add(name)) {
            version.incrementAndGet();
        }
    }

    void remove(String name) {
        if (names.remove(name)) {
            version.incrementAndGet();
        }
    }

    boolean contains(String name) {
        return !names.isEmpty() && names.contains(name);
    }

    long version() {
        return version.get();
    }
}
