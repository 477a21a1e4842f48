package io.gossip.simulator.chaos;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** Finds out what a part of the engine delays or hides, in the stories that are quick to simulate. */
public final class ShortStories {

    private static final Set<StoryKind> KINDS = EnumSet.complementOf(EnumSet.of(
            StoryKind.MAX_LOST,
            StoryKind.JOBS,
            StoryKind.BATCHES,
            StoryKind.SCALE_LEAVING,
            StoryKind.SCALE_VANISHING,
            StoryKind.PAUSES));

    /** Some ways to spread news begin above 16 members. */
    private static final List<Integer> SIZES = List.of(3, 18);

    private static final int RUNS = 8;

    private final Map<ChaosRun, double[][]> onTheWholeEngine = new HashMap<>();

    /**
     * Compares the whole engine with one that lacks a part. To save time, a kind of story gets no further runs once the engine without the
     * part does about as well or worse.
     *
     * @return the mistakes that the part makes clearly worse, with the figures of {@link Pairs}
     */
    public List<String> harm(ClassLoader without) throws ReflectiveOperationException {
        Method mistakes = without.loadClass(Mistakes.class.getName()).getDeclaredMethod("in", String.class);
        mistakes.setAccessible(true);
        List<String> harm = new ArrayList<>();
        for (StoryKind kind : KINDS) {
            for (int nodes : SIZES) {
                List<Pairs> pairs =
                        Mistakes.NAMES.stream().map(name -> new Pairs()).toList();
                int seed = 0;
                do {
                    ChaosRun run = StoryRuns.drawn(kind, nodes, ++seed);
                    double[][] lacking = (double[][]) mistakes.invoke(null, run.toString());
                    double[][] whole = onTheWholeEngine.computeIfAbsent(run, it -> Mistakes.in(it.toString()));
                    IntStream.range(0, pairs.size()).forEach(i -> pairs.get(i).add(lacking[i], whole[i]));
                } while (seed < RUNS && pairs.stream().anyMatch(Pairs::hasGrown));
                for (int i = 0; i < pairs.size(); i++) {
                    if (pairs.get(i).isClearlyWorse()) {
                        harm.add(Mistakes.NAMES.get(i) + " in " + RunText.name(kind) + " with " + nodes + ":"
                                + pairs.get(i));
                    }
                }
            }
        }
        return harm;
    }
}
