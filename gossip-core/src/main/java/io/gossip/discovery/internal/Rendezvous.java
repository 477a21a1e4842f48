package io.gossip.discovery.internal;

import io.gossip.internal.ReportTags;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the owner of a key among some instances, by weighted rendezvous hashing. Each instance draws a number for the key, and the best
 * draw wins. A draw does not depend on the other instances, so a change moves only the keys of the instance that has changed, and the
 * second best draw is the same substitute for every caller.
 *
 * <p>It uses only what all members know. An instance that is suspected, or says that it is unhealthy, gets keys only if no other is left,
 * unless that holds for most instances. Immutable; a choice takes no lock and allocates nothing.
 *
 * <p>The method needs no ring and no shared state. Its price is one draw for each instance in each choice.
 *
 * @param <T> the type of the instances
 */
public final class Rendezvous<T> {

    /**
     * What decides the keys of an instance. Metadata that cannot be read counts as missing.
     *
     * @param id its instance id
     * @param metadata its metadata
     * @param suspected whether the cluster suspects it
     */
    public record Candidate(String id, Map<String, String> metadata, boolean suspected) {

        /** {@return whether it takes only calls whose hint asks for it} */
        public boolean isHintedOnly() {
            return ReportTags.isTrue(metadata.get(ReportTags.HINTED_ONLY));
        }

        boolean isUnhealthy() {
            return ReportTags.isTrue(metadata.get(ReportTags.UNHEALTHY));
        }

        double weight() {
            return (double) ReportTags.weight(metadata.get(ReportTags.WEIGHT))
                    * ReportTags.warmth(metadata.get(ReportTags.WARMTH));
        }
    }

    // Factors of a weight, each too small for any draw or weight to make up for it. So instances without weight come
    // before the unhealthy ones, and these before the suspected ones, as for calls without a key.
    private static final double WITHOUT_WEIGHT = 0x1p-128;
    private static final double UNHEALTHY = 0x1p-256;
    private static final double SUSPECTED = 0x1p-512;

    private final List<T> instances;
    private final long[] hashes;
    private final double[] weights;

    /**
     * Prepares the choice.
     *
     * @param instances in any order, which matters only if two have the same id
     * @param describe tells what decides the keys of an instance
     */
    public Rendezvous(List<T> instances, Function<T, Candidate> describe) {
        this(instances, instances, describe);
    }

    /**
     * Prepares the choice among the instances that are left for a call.
     *
     * @param instances in any order, which matters only if two have the same id
     * @param ofService all instances of the service. They decide what holds for most, so that what one caller leaves out moves no other key
     * @param describe tells what decides the keys of an instance
     */
    public Rendezvous(List<T> instances, Collection<? extends T> ofService, Function<T, Candidate> describe) {
        this.instances = List.copyOf(instances);
        List<Candidate> all = this.instances.stream().map(describe).toList();
        List<Candidate> regular = ofService.stream()
                .map(describe)
                .filter(any -> !any.isHintedOnly())
                .toList();
        Predicate<Candidate> suspected = unlessMost(regular, Candidate::suspected);
        Predicate<Candidate> unhealthy =
                unlessMost(regular.stream().filter(suspected.negate()).toList(), Candidate::isUnhealthy);
        this.hashes = all.stream().mapToLong(any -> KeyHash.of(any.id())).toArray();
        this.weights = all.stream()
                .mapToDouble(any -> Math.max(any.weight(), WITHOUT_WEIGHT)
                        * (unhealthy.test(any) ? UNHEALTHY : 1)
                        * (suspected.test(any) ? SUSPECTED : 1))
                .toArray();
    }

    /** What holds for most instances has a common cause, and the rest could not take their keys. */
    private static Predicate<Candidate> unlessMost(List<Candidate> all, Predicate<Candidate> trouble) {
        return 2 * all.stream().filter(trouble).count() > all.size() ? any -> false : trouble;
    }

    /**
     * Finds the owner of a key.
     *
     * @param key any text
     * @return null if there is no instance
     */
    public @Nullable T owner(String key) {
        return owner(key, any -> true);
    }

    /**
     * Finds the owner of a key, or its first substitute that is usable.
     *
     * @param key any text
     * @param usable asked only about the few instances that beat all before them
     * @return null if no instance is usable
     */
    public @Nullable T owner(String key, Predicate<? super T> usable) {
        long hash = KeyHash.of(key);
        int best = -1;
        double bestDraw = 0;
        double limit = Double.POSITIVE_INFINITY;
        for (int i = 0; i < hashes.length; i++) {
            double draw = KeyHash.draw(hash, hashes[i]);
            // Since -ln(x) > 1 - x, one multiplication rules out nearly all instances.
            boolean hopeless = 1 - draw > limit * weights[i];
            if (!hopeless
                    && (best < 0 || beats(draw, weights[i], bestDraw, weights[best]))
                    && usable.test(instances.get(i))) {
                best = i;
                bestDraw = draw;
                limit = costAtMost(draw) / weights[i];
            }
        }
        return best < 0 ? null : instances.get(best);
    }

    /**
     * The lower {@code -ln(draw) / weight} wins. Logarithms are slow, so their bounds decide if they can. Only {@link StrictMath} gives
     * the same result on every machine.
     */
    private static boolean beats(double draw, double weight, double otherDraw, double otherWeight) {
        if (weight == otherWeight) {
            return draw > otherDraw;
        }
        return costAtLeast(draw) * otherWeight < costAtMost(otherDraw) * weight
                && (costAtMost(draw) * otherWeight < costAtLeast(otherDraw) * weight
                        || StrictMath.log(draw) * otherWeight > StrictMath.log(otherDraw) * weight);
    }

    /** A lower bound of {@code -ln(draw)}. */
    private static double costAtLeast(double draw) {
        return 2 * (1 - draw) / (1 + draw);
    }

    /** An upper bound of {@code -ln(draw)}. */
    private static double costAtMost(double draw) {
        return (1 - draw) / Math.sqrt(draw);
    }
}
