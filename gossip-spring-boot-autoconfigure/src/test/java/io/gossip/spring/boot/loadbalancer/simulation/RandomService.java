package io.gossip.spring.boot.loadbalancer.simulation;

import io.gossip.spring.boot.internal.Outcome;
import io.gossip.spring.boot.internal.SelfReport;
import io.gossip.spring.boot.loadbalancer.simulation.Instance.Overload;
import io.gossip.spring.boot.loadbalancer.simulation.Traffic.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** A service, its callers and what happens to it, all drawn from a seed. */
final class RandomService {

    enum Fault {
        ERRORS,
        SOME_ERRORS,
        REJECTIONS,
        SOME_REJECTIONS,
        HANGING,
        SLOWNESS,
        LESS_CAPACITY,
        SLOWNESS_AFTER_RESTS,
        STALLS,
        FAILED_HEALTH_CHECK,
        FAILED_HEALTH_CHECK_AND_ERRORS,
        BROKEN_CALLER,
        REFUSALS
    }

    /** Enough for two points to be more than a few calls of each caller. */
    private static final int MIN_CALLS = 6_000;

    private static final double MIN_SECONDS = 120;

    final Traffic traffic;
    final double seconds;

    /** The kinds of service that this is one of. */
    final Set<String> kinds = new TreeSet<>();

    /** How often an instance falls sick. Each caller has to find that out each time. */
    int sicknesses;

    /** The percentage of calls that are lost wherever they go. */
    double lostAnyway;

    private final SplittableRandom random;
    private final List<String> words = new ArrayList<>();
    private double latency;
    private final int zones;
    private Overload overload;

    RandomService(long seed, boolean grpc, Caller.Factory balancers) {
        random = new SplittableRandom(seed);
        int size = random.nextBoolean() ? 2 + random.nextInt(3) : (int) between(2, 51);
        double rate = between(1 / 60.0, 1000);
        latency = oneOf(0.005, 0.05, 0.25);
        zones = Math.min(size, oneOf(1, 1, 2, 3));
        int callers = random.nextBoolean() ? 1 : 1 + random.nextInt(20);
        seconds = Math.max(MIN_SECONDS, MIN_CALLS / rate);
        traffic = new Traffic(random.nextLong(), size);
        traffic.balancers = balancers;
        traffic.grpc = grpc;
        say("%d instances get %.3g calls a second for %.0f s.", size, rate, seconds);
        is(callers == 1 ? "one caller" : "several callers");
        is(rate / callers < 1 ? "rare calls" : "frequent calls");
        planZones();
        planKeys();
        double use = planCapacity(rate, callers);
        planCalls();
        if (random.nextInt(6) == 0 && !overload.queues()) {
            planOutage();
        }
        for (int i = oneOf(0, 1, 1, 1, 2, 2, 3); i > 0; i--) {
            planFault();
        }
        switch (random.nextInt(8)) {
            case 0 -> planRollingUpdate();
            case 1 -> planScaling(use);
            case 2 -> planUnreadyInstances();
            default -> {}
        }
        switch (random.nextInt(6)) {
            case 0 -> planRisingLoad();
            case 1 -> planSpikes();
            default -> {}
        }
        switch (random.nextInt(6)) {
            case 0 -> planUnequalSpeeds();
            case 1 -> planDrops("pauses", 0, Math.max(0.2, 4 * latency), seconds / 12);
            case 2 -> planDrops("noisy neighbours", 0.5, seconds / 24, seconds / 5);
            default -> {}
        }
    }

    List<Traffic.Call> run() {
        return traffic.run(seconds);
    }

    @Override
    public String toString() {
        return String.join("\n", words);
    }

    private void planZones() {
        if (zones > 1 && random.nextBoolean()) {
            traffic.zoneOverload = oneOf(1.0, 1.25, 1.25, 2.0);
            say("Zones share the load beyond %.2f times the average.", traffic.zoneOverload);
        }
        is(zones == 1 ? "one zone" : traffic.zoneOverload == null ? "strict zones" : "bounded zones");
    }

    private void planKeys() {
        if (random.nextInt(8) == 0) {
            traffic.keyed = oneOf(0.3, 1.0);
            is("keys");
            say("%.0f %% of the calls have a key.", 100 * traffic.keyed);
        }
    }

