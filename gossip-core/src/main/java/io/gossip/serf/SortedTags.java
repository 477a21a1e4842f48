package io.gossip.serf;

import java.io.Serializable;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The tags of a member as an immutable map, sorted by key. All states of the member share it until its tags change, and it needs half the
 * memory of a tree.
 */
final class SortedTags extends AbstractMap<String, String> implements Serializable {

    private static final long serialVersionUID = 1L;

    private final String[] keys;
    private final String[] values;

    private SortedTags(SortedMap<String, String> tags) {
        this.keys = tags.keySet().toArray(String[]::new);
        this.values = tags.values().toArray(String[]::new);
    }

    /** Copies tags, unless they are of this class already. */
    static SortedTags copyOf(Map<String, String> tags) {
        return tags instanceof SortedTags same ? same : new SortedTags(new TreeMap<>(tags));
    }

    @Override
    public @Nullable String get(Object key) {
        int index = Arrays.binarySearch(keys, key);
        return index < 0 ? null : values[index];
    }

    @Override
    public boolean containsKey(Object key) {
        return Arrays.binarySearch(keys, key) >= 0;
    }

    @Override
    public int size() {
        return keys.length;
    }

    @Override
    public Set<Entry<String, String>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public int size() {
                return keys.length;
            }

            @Override
            public Iterator<Entry<String, String>> iterator() {
                return new Entries();
            }
        };
    }

    private final class Entries implements Iterator<Entry<String, String>> {
        private int next;

        @Override
        public boolean hasNext() {
            return next < keys.length;
        }

        @Override
        public Entry<String, String> next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            int index = next++;
            return new SimpleImmutableEntry<>(keys[index], values[index]);
        }
    }
}
