package io.gossip.simulator.faults;

import io.gossip.simulator.Host;
import io.gossip.simulator.Life;
import io.gossip.simulator.Simulation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/** The hosts that a fault hits: a share or a number of the running hosts, chosen at random, or certain hosts. */
public sealed interface Targets {

    /**
     * {@return the chosen hosts: different ones with a running process, in the order of all hosts}
     *
     * @param simulation the cluster
     * @param random the source of randomness
     */
    List<Host> pick(Simulation simulation, RandomGenerator random);

    /**
     * {@return the processes of the chosen hosts, in the order of all hosts}
     *
     * @param simulation the cluster
     * @param random the source of randomness
     */
    default List<Life> lives(Simulation simulation, RandomGenerator random) {
        return pick(simulation, random).stream()
                .map(Host::life)
                .flatMap(Optional::stream)
                .toList();
    }

    /** {@return fewer hosts: about half of them; empty if there can be no fewer} */
    default Optional<Targets> fewer() {
        return Optional.empty();
    }

    /**
     * A share of the running hosts, rounded down, but at least one.
     *
     * @param fraction above 0, at most 1
     */
    record Share(double fraction) implements Targets {

        /**
         * Checks the value.
         *
         * @param fraction above 0, at most 1
         */
        public Share {
            if (!(fraction > 0 && fraction <= 1)) {
                throw new IllegalArgumentException(
                        "the share of hosts is " + fraction + ", but must be above 0 and at most 1");
            }
        }

        @Override
        public List<Host> pick(Simulation simulation, RandomGenerator random) {
            List<Host> running = running(simulation);
            return draw(running, Math.max(1, (int) (fraction * running.size())), random);
        }

        @Override
        public Optional<Targets> fewer() {
            return Optional.of(fraction > 0.1 ? new Share(Math.ceil(fraction * 50) / 100) : new Count(1));
        }

        @Override
        public String toString() {
            return Notation.percent(fraction);
        }
    }

    /**
     * A number of running hosts, or all if there are fewer.
     *
     * @param count 1 or more
     */
    record Count(int count) implements Targets {

        /**
         * Checks the value.
         *
         * @param count 1 or more
         */
        public Count {
            if (count < 1) {
                throw new IllegalArgumentException("the number of hosts is " + count + ", but must be 1 or more");
            }
        }

        @Override
        public List<Host> pick(Simulation simulation, RandomGenerator random) {
            return draw(running(simulation), count, random);
        }

        @Override
        public Optional<Targets> fewer() {
            return count > 1 ? Optional.of(new Count(count / 2)) : Optional.empty();
        }

        @Override
        public String toString() {
            return Integer.toString(count);
        }
    }

    /**
     * Certain hosts, unless they are down.
     *
     * @param names the names of these hosts, at least one
     */
    record Named(Set<String> names) implements Targets {

        /**
         * Copies the names.
         *
         * @param names at least one
         */
        public Named {
            if (names.isEmpty()) {
                throw new IllegalArgumentException("there must be at least one host");
            }
            names = Set.copyOf(names);
        }

        @Override
        public List<Host> pick(Simulation simulation, RandomGenerator random) {
            return running(simulation).stream()
                    .filter(host -> names.contains(host.name()))
                    .toList();
        }

        @Override
        public Optional<Targets> fewer() {
            return names.size() == 1
                    ? Optional.empty()
                    : Optional.of(new Named(Set.copyOf(
                            names.stream().sorted().limit(names.size() / 2).toList())));
        }

        @Override
        public String toString() {
            return String.join(",", names.stream().sorted().toList());
        }
    }

    private static List<Host> running(Simulation simulation) {
        return simulation.running().stream().map(Life::host).toList();
    }

    /** The first steps of a Fisher-Yates shuffle, back in the order of all hosts. */
    private static List<Host> draw(List<Host> from, int count, RandomGenerator random) {
        List<Host> pool = new ArrayList<>(from);
        int drawn = Math.min(count, pool.size());
        for (int i = 0; i < drawn; i++) {
            Collections.swap(pool, i, i + random.nextInt(pool.size() - i));
        }
        return pool.subList(0, drawn).stream()
                .sorted(Comparator.comparingInt(Host::index))
                .toList();
    }
}
