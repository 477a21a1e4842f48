package io.gossip.runtime;

import io.gossip.internal.Internal;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An immutable snapshot of objects with unique names, which any thread may read. It is sorted by name and finds a name
 * in O(log n).
 *
 * <p>The objects are stored in short runs. A changed copy shares all runs but one or two with the original, so it is
 * cheap to make, and to compare with the original.
 *
 * @param <T> type of the objects
 */
@Internal
public final class NamedList<T> {

    private static final int MAX_RUN = 64;

    private final Runs<T> all;
    private final Function<? super T, String> nameOf;

    /**
     * Creates a list.
     *
     * @param things the objects, in any order
     * @param nameOf returns the name of an object, which must never change
     */
    public NamedList(Collection<? extends T> things, Function<? super T, String> nameOf) {
        List<T> sorted = new ArrayList<>(things);
        sorted.sort(Comparator.comparing(nameOf)); // fast if they are already sorted
        this.all = Runs.of(sorted);
        this.nameOf = nameOf;
    }

    private NamedList(Function<? super T, String> nameOf, Runs<T> all) {
        this.all = all;
        this.nameOf = nameOf;
    }

    /**
     * All objects.
     *
     * @return unmodifiable, sorted by name
     */
    public List<T> all() {
        return all;
    }

    /**
     * Finds an object by name.
     *
     * @param name its name
     * @return null if there is none with this name
     */
    public @Nullable T find(String name) {
        if (all.isEmpty()) {
            return null;
        }
        int run = runFor(name);
        int place = placeIn(run, name);
        return place < 0 ? null : all.at(run, place);
    }

    /**
     * Adds an object, or replaces the one with its name.
     *
     * @param thing the object
     * @return a changed copy
     */
    public NamedList<T> with(T thing) {
        if (all.isEmpty()) {
            return new NamedList<>(List.of(thing), nameOf);
        }
        String name = nameOf.apply(thing);
        int run = runFor(name);
        int place = placeIn(run, name);
        List<Object> content = new ArrayList<>(Arrays.asList(all.runs[run]));
        if (place < 0) {
            content.add(-place - 1, thing);
        } else {
            content.set(place, thing);
        }
        return new NamedList<>(nameOf, all.replace(run, run + 1, content));
    }

    /**
     * Removes an object.
     *
     * @param name its name
     * @return a changed copy; this list if there is no object with this name
     */
    public NamedList<T> without(String name) {
        if (find(name) == null) {
            return this;
        }
        int run = runFor(name);
        List<Object> content = new ArrayList<>(Arrays.asList(all.runs[run]));
        content.remove(placeIn(run, name));
        int end = run + 1;
        if (content.size() < MAX_RUN / 4 && end < all.runs.length) {
            content.addAll(Arrays.asList(all.runs[end++]));
        }
        return new NamedList<>(nameOf, all.replace(run, end, content));
    }

    /**
     * Reports how two lists differ, in the order of the names. Objects are compared by identity. If both lists are
     * results of {@link #all()}, the runs that they share are skipped.
     *
     * @param <T> type of the objects
     * @param before sorted by name
     * @param after sorted by name
     * @param nameOf returns the name of an object
     * @param each receives the old and the new object of a name, or null for the list that has none
     */
    public static <T> void changes(
            List<T> before,
            List<T> after,
            Function<? super T, String> nameOf,
            BiConsumer<@Nullable T, @Nullable T> each) {
        Cursor<T> old = Runs.of(before).iterator();
        Cursor<T> now = Runs.of(after).iterator();
        while (old.hasNext() && now.hasNext()) {
            if (old.skipShared(now)) {
                continue;
            }
            int order = nameOf.apply(old.peek()).compareTo(nameOf.apply(now.peek()));
            each.accept(order <= 0 ? old.next() : null, order >= 0 ? now.next() : null);
        }
        old.forEachRemaining(removed -> each.accept(removed, null));
        now.forEachRemaining(added -> each.accept(null, added));
    }

    /** The run that has this name, or would get it. */
    private int runFor(String name) {
        int low = 0;
        int high = all.runs.length - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (nameOf.apply(all.at(middle, 0)).compareTo(name) <= 0) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    /** The place of a name in a run, with the results of {@link Arrays#binarySearch(int[], int)}. */
    private int placeIn(int run, String name) {
        int low = 0;
        int high = all.runs[run].length - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int order = nameOf.apply(all.at(run, middle)).compareTo(name);
            if (order == 0) {
                return middle;
            } else if (order < 0) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return -low - 1;
    }

    /** An unmodifiable list that consists of runs, none of which is empty. */
    private static final class Runs<T> extends AbstractList<T> implements RandomAccess {

        private final Object[][] runs;

        /** The index of the first object of each run, and then the size. */
        private final int[] starts;

        Runs(Object[][] runs) {
            this.runs = runs;
            this.starts = new int[runs.length + 1];
            for (int run = 0; run < runs.length; run++) {
                starts[run + 1] = starts[run] + runs[run].length;
            }
        }

        static <T> Runs<T> of(List<T> things) {
            return things instanceof Runs<T> same ? same : new Runs<T>(new Object[0][]).replace(0, 0, things);
        }

        /** A copy in which the runs from {@code first} to before {@code end} are replaced by runs of similar length. */
        Runs<T> replace(int first, int end, List<?> content) {
            long size = content.size();
            int count = (content.size() + MAX_RUN - 1) / MAX_RUN;
            Object[][] next = Arrays.copyOf(runs, runs.length - (end - first) + count);
            System.arraycopy(runs, end, next, first + count, runs.length - end);
            for (int run = 0; run < count; run++) {
                next[first + run] = content.subList((int) (size * run / count), (int) (size * (run + 1) / count))
                        .toArray();
            }
            return new Runs<>(next);
        }

        @SuppressWarnings("unchecked") // the runs contain nothing else
        T at(int run, int place) {
            return (T) runs[run][place];
        }

        @Override
        public T get(int index) {
            int found = Arrays.binarySearch(starts, Objects.checkIndex(index, size()));
            int run = found < 0 ? -found - 2 : found;
            return at(run, index - starts[run]);
        }

        @Override
        public int size() {
            return starts[runs.length];
        }

        @Override
        public Cursor<T> iterator() {
            return new Cursor<>(this);
        }
    }

    private static final class Cursor<T> implements Iterator<T> {

        private final Runs<T> list;
        private int run;
        private int place;

        Cursor(Runs<T> list) {
            this.list = list;
        }

        @Override
        public boolean hasNext() {
            return run < list.runs.length;
        }

        T peek() {
            return list.at(run, place);
        }

        @Override
        public T next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            T thing = peek();
            if (++place == list.runs[run].length) {
                run++;
                place = 0;
            }
            return thing;
        }

        /** Moves both cursors on if they are at the start of the same run, or at the same object. */
        boolean skipShared(Cursor<T> other) {
            if (place == 0 && other.place == 0 && list.runs[run] == other.list.runs[other.run]) {
                run++;
                other.run++;
            } else if (peek() == other.peek()) {
                next();
                other.next();
            } else {
                return false;
            }
            return true;
        }
    }
}
