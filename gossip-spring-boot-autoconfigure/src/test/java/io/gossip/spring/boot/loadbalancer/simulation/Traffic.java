package io.gossip.spring.boot.loadbalancer.simulation;

import io.gossip.spring.boot.internal.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Callers and the instances of one service, in virtual time. The same seed gives the same calls at the same times,
 * whichever way they are balanced. Times are in seconds.
 */
final class Traffic {

    /** The time that a call takes on a healthy instance, and its status there. */
    record Kind(double seconds, int status) {}

    /** A call; it is good if it succeeded before its timeout. */
    record Call(double start, int instance, double seconds, boolean good) {}

    private record Event(double time, long order, Runnable action) implements Comparable<Event> {

        @Override
        public int compareTo(Event other) {
            return time != other.time ? Double.compare(time, other.time) : Long.compare(order, other.order);
        }
    }

    static final int NO_ZONE = -1;

    private static final double NEWS_SECONDS = 0.05;

    /** All that have ever been started, by their numbers. */
    final List<Instance> instances = new ArrayList<>();

    final List<Caller> callers = new ArrayList<>();
    final SplittableRandom random;
    IntFunction<Kind> kinds = call -> new Kind(0.005, 200);
    double timeout = 1;

    /** What a call to another zone takes longer. */
    double distance;

    /** The share of calls whose end the load balancer never learns. */
    double unreported;

    /** What the load balancer learns of a timeout. */
    Outcome onTimeout = Outcome.FAILED;

    /** The share of their calls that the callers make. */
    double load = 1;

    /** The property {@code zone-overload}; null for the strict preference. */
    Double zoneOverload;

    /** How many callers each zone has. */
    Map<String, Integer> callersByZone = Map.of();

    boolean idempotent = true;
    boolean reporting = true;
    boolean weighted;
    boolean avoiding = true;
    boolean regular = true;

    private final List<Instance> listed = new ArrayList<>();
    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private List<ServiceInstance> members = List.of();
    private List<Call> calls = new ArrayList<>();
    private boolean announcing;
    private long scheduled;
    private double now;

    Traffic(long seed, int instances) {
        random = new SplittableRandom(seed);
        for (int i = 0; i < instances; i++) {
            startInstance();
        }
    }

    static void withSeeds(int instances, Consumer<Traffic> test) {
        for (int seed = 1; seed <= 2; seed++) {
            try {
                test.accept(new Traffic(seed, instances));
            } catch (AssertionError failure) {
                String message = failure.getMessage();
                throw new AssertionError(
                        "Seed " + seed + ": " + message.substring(0, Math.min(message.length(), 300)), failure);
            }
        }
    }

    Instance instance(int number) {
        return instances.get(number);
    }

    /** @param capacity the calls that each instance can answer in a second */
    Traffic limit(double capacity, Instance.Overload overload) {
        for (Instance instance : instances) {
            instance.capacity = capacity;
            instance.overload = overload;
        }
        return this;
    }

    void recover() {
        instances.forEach(Instance::recover);
    }

    /** How many instances the first caller avoids. */
    int avoided() {
        return ((Caller.Starter) callers.get(0)).service.avoided().size();
    }

    Instance startInstance() {
        Instance instance = new Instance(instances.size(), this);
        instances.add(instance);
        listed.add(instance);
        announce();
        return instance;
    }

    /** It serves until the callers know. */
    void stop(Instance instance) {
        listed.remove(instance);
        announce();
    }

    List<Instance> listed() {
        return List.copyOf(listed);
    }

    /** Starts callers that together make this many calls a second. */
    Traffic callers(int count, double rate) {
        for (int i = 0; i < count; i++) {
            caller(NO_ZONE, rate / count);
        }
        return this;
    }

    Traffic caller(int zone, double rate) {
        publish();
        String name = zone == NO_ZONE ? null : "zone" + zone;
        if (name != null) {
            callersByZone = new HashMap<>(callersByZone);
            callersByZone.merge(name, 1, Integer::sum);
        }
        Caller caller = avoiding
                ? new Caller.Starter(this, name, random.split())
                : new Caller.RoundRobin(this, name, random.split());
        callers.add(caller);
        after(random.nextDouble() / rate, () -> call(caller, zone, 1 / rate, 1));
        return this;
    }

    /** Runs for a while, and returns the calls that have begun. */
    List<Call> run(double seconds) {
        calls = new ArrayList<>();
        double end = now + seconds;
        while (events.element().time <= end) {
            Event event = events.remove();
            now = Math.max(now, event.time);
            event.action.run();
        }
        now = end;
        return calls;
    }

    /** Lets time pass in which the callers do nothing, as during a garbage collection. */
    void stall(double seconds) {
        now += seconds;
    }

    void after(double seconds, Runnable action) {
        events.add(new Event(now + seconds, scheduled++, action));
    }

    double now() {
        return now;
    }

    /** Overflows soon, as {@link System#nanoTime} may. */
    long nanos() {
        return Long.MAX_VALUE - 15_000_000_000L + (long) (now * 1e9);
    }

    List<ServiceInstance> members() {
        return members;
    }

    void announce() {
        if (!announcing) {
            announcing = true;
            after(NEWS_SECONDS, this::publish);
        }
    }

    static long reaching(int instance, List<Call> calls) {
        return calls.stream().filter(call -> call.instance == instance).count();
    }

    static long lost(List<Call> calls) {
        return calls.stream().filter(call -> !call.good).count();
    }

    private void publish() {
        announcing = false;
        members = listed.stream().map(Instance::listing).toList();
    }

    private void call(Caller caller, int zone, double gap, int number) {
        after(regular ? gap : gap * random.nextExponential(), () -> call(caller, zone, gap, number + 1));
        if (load == 1 || random.nextDouble() < load) {
            send(caller, zone, kinds.apply(number));
        }
    }

    /** Makes one more call now. */
    void send(Caller caller, int zone, Kind kind) {
        Object call = new Object();
        Instance instance = instances.get(caller.start(call).getPort() - 1);
        Instance.Answer answer = instance.answer(kind, random.nextDouble(), now);
        double seconds = answer.seconds() + (zone == NO_ZONE || zone == instance.zone ? 0 : distance);
        Outcome outcome = seconds > timeout ? onTimeout : Outcome.ofHttpStatus(answer.status());
        calls.add(new Call(now, instance.number, Math.min(seconds, timeout), outcome == Outcome.SUCCEEDED));
        boolean reported = random.nextDouble() >= unreported;
        if (avoiding) {
            after(Math.min(seconds, timeout), () -> {
                if (seconds <= timeout) {
                    instance.served(answer.status());
                }
                if (reported) {
                    caller.end(call, outcome);
                }
            });
        }
    }
}
