package io.gossip.spring.boot.loadbalancer.simulation;

import io.gossip.spring.boot.discovery.GossipServiceInstance;
import io.gossip.spring.boot.internal.Outcome;
import io.gossip.spring.boot.internal.SelfReport;
import io.gossip.spring.boot.internal.ServedCalls;
import java.util.HashMap;
import java.util.Map;
import java.util.PriorityQueue;
import org.springframework.cloud.client.ServiceInstance;

/** A simulated server with a limited capacity. Times are in seconds. */
final class Instance {

    /** What happens to calls beyond the capacity. */
    enum Overload {
        QUEUE,
        STATUS_503,
        STATUS_429,
        /** They wait for one of a fixed number of workers, each of which is busy for as long as its call takes. */
        WORKERS,
        /** The capacity is a quota for each period. Once it is used up, all calls get 429 until the period ends. */
        QUOTA;

        boolean queues() {
            return this == QUEUE || this == WORKERS;
        }
    }

    record Answer(int status, double seconds) {}

    private static final double REFUSAL_SECONDS = 0.002;

    /** A period of the quota lasts a minute, or longer if it would have fewer calls than this. */
    private static final int MIN_QUOTA = 100;

    final int number;
    boolean ofFallback;
    int zone;
    int weight = 1;

    /** Calls a second, and how many more it takes in a burst. */
    double capacity = 1e6;

    double burst = 10;
    Overload overload = Overload.QUEUE;

    /** The time of an average call, from which the number of workers follows. */
    double usualSeconds = 0.005;

    boolean refuses;

    /** Whether its health check has failed since its start. */
    boolean unready;

    double failureRate;
    double rejectionRate;
    double addedSeconds;

    /** Divides its capacity and multiplies the time of its calls. */
    double slowdown = 1;

    Speed speed = Speed.USUAL;

    /** So many further calls take {@link #coldSeconds} longer. */
    int coldCalls;

    double coldSeconds = 0.3;

    /** After a rest of this length, it is cold for {@link #callsAfterRest} calls. */
    double coolsAfter = Double.POSITIVE_INFINITY;

    int callsAfterRest = 1;

    /** It stands still for this long every six seconds. */
    double stallSeconds;

    private final Traffic traffic;
    private final ServedCalls served;
    private final Map<String, String> reports = new HashMap<>();
    private final PriorityQueue<Double> workersFreeAt = new PriorityQueue<>();
    private long period;
    private int usedQuota;
    private double backlog;
    private double lastCall;
    private boolean reportsErrors;

    Instance(int number, Traffic traffic) {
        this.number = number;
        this.traffic = traffic;
        this.served = new ServedCalls(traffic::nanos);
        served.onAlarm(() -> {
            if (traffic.reporting && !reportsErrors) {
                checkErrors();
            }
        });
    }

    /** Works off a call even if its caller has given up. */
    Answer answer(Traffic.Kind kind, double luck, double now) {
        if (refuses) {
            return new Answer(502, REFUSAL_SECONDS);
        }
        double rate = capacity * speed.average / slowdown;
        if (now - lastCall > coolsAfter) {
            coldCalls = callsAfterRest;
        }
        backlog = Math.max(0, backlog - (now - lastCall) * rate);
        lastCall = now;
        if (luck < failureRate || 1 - luck < rejectionRate) {
            return new Answer(luck < failureRate ? 500 : 401, REFUSAL_SECONDS);
        }
        double waits = overload == Overload.QUEUE ? Math.max(0, backlog - burst) / rate : 0;
        if (overload == Overload.QUOTA ? !takeQuota(now) : !overload.queues() && backlog >= burst) {
            return new Answer(overload == Overload.STATUS_503 ? 503 : 429, REFUSAL_SECONDS);
        }
        if (waits < 3 * traffic.timeout) {
            backlog++;
        }
        double cold = coldCalls > 0 && coldCalls-- > 0 ? coldSeconds : 0;
        double stalls = stallSeconds > 0 ? Math.max(0, stallSeconds - (now + 2 * number) % 6) : 0;
        double begin = now + (overload == Overload.WORKERS ? waitForWorker(now) : waits);
        double work = speed.durationOf(kind.seconds() * slowdown, begin) + addedSeconds + cold + stalls;
        if (overload == Overload.WORKERS) {
            occupyWorker(begin, work, now);
        }
        return new Answer(kind.status(), begin - now + work);
    }

    private boolean takeQuota(double now) {
        double length = Math.max(60, MIN_QUOTA / capacity);
        long current = (long) (now / length);
        usedQuota = current == period ? usedQuota + 1 : 1;
        period = current;
        return usedQuota <= capacity * length;
    }

    private boolean allWorkersHaveACall() {
        return workersFreeAt.size() >= Math.ceil(capacity * usualSeconds);
    }

    private double waitForWorker(double now) {
        return allWorkersHaveACall() ? Math.max(0, workersFreeAt.element() - now) : 0;
    }

    /** A worker gives up a call, and the queue drops one, after three timeouts. */
    private void occupyWorker(double begin, double work, double now) {
        double longest = 3 * traffic.timeout;
        if (begin - now < longest) {
            if (allWorkersHaveACall()) {
                workersFreeAt.remove();
            }
            workersFreeAt.add(begin + Math.min(work, longest));
        }
    }

    /** Whether it has a fault that no caller could mistake for anything else. */
    boolean isSick() {
        return refuses || failureRate == 1 || addedSeconds >= 10 * usualSeconds || isUnhealthy();
    }

    boolean isUnhealthy() {
        return "true".equals(reports.get(SelfReport.UNHEALTHY));
    }

    /** gRPC's connections show this at once. */
    void refuse(boolean on) {
        refuses = on;
        traffic.connectionsChanged();
    }

    void served(int status) {
        served.record(Outcome.ofHttpStatus(status));
    }

    void recover() {
        failureRate = 0;
        rejectionRate = 0;
        addedSeconds = 0;
        slowdown = 1;
        stallSeconds = 0;
        coldCalls = 0;
        coolsAfter = Double.POSITIVE_INFINITY;
    }

    void report(String key, Object value) {
        if (!value.toString().equals(reports.put(key, value.toString()))) {
            traffic.announce();
        }
    }

    ServiceInstance listing(String service) {
        Map<String, String> metadata = new HashMap<>(reports);
        metadata.put("zone", "zone" + zone);
        metadata.put(SelfReport.WEIGHT, Integer.toString(weight));
        return new GossipServiceInstance(new io.gossip.discovery.ServiceInstance(
                "i" + number, service, "10.0.0.1", number + 1, false, metadata, "node-" + number));
    }

    private void checkErrors() {
        reportsErrors = served.isFailing();
        report(SelfReport.FAILING, reportsErrors);
        if (reportsErrors) {
            traffic.after(1, this::checkErrors);
        }
    }
}
