package io.gossip.simulator.faults;

import io.gossip.runtime.Subscription;
import io.gossip.simulator.Host;
import io.gossip.simulator.Life;
import io.gossip.simulator.Simulation;
import io.gossip.transport.Transport;
import io.gossip.virtual.VirtualTransport;
import io.gossip.wire.Bytes;
import io.gossip.wire.Compound;
import io.gossip.wire.FramingConfig;
import io.gossip.wire.Message.Ping;
import io.gossip.wire.MessageCodec;
import io.gossip.wire.PacketFraming;
import io.gossip.wire.WireOutput;
import java.net.InetSocketAddress;
import java.util.Collections;
import java.util.random.RandomGenerator;

/**
 * An outsider that knows label and key sends nodes a packet with many messages, all of them pings.
 *
 * @param targets the hosts of the nodes
 * @param parts number of messages in the packet, up to the limit of 255
 */
@Syntax("crowd <hosts> <parts>: a program that is no member, but has the key, sends the nodes packets that are"
        + " crowded with this many messages, up to 255")
public record Crowd(Targets targets, int parts) implements Fault {

    private static final Transport.SendListener IGNORED = new Transport.SendListener() {
        @Override
        public void sent() {}

        @Override
        public void failed(Throwable cause) {}
    };

    /**
     * Checks the values.
     *
     * @param targets the hosts of the nodes
     * @param parts 1 to 255
     */
    public Crowd {
        Checks.between("the number of messages in a packet", parts, 1, Compound.MAX_PARTS);
    }

    @Override
    public Subscription begin(Simulation simulation, RandomGenerator random) {
        InetSocketAddress address = simulation.addStranger().address();
        VirtualTransport outsider =
                simulation.network().bind(address.getAddress().getHostAddress(), Host.PORT);
        for (Life life : targets.lives(simulation, random)) {
            FramingConfig layers = life.config().framing();
            MessageCodec codec = layers.codec().create(layers.limits());
            WireOutput ping = new WireOutput(0);
            codec.encodePacket(new Ping(random.nextInt() & 0xFFFFFFFFL, life.name(), null, ""), ping);
            WireOutput packet = new WireOutput(0);
            Compound.write(Collections.nCopies(parts, Bytes.of(ping.view())), packet);
            outsider.send(
                    life.host().address(),
                    new PacketFraming(layers, codec, random).seal(packet.view(), false),
                    IGNORED);
        }
        return () -> outsider.close(() -> {});
    }

    @Override
    public String toString() {
        return RecordText.of(this);
    }
}
