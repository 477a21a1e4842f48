package io.gossip.simulator.chaos;

import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** The stories that are quick to simulate. They show what a way to spread news or to notice a failure delays or hides. */
public final class ShortStories {

    /** Some ways begin above 16 members. */
    private static final int[] SIZES = {3, 3, 3, 18};

    private static final Set<Plot> LONG =
            EnumSet.of(Plot.MOST_LOST, Plot.JOBS, Plot.BATCHES, Plot.SCALE_LEAVING, Plot.SCALE_VANISHING, Plot.PAUSES);

    private ShortStories() {}

    /**
     * Runs them with the classes of this class's loader.
     *
     * @return the seconds of each mistake in each kind of story, such as "dead called in split"
     */
    public static Map<String, Double> mistakes() {
        Map<String, Double> seconds = new LinkedHashMap<>();
        for (Plot plot : EnumSet.complementOf(EnumSet.copyOf(LONG))) {
            for (int seed = 0; seed < SIZES.length; seed++) {
                double[][] found =
                        Mistakes.in(PlottedRuns.drawn(plot, SIZES[seed], seed).toString());
                for (int i = 0; i < found.length; i++) {
                    seconds.merge(Mistakes.NAMES.get(i) + " in " + RunText.name(plot), found[i][0], Double::sum);
                }
            }
        }
        return seconds;
    }
}
