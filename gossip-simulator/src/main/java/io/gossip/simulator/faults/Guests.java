package io.gossip.simulator.faults;

import io.gossip.runtime.Subscription;
import io.gossip.simulator.Host;
import io.gossip.simulator.Life;
import io.gossip.simulator.Simulation;
import io.gossip.simulator.internal.Pods;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.random.RandomGenerator;

/**
 * New hosts join for a while, like jobs, or like the pods of a service that is scaled up and down. None of them returns.
 *
 * @param count number of hosts
 * @param pause time from the start of one to that of the next
 * @param stay how long each one runs, unless the fault ends before
 * @param jobs whether they offer no service, if they are pods
 * @param leaving whether they leave in order after their stay; otherwise their hosts go down
 */
@Syntax("guests <count> <pause> <stay> [jobs] [leaving]: new hosts join one after another, and each goes down after its"
        + " stay or when the fault ends; with leaving, a node leaves gracefully after its stay; with jobs, pods offer no"
        + " service")
record Guests(int count, Duration pause, Duration stay, boolean jobs, boolean leaving) implements Fault {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    Guests {
        Checks.between("the number of hosts", count, 1, 100_000);
        Checks.notNegative(pause);
        Checks.notNegative(stay);
    }

    @Override
    public Subscription begin(Simulation simulation, RandomGenerator random) {
        List<Host> seeds = Comeback.seeds(simulation, random);
        List<Host> guests = new ArrayList<>();
        AtomicBoolean ended = new AtomicBoolean();
        for (int i = 0; i < count; i++) {
            simulation.after(pause.multipliedBy(i), () -> {
                if (!ended.get()) {
                    Host host = simulation.addHost();
                    guests.add(host);
                    host.start((jobs ? Pods.JOB : "") + host.name(), seeds, settings -> settings);
                    simulation.after(stay, () -> host.life().ifPresent(this::end));
                }
            });
        }
        return () -> {
            ended.set(true);
            guests.stream().filter(host -> host.life().isPresent()).forEach(Host::powerOff);
        };
    }

    private void end(Life guest) {
        if (leaving) {
            guest.host().leave(TIMEOUT);
        } else {
            guest.host().powerOff();
        }
    }

    @Override
    public String toString() {
        return RecordText.of(this);
    }
}
