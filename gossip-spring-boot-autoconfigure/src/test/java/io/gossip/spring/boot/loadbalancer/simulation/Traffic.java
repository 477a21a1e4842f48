package io.gossip.spring.boot.loadbalancer.simulation;

import io.gossip.spring.boot.GossipProperties.Loadbalancer;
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

    /**
     * A call.
     *
     * @param good whether it succeeded before its timeout
     * @param avoidable whether it had no key, and went to an instance that {@linkplain #isAvoidable could have been avoided}
     */
    record Call(double start, int instance, double seconds, boolean good, boolean avoidable) {}

    private record Event(double time, long order, Runnable action) implements Comparable<Event> {

        @Override
        public int compareTo(Event other) {
            return time != other.time ? Double.compare(time, other.time) : Long.compare(order, other.order);
        }
    }

    static final int NO_ZONE = -1;

    private static final String FALLBACK = "inventory-west";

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

    /** The share of calls that have a key. */
    double keyed;

    Caller.Factory balancers = HttpCaller::new;
    List<String> avoidSickExcept = List.of();
    boolean avoidSick = true;
    boolean grpc;
    boolean idempotent = true;
    boolean reporting = true;
    boolean weighted;
    boolean regular = true;

    private final List<Instance> listed = new ArrayList<>();
    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private List<ServiceInstance> members = List.of();
    private List<ServiceInstance> fallback = List.of();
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
        withSeeds(2, instances, test);
    }

    static void withSeeds(int seeds, int instances, Consumer<Traffic> test) {
        for (int seed = 1; seed <= seeds; seed++) {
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

    Instance atPort(int port) {
        return instances.get(port - 1);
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
        return ((HttpCaller) callers.get(0)).service.avoided().size();
    }

    Instance startInstance() {
        Instance instance = new Instance(instances.size(), this);
        instances.add(instance);
        listed.add(instance);
        announce();
        return instance;
    }

    /** Starts an instance of the fallback. The callers get that setting if they start afterwards. */
    Instance startFallback() {
        Instance instance = new Instance(instances.size(), this);
        instance.ofFallback = true;
        instances.add(instance);
        return instance;
    }

    /** Whether an instance is sick, and at least half of the service is well. Instances that were never ready do not count. */
    boolean isAvoidable(Instance instance) {
        if (!instance.isSick() || instance.ofFallback) {
            return false;
        }
        int count = 0;
        int weight = 0;
        boolean anyIsWell = false;
        for (Instance other : listed) {
            int sign = other.unready ? 0 : other.isSick() ? -1 : 1;
            count += sign;
            weight += sign * other.weight;
            anyIsWell |= sign > 0;
        }
        return anyIsWell && count >= 0 && weight >= 0;
    }

    Surroundings surroundings(String zone) {
        Loadbalancer settings = new Loadbalancer(
                true,
                true,
                true,
                avoidSick,
                weighted,
                avoidSickExcept,
                zoneOverload,
                keyed > 0 ? Map.of("inventory", Surroundings.KEY_HEADER) : Map.of(),
                fallback.isEmpty() ? Map.of() : Map.of("inventory", FALLBACK));
        return new Surroundings(
                settings, zone, name -> name.equals(FALLBACK) ? fallback : members, () -> callersByZone, this::nanos);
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
        Caller caller = balancers.create(this, name, random.split());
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

    void connectionsChanged() {
        members = new ArrayList<>(members);
        callers.forEach(Caller::listChanged);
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

    /** Of the time that the calls take; 0 if there is none. */
    static double percentile99(List<Call> calls) {
        double[] sorted = calls.stream().mapToDouble(Call::seconds).sorted().toArray();
        return sorted.length == 0 ? 0 : sorted[(int) (0.99 * sorted.length)];
    }

    private void publish() {
        announcing = false;
        members = listed.stream().map(any -> any.listing("inventory")).toList();
        fallback = instances.stream()
                .filter(any -> any.ofFallback)
                .map(any -> any.listing(FALLBACK))
                .toList();
        callers.forEach(Caller::listChanged);
    }

    private void call(Caller caller, int zone, double gap, int number) {
        after(regular ? gap : gap * random.nextExponential(), () -> call(caller, zone, gap, number + 1));
        if (load == 1 || random.nextDouble() < load) {
            send(caller, zone, kinds.apply(number));
        }
    }

    /** Makes one more call now. */
    void send(Caller caller, int zone, Kind kind) {
        String key = keyed > 0 && random.nextDouble() < keyed ? Integer.toString(random.nextInt(10_000)) : null;
        Caller.Sent sent = caller.send(key);
        Instance instance = sent.instance();
        Instance.Answer answer = instance.answer(kind, random.nextDouble(), now);
        double seconds = answer.seconds() + (zone == NO_ZONE || zone == instance.zone ? 0 : distance);
        Outcome outcome = seconds > timeout ? onTimeout : Outcome.ofHttpStatus(answer.status());
        boolean avoidable = key == null && isAvoidable(instance);
        calls.add(new Call(now, instance.number, Math.min(seconds, timeout), outcome == Outcome.SUCCEEDED, avoidable));
        boolean reported = random.nextDouble() >= unreported;
        if (sent.end() != null) {
            after(Math.min(seconds, timeout), () -> {
                if (seconds <= timeout) {
                    instance.served(answer.status());
                }
                if (reported) {
                    sent.end().accept(outcome);
                }
            });
        }
    }
}
