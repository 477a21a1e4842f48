package io.gossip.spring.boot.loadbalancer.internal;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** A seeded simulation of callers, and of instances with queues. Times are in seconds. */
final class Traffic {

    /** The time that a call takes on a healthy instance, and whether it fails there. */
    record Kind(double seconds, boolean fails) {}

    /** A call; it is good if it was answered without an error before its timeout. */
    record Call(double start, int instance, double seconds, boolean good) {}

    /** Works off its calls in order, even those that their callers have given up. */
    static final class Instance {
        final int number;
        final Address address;
        final PriorityQueue<Double> workers = new PriorityQueue<>();
        double failureRate;
        double addedSeconds;
        double slowdown = 1;
        int errorsInARow;
        boolean reportsErrors;

        Instance(int number) {
            this.number = number;
            this.address = new Address("10.0.0.1", number);
        }
    }

    private record Event(double time, long order, Runnable action) {}

    private static final double NEWS_SECONDS = 0.2;

    final List<Instance> instances;
    final List<Call> calls = new ArrayList<>();
    final List<SickInstances> callers = new ArrayList<>();
    final Random random;
    IntFunction<Kind> kinds = call -> new Kind(0.005, false);
    Predicate<Instance> preferred = any -> true;
    double timeout = 1;
    double cancelled;
    boolean idempotent = true;
    boolean reporting = true;
    boolean avoiding = true;
    boolean regular = true;
    int workers = 200;

    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingDouble(Event::time).thenComparingLong(Event::order));
    private long scheduled;
    private double now;

    Traffic(long seed, int instances) {
        this.random = new Random(seed * 0x9E3779B97F4A7C15L);
        this.instances = IntStream.range(0, instances).mapToObj(Instance::new).toList();
    }

    /** Starts callers that together make this many calls a second. */
    Traffic callers(int count, double rate) {
        for (int i = 0; i < count; i++) {
            Caller caller = new Caller(count / rate);
            at(now + random.nextDouble() * count / rate, caller::call);
        }
        return this;
    }

    /** Runs for a while, and returns the calls that have begun. */
    List<Call> run(double seconds) {
        int first = calls.size();
        double end = now + seconds;
        while (events.element().time <= end) {
            Event event = events.remove();
            now = Math.max(now, event.time);
            event.action.run();
        }
        now = end;
        return List.copyOf(calls.subList(first, calls.size()));
    }

    /** Lets time pass in which the callers do nothing, as during a garbage collection. */
    void stall(double seconds) {
        now += seconds;
    }

    /** How often a caller has begun or ceased to avoid an instance, on average. */
    double changes() {
        return callers.stream().mapToLong(SickInstances::version).average().orElseThrow();
    }

    static long reaching(int instance, List<Call> calls) {
        return calls.stream().filter(call -> call.instance == instance).count();
    }

    static double goodShare(List<Call> calls) {
        return (double) calls.stream().filter(Call::good).count() / calls.size();
    }

    private void at(double time, Runnable action) {
        events.add(new Event(time, scheduled++, action));
    }

    /** Overflows soon, as {@link System#nanoTime} may. */
    private long nanos() {
        return Long.MAX_VALUE - 15_000_000_000L + (long) (now * 1e9);
    }

    private void served(Instance instance, boolean failed) {
        instance.errorsInARow = failed ? instance.errorsInARow + 1 : 0;
        boolean report = reporting && instance.errorsInARow >= 5;
        at(now + NEWS_SECONDS, () -> instance.reportsErrors = report);
    }

    private final class Caller {
        private final SickInstances sick = new SickInstances(random::nextDouble, nanos());
        private final double gap;
        private int position = random.nextInt(1000);
        private int sparePosition;
        private int count;
        private final Turns<Instance> turns = new Turns<>(() -> position++, sick::order, any -> 1, 1);
        private final Turns<Instance> spareTurns = new Turns<>(() -> sparePosition++, sick::order, any -> 1, 1);
        private final List<Instance> near = instances.stream().filter(preferred).toList();

        Caller(double gap) {
            this.gap = gap;
            sick.listed(instances.size(), 0);
            if (avoiding) {
                sick.startJudging();
            }
            callers.add(sick);
        }

        void call() {
            at(now + (regular ? gap : gap * random.nextExponential()), this::call);
            Instance instance = choose();
            int id = ++count;
            Kind kind = kinds.apply(id);
            sick.started(instance.address, id, nanos());

            boolean broken = random.nextDouble() < instance.failureRate;
            double begin = instance.workers.size() < workers ? now : Math.max(now, instance.workers.remove());
            double end = begin + (broken ? 0.001 : kind.seconds * instance.slowdown + instance.addedSeconds);
            instance.workers.add(end);
            boolean failed = broken || kind.fails;
            at(end, () -> served(instance, failed));

            boolean good = !failed && end - now <= timeout;
            double seconds = Math.min(end - now, timeout);
            calls.add(new Call(now, instance.number, seconds, good));
            if (random.nextDouble() >= cancelled) {
                Outcome outcome = good ? Outcome.ANSWERED : Outcome.FAILED;
                at(now + seconds, () -> sick.ended(instance.address, id, outcome, nanos()));
            }
        }

        private Instance choose() {
            sick.tick(Traffic.this::nanos);
            boolean believes =
                    instances.stream().filter(any -> any.reportsErrors).count() <= instances.size() / 2;
            Instance next = turns.next(
                    near, any -> sick.admits(any.address, 0, idempotent, believes && any.reportsErrors, nanos()));
            return next != null
                    ? next
                    : spareTurns.next(instances.stream()
                            .filter(any -> sick.reason(any.address) == null)
                            .toList());
        }
    }
}
