package io.gossip.spring.boot.loadbalancer.simulation;

import io.gossip.spring.boot.grpc.FakeChannel;
import io.gossip.spring.boot.internal.Outcome;
import io.gossip.spring.boot.loadbalancer.internal.BalancedService;
import io.grpc.ConnectivityState;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.List;
import java.util.SplittableRandom;

/** A channel with the starter's policy, whose connections show at once whether an instance refuses them. */
final class GrpcCaller implements Caller {

    private static final Metadata.Key<String> KEY =
            Metadata.Key.of(Surroundings.KEY_HEADER, Metadata.ASCII_STRING_MARSHALLER);

    private final Traffic traffic;
    private final BalancedService service;
    private final FakeChannel channel;
    private boolean outdated = true;

    GrpcCaller(Traffic traffic, String zone, SplittableRandom random) {
        this.traffic = traffic;
        service = traffic.surroundings(zone).services(random).grpc("inventory", () -> zone);
        channel = new FakeChannel(
                service,
                port -> traffic.atPort(port).refuses ? ConnectivityState.TRANSIENT_FAILURE : ConnectivityState.READY);
    }

    @Override
    public void listChanged() {
        outdated = true;
    }

    @Override
    public Sent send(String key) {
        if (outdated) {
            outdated = false;
            channel.list(
                    service.listed(),
                    service.failover() == null
                            ? List.of()
                            : service.failover().fallback().listed());
            channel.checkConnections();
        }
        Metadata headers = new Metadata();
        if (key != null) {
            headers.put(KEY, key);
        }
        FakeChannel.Attempt attempt = channel.call(headers);
        return attempt.port() == FakeChannel.FAILS
                ? new Sent(traffic.atPort(service.listed().get(0).getPort()))
                : new Sent(
                        traffic.atPort(attempt.port()),
                        outcome -> attempt.tracer().streamClosed(statusOf(outcome)));
    }

    private static Status statusOf(Outcome outcome) {
        return switch (outcome) {
            case SUCCEEDED -> Status.OK;
            case REJECTED -> Status.NOT_FOUND;
            case SHED -> Status.RESOURCE_EXHAUSTED;
            case ABANDONED -> Status.CANCELLED;
            case FAILED, UNSENT -> Status.UNAVAILABLE;
        };
    }
}
