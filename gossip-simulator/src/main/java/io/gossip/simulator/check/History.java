package io.gossip.simulator.check;

import io.gossip.serf.UserEvent;
import io.gossip.simulator.Life;
import io.gossip.wire.Bytes;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** All names and nonces that were ever used, the events that were delivered, and all running processes. */
final class History {

    private final Map<String, NameHistory> nameHistories = new LinkedHashMap<>();
    private final Map<Life, ObservedNode> processes = new LinkedHashMap<>();
    private final Map<InetSocketAddress, ObservedNode> byAddress = new HashMap<>();
    private final Set<Bytes> nonces = new HashSet<>();
    private final Map<String, Set<UserEvent>> delivered = new HashMap<>();

    ObservedNode begun(Life life) {
        ObservedNode process = new ObservedNode(life);
        processes.put(life, process);
        byAddress.put(life.transport().localAddress(), process);
        nameHistories.computeIfAbsent(life.name(), name -> new NameHistory());
        return process;
    }

    void ended(ObservedNode process) {
        byAddress.remove(process.life().transport().localAddress(), process);
        processes.remove(process.life());
    }

    /** What is known about a process, or null if it does not run. */
    @Nullable
    ObservedNode process(Life life) {
        return processes.get(life);
    }

    /** The process that runs at an address, or null. */
    @Nullable
    ObservedNode at(InetSocketAddress address) {
        return byAddress.get(address);
    }

    /** What is known about a name, or null if no process ever had it. */
    @Nullable
    NameHistory nameHistory(String name) {
        return nameHistories.get(name);
    }

    /** Whether no process has used this nonce before; it counts as used from now on. */
    boolean isNew(Bytes nonce) {
        return nonces.add(nonce);
    }

    /** The user events that processes with this name and a snapshot file have delivered, to be continued. */
    Set<UserEvent> deliveredTo(String name) {
        return delivered.computeIfAbsent(name, first -> new HashSet<>());
    }

    /** Number of names that were ever used. */
    int names() {
        return nameHistories.size();
    }
}