    /** The fallback is in another region, and can take all calls unless it refuses them. */
    private void planFallback() {
        boolean refuses = random.nextInt(4) == 0;
        for (int i = 0; i < 2; i++) {
            Instance instance = traffic.startFallback();
            instance.zone = zones;
            instance.refuses = refuses;
        }
        is("fallback");
        say("The service has a fallback%s.", refuses ? ", which refuses connections" : "");
    }

    private void planCalls() {
        double slow = oneOf(0.0, 0.0, 0.1, 0.4);
        double errors = oneOf(0.0, 0.0, 0.0, 0.02, 0.1);
        double notFound = oneOf(0.0, 0.0, 0.2);
        lostAnyway = 100 * (errors + notFound);
        boolean tail = random.nextInt(3) == 0;
        traffic.timeout = Math.max(oneOf(1.0, 5.0, 30.0), latency * (slow > 0 ? 60 : 12));
        traffic.onTimeout = oneOf(Outcome.FAILED, Outcome.ABANDONED);
        traffic.idempotent = random.nextInt(4) > 0;
        traffic.regular = random.nextInt(4) == 0;
        traffic.reporting = random.nextInt(4) > 0;
        traffic.instances.forEach(any -> any.usualSeconds = latency * (1 + 19 * slow));
        SplittableRandom luck = random.split();
        traffic.kinds = call -> {
            double status = luck.nextDouble();
            double spread = tail ? luck.nextExponential() : 0.7 + 0.6 * luck.nextDouble();
            return new Kind(
                    latency * spread * (luck.nextDouble() < slow ? 20 : 1),
                    status < errors ? 500 : status < errors + notFound ? 404 : 200);
        };
        say(
                "Calls are %s, come %s, take %.0f ms%s, and are %s after %.0f s.",
                traffic.idempotent ? "GETs" : "POSTs",
                traffic.regular ? "regularly" : "at random",
                1000 * latency,
                tail ? " with a long tail" : "",
                traffic.onTimeout == Outcome.FAILED ? "timed out" : "cancelled",
                traffic.timeout);
        say(
                "Anywhere, %.0f %% take 20 times as long, %.0f %% get 500, and %.0f %% get 404. Instances %s errors.",
                100 * slow, 100 * errors, 100 * notFound, traffic.reporting ? "report" : "do not report");
    }

    /** Gives each instance the capacity that the busiest one needs, in proportion to its weight, and returns the share in use. */
    private double planCapacity(double rate, int callers) {
        traffic.weighted = random.nextInt(5) == 0;
        traffic.distance = zones == 1 ? 0 : oneOf(0.001, 0.03, 0.2);
        boolean even = random.nextBoolean();
        double[] weights = new double[zones];
        for (Instance instance : traffic.instances) {
            instance.zone = even || instance.number < zones ? instance.number % zones : random.nextInt(zones);
            instance.weight = traffic.weighted ? oneOf(1, 1, 2, 5) : 1;
            weights[instance.zone] += instance.weight;
        }
        if (random.nextInt(8) == 0) {
            planFallback();
        }
        int zonesOfCallers = oneOf(1, zones);
        double[] parts = random.doubles(callers, 0.2, 1).toArray();
        double sum = Arrays.stream(parts).sum();
        double[] loads = new double[zones];
        for (int i = 0; i < callers; i++) {
            traffic.caller(zones == 1 ? Traffic.NO_ZONE : i % zonesOfCallers, rate * parts[i] / sum);
            loads[i % zonesOfCallers] += rate * parts[i] / sum;
        }
        double use = oneOf(0.1, 0.4, 0.6, 0.8, 0.9, 1.1);
        double busiest = IntStream.range(0, zones)
                .mapToDouble(zone -> loads[zone] / weights[zone])
                .max()
                .orElseThrow();
        overload = oneOf(Overload.values());
        is("overload: " + name(overload));
        if (overload.queues()) {
            // A queue needs busy threads, and one that is always beyond its capacity loses all calls in the end anyway.
            use = Math.min(use, 0.9);
            latency = Math.max(latency, use / busiest);
        }
        for (Instance instance : traffic.listed()) {
            instance.capacity = busiest * instance.weight / use;
            instance.burst = Math.max(10, instance.capacity / 2);
            instance.overload = overload;
        }
        say(
                "%d callers in %d of %d zones, %.0f ms apart, use up to %.0f %% of the capacity; beyond it: %s.",
                callers, zonesOfCallers, zones, 1000 * traffic.distance, 100 * use, name(overload));
        say(
                "The instances have the zones %s and the weights %s.",
                traffic.listed().stream().map(any -> any.zone).toList(),
                traffic.listed().stream().map(any -> any.weight).toList());
        return use;
    }

