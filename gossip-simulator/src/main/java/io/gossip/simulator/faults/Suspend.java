package io.gossip.simulator.faults;

import io.gossip.runtime.Subscription;
import io.gossip.simulator.Life;
import io.gossip.simulator.Simulation;
import io.gossip.virtual.VirtualEventLoop;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Whole hosts stand still. Unlike with a {@link Freeze}, no kernel keeps what is sent to them, so they wake up with their old knowledge.
 *
 * @param targets the hosts
 * @param unnoticed whether the clock of their timers stands still too, as on Linux; otherwise the timers are overdue afterwards
 */
@Syntax("suspend <hosts> [unnoticed]: the hosts stand still, and what is sent to them is lost; with unnoticed,"
        + " their monotonic clocks stop too, so they do not see that time has passed")
record Suspend(Targets targets, boolean unnoticed) implements Fault {

    @Override
    public Subscription begin(Simulation simulation, RandomGenerator random) {
        List<Life> lives = targets.lives(simulation, random);
        Set<InetSocketAddress> away =
                lives.stream().map(life -> life.host().address()).collect(Collectors.toSet());
        Subscription cut =
                Links.obstruct(simulation, Links.cut((from, to) -> away.contains(from) || away.contains(to)));
        List<VirtualEventLoop> loops = lives.stream().map(Life::loop).toList();
        loops.forEach(unnoticed ? VirtualEventLoop::suspend : VirtualEventLoop::pause);
        return () -> {
            cut.close();
            loops.forEach(unnoticed ? VirtualEventLoop::wake : VirtualEventLoop::resume);
        };
    }

    @Override
    public String toString() {
        return RecordText.of(this);
    }
}
