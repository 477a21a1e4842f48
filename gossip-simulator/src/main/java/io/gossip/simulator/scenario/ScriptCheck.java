package io.gossip.simulator.scenario;

import io.gossip.runtime.ConfigurationException;
import io.gossip.simulator.faults.FaultScript;
import io.gossip.simulator.faults.Flip;
import io.gossip.simulator.faults.Join;
import io.gossip.simulator.faults.Notation;
import io.gossip.simulator.faults.Targets;
import io.gossip.simulator.faults.TimedFault;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.Arrays;
import java.util.stream.Stream;

/**
 * Rejects a script with a fault that affects more hosts than there can be or an unknown host, or that begins after the end of the run. A
 * share of the hosts, and hosts that are down at the time, are always allowed.
 *
 * <p>A fault is a record, so the hosts of any fault are found among its components.
 */
record ScriptCheck(FaultScript script, int nodes, Duration length) {

    /** @throws ConfigurationException naming the fault, the value and what is allowed */
    void check() {
        for (TimedFault timed : script.faults()) {
            if (timed.at().compareTo(length) >= 0) {
                throw new ConfigurationException(
                        "begin of fault '" + timed.fault() + "'",
                        Notation.duration(timed.at()),
                        "before " + Notation.duration(length) + ", the end of the run");
            }
            long hosts = nodes + joined(timed);
            parts(timed.fault())
                    .filter(Targets.class::isInstance)
                    .map(Targets.class::cast)
                    .forEach(targets -> check(timed, targets, hosts));
        }
    }

    private static void check(TimedFault timed, Targets targets, long hosts) {
        if (targets instanceof Targets.Count some && some.count() > hosts) {
            throw new ConfigurationException(
                    "number of hosts in fault '" + timed + "'",
                    some.count(),
                    "1 to " + hosts + ", as there are no more");
        }
        if (targets instanceof Targets.Named some) {
            for (String name : some.names().stream().sorted().toList()) {
                if (!isHost(name, hosts)) {
                    throw new ConfigurationException("host in fault '" + timed + "'", name, "one of n1 to n" + hosts);
                }
            }
        }
    }

    private static boolean isHost(String name, long hosts) {
        return name.matches("n[1-9]\\d{0,8}") && Integer.parseInt(name.substring(1)) <= hosts;
    }

    /** The number of hosts that may have joined before a fault ends. */
    private long joined(TimedFault timed) {
        return script.faults().stream()
                .filter(other ->
                        timed.isForever() || other.at().compareTo(timed.at().plus(timed.lasts())) <= 0)
                .flatMap(other -> parts(other.fault()))
                .mapToLong(ScriptCheck::joining)
                .sum();
    }

    private static long joining(Object part) {
        if (part instanceof Flip flip && flip.fault() instanceof Join) {
            return Integer.MAX_VALUE; // again and again
        }
        return part instanceof Join join ? join.count() : 0;
    }

    /** A record and all records in it. */
    private static Stream<Object> parts(Object whole) {
        if (!(whole instanceof Record)) {
            return Stream.of(whole);
        }
        return Stream.concat(
                Stream.of(whole),
                Arrays.stream(whole.getClass().getRecordComponents())
                        .flatMap(component -> Stream.ofNullable(value(component, whole)))
                        .flatMap(ScriptCheck::parts));
    }

    private static Object value(RecordComponent component, Object whole) {
        try {
            Method accessor = component.getAccessor();
            accessor.setAccessible(true); // not all faults are public
            return accessor.invoke(whole);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read " + whole, e);
        }
    }
}