    /** A database is away early in the run, for up to a minute. */
    private void planOutage() {
        double begin = 0.02 * seconds;
        double end = begin + Math.min(60, 0.05 * seconds);
        lostAnyway += 100 * (end - begin) / seconds;
        boolean showsInHealth = random.nextBoolean();
        for (Instance instance : traffic.listed()) {
            during(begin, end, on -> {
                instance.failureRate = on ? 1 : 0;
                instance.report(SelfReport.UNHEALTHY, on && showsInHealth);
            });
        }
        is("earlier outage");
        say("From %.0f to %.0f s, all instances fail%s.", begin, end, showsInHealth ? " and are unhealthy" : "");
    }

    private void during(double begin, double end, Consumer<Boolean> change) {
        traffic.after(begin, () -> change.accept(true));
        traffic.after(end, () -> change.accept(false));
    }

    private void planFault() {
        Fault fault = oneOf(Fault.values());
        List<Instance> all = traffic.listed();
        int count = oneOf(1, 1, 1 + random.nextInt(all.size() / 2), 1 + random.nextInt(all.size()), all.size());
        int first = random.nextInt(all.size());
        List<Instance> hit = zones > 1 && random.nextInt(3) == 0
                ? all.stream().filter(any -> any.zone == first % zones).toList()
                : IntStream.range(first, first + count)
                        .mapToObj(i -> all.get(i % all.size()))
                        .toList();
        double begin = random.nextInt(8) == 0 ? 0 : seconds * random.nextDouble(0.1, 0.6);
        double end = random.nextBoolean() ? seconds : begin + (seconds - begin) * random.nextDouble();
        double delay = Math.max(0.3, 12 * latency);
        double part = oneOf(0.1, 0.3, 0.6);
        int times = oneOf(1, 1, 1, 4);
        double step = (end - begin) / (2 * times - 1);
        sicknesses += times * hit.size();
        is(name(fault));
        is(times > 1 ? "faults that return" : "faults that stay");
        for (Instance instance : hit) {
            // Health checks run every three seconds.
            double lag = random.nextDouble(3);
            Consumer<Boolean> health = on -> traffic.after(lag, () -> instance.report(SelfReport.UNHEALTHY, on));
            Consumer<Boolean> change = switch (fault) {
                case ERRORS -> on -> instance.failureRate = on ? 1 : 0;
                case SOME_ERRORS -> on -> instance.failureRate = on ? part : 0;
                case REJECTIONS -> on -> instance.rejectionRate = on ? 1 : 0;
                case SOME_REJECTIONS -> on -> instance.rejectionRate = on ? part : 0;
                case HANGING -> on -> instance.addedSeconds = on ? 1e6 : 0;
                case SLOWNESS -> on -> instance.addedSeconds = on ? delay : 0;
                case LESS_CAPACITY -> on -> instance.slowdown = on ? 1 / part : 1;
                case SLOWNESS_AFTER_RESTS ->
                    on -> {
                        instance.coolsAfter = on ? 0.5 : Double.POSITIVE_INFINITY;
                        instance.coldCalls = on ? 10 : 0;
                        instance.coldSeconds = delay;
                    };
                case STALLS -> on -> instance.stallSeconds = on ? 0.4 : 0;
                case FAILED_HEALTH_CHECK -> health;
                case FAILED_HEALTH_CHECK_AND_ERRORS -> health.andThen(on -> instance.failureRate = on ? 1 : 0);
                case BROKEN_CALLER -> on -> instance.report(SelfReport.FAILING, on);
                case REFUSALS -> instance::refuse;
            };
            for (int i = 0; i < times; i++) {
                during(begin + 2 * i * step, begin + (2 * i + 1) * step, change);
            }
        }
        say(
                "From %.0f to %.0f s, the instances %s have %s%s%s.",
                begin,
                end,
                hit.stream().map(any -> any.number).toList(),
                name(fault),
                fault.name().startsWith("SOME") || fault == Fault.LESS_CAPACITY ? " (" + part + ")" : "",
                times > 1 ? ", " + times + " times with equal breaks" : "");
    }

    private void planRollingUpdate() {
        double begin = seconds * random.nextDouble(0.1, 0.5);
        double step = seconds * random.nextDouble(0.1, 0.4) / traffic.listed().size();
        double warmUp = oneOf(0.0, 0.0, 20.0);
        for (Instance old : traffic.listed()) {
            traffic.after(begin + old.number * step, () -> {
                startLike(old, warmUp);
                traffic.stop(old);
            });
        }
        is("rolling update");
        say("From %.0f s, a cold instance with a warm-up of %.0f s replaces one every %.1f s.", begin, warmUp, step);
    }

