package io.gossip.benchmarks.failover;

import io.gossip.benchmarks.common.Child;
import io.gossip.benchmarks.common.Processes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A {@link Host}, as the benchmark sees it. */
final class HostProcess {

    /** An instance in a host. */
    record RemoteInstance(HostProcess host, int port) {

        String address() {
            return "127.0.0.1:" + port;
        }

        void become(Instance.Condition condition) {
            host.ask("become", address(), condition.name());
        }

        /** Lets it work like one of these machines. */
        void limit(Workers.Machines machines, int number) {
            host.ask("limit", address(), machines.name(), Integer.toString(number));
        }

        List<Long> arrivalsSince(long millis) {
            return items(host.ask("arrivals", address(), Long.toString(millis)))
                    .map(Long::valueOf)
                    .toList();
        }
    }

    /** A caller in a host. */
    record RemoteCaller(HostProcess host, String name) {

        void start(int perSecond) {
            host.ask("start", name, Integer.toString(perSecond));
        }

        void callAtRandom(int calls, int seconds, long seed) {
            host.ask("random", name, Integer.toString(calls), Integer.toString(seconds), Long.toString(seed));
        }

        void stop() {
            host.ask("stop", name);
        }

        long time(int calls) {
            return Long.parseLong(host.ask("time", name, Integer.toString(calls)));
        }

        List<Call> callsEndedSince(long millis) {
            return items(host.ask("calls", name, Long.toString(millis)))
                    .map(Call::parse)
                    .toList();
        }
    }

    private final Child child;
    private final AtomicInteger callers = new AtomicInteger();

    HostProcess(Child child) {
        this.child = child;
    }

    void signal(String signal) {
        try {
            Processes.signal(signal, List.of(child.process()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Otherwise the next collections would copy the applications that have just started, and pause calls for up to 40 ms. */
    void collectGarbage() {
        ask("collect", "garbage");
    }

    RemoteInstance instance(String service, int port, List<String> properties) {
        RemoteInstance instance = new RemoteInstance(this, port);
        ask(
                List.of("instance", instance.address(), "spring.application.name=" + service, "server.port=" + port),
                properties);
        return instance;
    }

    /** A Spring application that calls a service by its name. */
    RemoteCaller balancedCaller(String service, List<String> properties) {
        String name = "caller" + callers.incrementAndGet() + "-of-" + service;
        ask(List.of("balanced", name, service, "spring.application.name=" + name), properties);
        return new RemoteCaller(this, name);
    }

    RemoteCaller directCaller(String address) {
        return caller("direct", address);
    }

    RemoteCaller finagleCaller(List<RemoteInstance> instances) {
        return caller("finagle", instances.stream().map(RemoteInstance::address).collect(Collectors.joining(",")));
    }

    private RemoteCaller caller(String kind, String target) {
        String name = kind + callers.incrementAndGet();
        ask(kind, name, target);
        return new RemoteCaller(this, name);
    }

    private void ask(List<String> words, List<String> properties) {
        ask(Stream.concat(words.stream(), properties.stream()).toArray(String[]::new));
    }

    private String ask(String... words) {
        try {
            return child.ask(String.join("\t", words));
        } catch (IOException e) {
            throw new UncheckedIOException("'" + words[0] + " " + words[1] + "' has failed", e);
        }
    }

    private static Stream<String> items(String reply) {
        return Stream.of(reply.split(",")).filter(item -> !item.isEmpty());
    }
}
