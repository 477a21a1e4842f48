package io.gossip.benchmarks.longrun;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.FutureTask;

/** Does one random thing after another to a cluster, and samples the processes that it leaves alone. */
final class LongRun {

    /** The callers' first calls load classes and open channels, and belong to no event. */
    private static final Duration WARM_UP = Duration.ofSeconds(15);
    /** After each event, so that its late effects are not counted for the next one. */
    private static final Duration PAUSE = Duration.ofSeconds(3);

    private static final Duration BETWEEN_SAMPLES = Duration.ofSeconds(30);

    private final Cluster cluster = new Cluster();
    private final Random random;
    private volatile boolean ended;

    private LongRun(long seed) {
        this.random = new Random(seed);
    }

    /** Takes the minutes and the random seed. */
    public static void main(String[] args) throws Exception {
        try {
            new LongRun(Long.parseLong(args[1])).run(Duration.ofMinutes(Long.parseLong(args[0])));
        } finally {
            ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly);
        }
    }

    private void run(Duration duration) throws Exception {
        cluster.start();
        Thread.sleep(WARM_UP.toMillis());
        FutureTask<Void> sampling = new FutureTask<>(this::keepSampling, null);
        Thread sampler = new Thread(sampling, "sampler");
        sampler.setDaemon(true);
        sampler.start();

        long start = System.currentTimeMillis();
        long began = start;
        while (began - start < duration.toMillis() && !sampling.isDone()) {
            Event event = cause(Event.Kind.draw(random), began);
            event.write();
            System.err.printf("%5d s  %s: %s%n", (began - start) / 1000, event.kind(), event.detail());
            began = event.ended();
        }
        ended = true;
        sampling.get();
    }

    private Event cause(Event.Kind kind, long began) throws IOException, InterruptedException {
        String service = Cluster.SERVICES.get(random.nextInt(Cluster.SERVICES.size()));
        int index = random.nextInt(Cluster.REPLICAS);
        int replaced = 0;
        String detail = switch (kind) {
            case DEPLOYMENT -> {
                cluster.deploy(service);
                replaced = Cluster.REPLICAS;
                yield service;
            }
            case KILL -> {
                Server victim = cluster.remove(service, index);
                victim.kill();
                replaced++;
                yield victim.name() + ", replaced by " + cluster.add(service).name();
            }
            case FREEZE -> {
                int seconds = 1 + random.nextInt(25);
                Server victim = cluster.instance(service, index);
                victim.freeze(seconds);
                yield victim.name() + " for " + seconds + " s";
            }
            case KEY_CHANGE -> "at attempt " + cluster.changeKey();
            case AGENT_RESTART -> {
                boolean kill = random.nextBoolean();
                cluster.replaceSecondAgent(kill);
                yield kill ? "killed" : "stopped";
            }
        };
        Thread.sleep(PAUSE.toMillis());
        return new Event(began, System.currentTimeMillis(), kind, replaced, detail);
    }

    private void keepSampling() {
        try {
            for (; !ended; Thread.sleep(BETWEEN_SAMPLES.toMillis())) {
                for (Server server : cluster.permanent()) {
                    if (server.name().equals(Cluster.AGENT)) {
                        use(server);
                    }
                    Sample.take(server).write();
                }
            }
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException("A process that is never restarted does not answer", e);
        }
    }

    /** Asks what an operator, Prometheus and a Eureka client would, so that the agent builds its answers. */
    private static void use(Server agent) throws IOException, InterruptedException {
        for (String path : List.of("/actuator/gossip", "/actuator/gossiptargets")) {
            agent.get(Server.PORT, path);
        }
        for (String path : List.of("/eureka/apps", "/eureka/apps/delta")) {
            agent.get(Cluster.EUREKA_PORT, path);
        }
    }
}