    private void planScaling(double use) {
        double time = seconds * random.nextDouble(0.2, 0.8);
        List<Instance> all = traffic.listed();
        int count = 1 + random.nextInt(all.size() / 2);
        boolean up = random.nextBoolean() || (overload.queues() && use > 0.4);
        is("scaling");
        traffic.after(
                time,
                () -> all.subList(all.size() - count, all.size())
                        .forEach(up ? old -> startLike(old, 0) : traffic::stop));
        say("At %.0f s, the last %d instances %s.", time, count, up ? "get a cold twin" : "stop");
    }

    /** They answer from an empty cache, or with errors, and say so until it is full. */
    private void planUnreadyInstances() {
        double begin = seconds * random.nextDouble(0.1, 0.5);
        double end = begin + (seconds - begin) * random.nextDouble();
        List<Instance> all = traffic.listed();
        int count = 1 + random.nextInt(Math.min(2 * all.size(), 20));
        boolean fails = random.nextBoolean();
        traffic.after(begin, () -> {
            for (int i = 0; i < count; i++) {
                Instance instance = startLike(all.get(i % all.size()), 0);
                Consumer<Boolean> change = on -> {
                    instance.unready = on;
                    instance.failureRate = on && fails ? 1 : 0;
                    instance.report(SelfReport.UNHEALTHY, on);
                };
                change.accept(true);
                traffic.after(end - begin, () -> change.accept(false));
            }
        });
        is("unready instances");
        say(
                "At %.0f s, %d instances start. Until %.0f s, they are unhealthy%s.",
                begin, count, end, fails ? " and fail" : "");
    }

    private void planSpikes() {
        traffic.load = 0.4;
        for (int i = 1; i <= 4; i++) {
            during(0.2 * i * seconds, (0.2 * i + 0.05) * seconds, on -> traffic.load = on ? 1 : 0.4);
        }
        is("spikes");
        say("Four short spikes have this rate of calls; at other times it is 40 %% of that.");
    }

    private void planRisingLoad() {
        is("rising load");
        double time = seconds * random.nextDouble(0.3, 0.7);
        traffic.load = 0.5;
        traffic.after(time, () -> traffic.load = 1);
        say("Until %.0f s, there are half as many calls.", time);
    }

    private void planUnequalSpeeds() {
        double spread = oneOf(0.2, 0.5);
        traffic.listed().forEach(any -> any.speed = Speed.constant(random.nextDouble(1 - spread, 1 + spread)));
        is("unequal speeds");
        say("The speeds of the instances differ from the usual one by up to %.0f %%.", 100 * spread);
    }

    private void planDrops(String kind, double speed, double length, double meanGap) {
        traffic.listed().forEach(any -> any.speed = Speed.withDrops(speed, length, meanGap, seconds, random));
        is(kind);
        say(
                "About every %.0f s, each instance works at %.0f %% of its speed for %.1f s.",
                meanGap, 100 * speed, length);
    }

    private Instance startLike(Instance old, double warmUp) {
        Instance instance = traffic.startInstance();
        instance.zone = old.zone;
        instance.weight = old.weight;
        instance.capacity = old.capacity;
        instance.burst = old.burst;
        instance.overload = old.overload;
        instance.usualSeconds = old.usualSeconds;
        instance.speed = old.speed;
        instance.coldCalls = 60;
        instance.coldSeconds = Math.max(0.3, 12 * latency);
        List<Integer> steps = warmUp > 0 ? List.of(10, 25, 50, 75, 100) : List.of();
        for (int step : steps) {
            traffic.after(warmUp * steps.indexOf(step) / 4, () -> instance.report(SelfReport.WARMTH, step));
        }
        return instance;
    }

    private void is(String kind) {
        kinds.add(kind);
    }

    /** Each order of magnitude is as likely as any other. */
    private double between(double least, double most) {
        return Math.exp(random.nextDouble(Math.log(least), Math.log(most)));
    }

    @SafeVarargs
    private <T> T oneOf(T... all) {
        return all[random.nextInt(all.length)];
    }

    private static String name(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    @SuppressWarnings("AnnotateFormatMethod") // the annotation is not on the class path
    private void say(String format, Object... values) {
        words.add(String.format(Locale.ROOT, format, values));
    }
}
