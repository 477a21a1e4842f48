package io.gossip.simulator.chaos;

import io.gossip.simulator.faults.Fault;
import io.gossip.simulator.faults.FaultScript;
import io.gossip.simulator.faults.TimedFault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Reduces a failing run as far as possible: removes faults (delta debugging, Zeller and Hildebrandt), then nodes, then makes the remaining
 * faults shorter and milder, and repeats this until nothing helps. Each fault has its own stream of random numbers, so removing one does
 * not change the others. The same input gives the same result.
 */
public final class Shrinker {

    private static final int MIN_NODES = 3;
    private static final Duration MIN_DURATION = Duration.ofMillis(10);

    private final int maxRuns;

    /**
     * Creates a shrinker.
     *
     * @param maxRuns maximum number of runs, zero or more; 200 are enough for a script of the {@link ChaosGenerator}
     */
    public Shrinker(int maxRuns) {
        this.maxRuns = maxRuns;
    }

    /** Decides whether a smaller run still fails in the same way. */
    @FunctionalInterface
    public interface Failure {

        /**
         * {@return whether the smaller run fails, which must not depend on chance}
         *
         * @param nodes number of nodes at the start
         * @param script the faults
         */
        boolean fails(int nodes, FaultScript script);
    }

    /**
     * The smallest run that was found.
     *
     * @param nodes number of nodes at the start
     * @param script the faults
     * @param runs number of runs that it took
     */
    public record Smallest(int nodes, FaultScript script, int runs) {}

    /**
     * {@return a smaller run that fails, too; if there were enough runs, no single fault can be removed from it}
     *
     * @param nodes number of nodes at the start
     * @param script the faults, with which the run is known to fail
     * @param failure decides about smaller runs
     */
    public Smallest shrink(int nodes, FaultScript script, Failure failure) {
        Search search = new Search(nodes, script.faults(), failure);
        boolean better = true;
        while (better) {
            better = search.removeFaults();
            better |= search.removeNodes();
            // A milder fault may make another one unnecessary.
            better |= search.weakenFaults();
        }
        return new Smallest(search.nodes, new FaultScript(search.faults), search.runs);
    }

    private record Candidate(int nodes, List<TimedFault> faults) {}

    private final class Search {
        private final Failure failure;
        private final Set<Candidate> good = new HashSet<>();
        private int nodes;
        private List<TimedFault> faults;
        private int runs;

        Search(int nodes, List<TimedFault> faults, Failure failure) {
            this.nodes = nodes;
            this.faults = faults;
            this.failure = failure;
        }

        /** In chunks of all faults, half of them, a quarter and so on, down to single ones. */
        boolean removeFaults() {
            boolean better = false;
            for (int chunk = faults.size(); chunk > 0; chunk /= 2) {
                for (int from = 0; from < faults.size(); ) {
                    List<TimedFault> rest = new ArrayList<>(faults.subList(0, from));
                    rest.addAll(faults.subList(Math.min(from + chunk, faults.size()), faults.size()));
                    if (take(nodes, rest)) {
                        better = true;
                    } else {
                        from += chunk;
                    }
                }
            }
            return better;
        }

        boolean removeNodes() {
            boolean better = false;
            for (int less = nodes - MIN_NODES; less > 0; less /= 2) {
                while (nodes - less >= MIN_NODES && take(nodes - less, faults)) {
                    better = true;
                }
            }
            return better;
        }

        boolean weakenFaults() {
            boolean better = false;
            for (int i = 0; i < faults.size(); i++) {
                while (weaken(i)) {
                    better = true;
                }
            }
            return better;
        }

        private boolean weaken(int index) {
            TimedFault timed = faults.get(index);
            for (TimedFault milder : milder(timed)) {
                List<TimedFault> changed = new ArrayList<>(faults);
                changed.set(index, milder);
                if (take(nodes, changed)) {
                    return true;
                }
            }
            return false;
        }

        private boolean take(int fewerNodes, List<TimedFault> fewerFaults) {
            Candidate candidate = new Candidate(fewerNodes, List.copyOf(fewerFaults));
            if (runs >= maxRuns || good.contains(candidate)) {
                return false;
            }
            runs++;
            if (!failure.fails(candidate.nodes, new FaultScript(candidate.faults))) {
                good.add(candidate);
                return false;
            }
            nodes = candidate.nodes;
            faults = candidate.faults;
            return true;
        }
    }

    private static List<TimedFault> milder(TimedFault timed) {
        List<TimedFault> milder = new ArrayList<>();
        for (int divisor = 8; divisor > 1 && !timed.isForever(); divisor /= 2) {
            Duration shorter = Duration.ofMillis(timed.lasts().toMillis() / divisor);
            if (shorter.compareTo(MIN_DURATION) >= 0) {
                milder.add(new TimedFault(timed.at(), shorter, timed.fault()));
            }
        }
        for (Fault fault : timed.fault().milder()) {
            milder.add(new TimedFault(timed.at(), timed.lasts(), fault));
        }
        return milder;
    }
}
