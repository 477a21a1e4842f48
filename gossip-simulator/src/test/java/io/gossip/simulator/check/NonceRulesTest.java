package io.gossip.simulator.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.memberlist.MemberlistConfig;
import io.gossip.simulator.Chance;
import io.gossip.simulator.Simulation;
import io.gossip.simulator.SimulationListener;
import io.gossip.virtual.VirtualNetwork.Packet;
import io.gossip.wire.Bytes;
import io.gossip.wire.FramingConfig;
import io.gossip.wire.Keyring;
import java.util.List;
import org.junit.jupiter.api.Test;

/** S30 compares nonces as a whole: those that only count up in their last bytes are new. */
class NonceRulesTest {

    private static final int LAST_BYTE_OF_NONCE = 12;
    private static final byte ENCRYPTED = 10;
    private static final int STREAM_HEADER_BYTES = 5;

    private final Simulation simulation = encryptedSimulation();
    private final ObservedNode process = new ObservedNode(simulation.addHost().start());
    private final Checker checker = Checker.of(encryptedSimulation());
    private final NonceRules rules = new NonceRules(process, checker);
    private final NonceRules rulesOfAnotherProcess = new NonceRules(process, checker);

    @Test
    void noncesThatDifferOnlyInTheirLastByteAreNew() {
        send(1);
        send(2);

        assertThat(checker.violations()).isEmpty();
    }

    @Test
    void nonceThatAnotherProcessUsedIsNotNew() {
        send(1);
        send(2);
        rulesOfAnotherProcess.sent(packet(1));

        assertThat(checker.violations()).singleElement().returns("S30", Violation::property);
    }

    @Test
    void nonceOfAPacketMustNotBeUsedOnAStream() {
        send(1);
        sendOverStream(2);
        assertThat(checker.violations()).isEmpty();

        sendOverStream(1);
        assertThat(checker.violations()).hasSize(1);
    }

    @Test
    void noncesAreFoundOnRealStreams() {
        Simulation cluster = encryptedSimulation();
        int[] pieces = {0};
        cluster.listen(new SimulationListener() {
            @Override
            public void streamSent(Packet piece) {
                pieces[0]++;
                rules.streamSent(piece);
                rules.streamSent(piece);
            }
        });
        cluster.form(2);

        assertThat(pieces[0]).isPositive();
        assertThat(checker.violations()).as("each one sent twice").hasSize(pieces[0]);
    }

    private void send(int end) {
        rules.sent(packet(end));
    }

    private ObservedPacket packet(int end) {
        byte[] bytes = new byte[40];
        bytes[LAST_BYTE_OF_NONCE] = (byte) end;
        return new ObservedPacket(process, sent(bytes), List.of(), 0);
    }

    private void sendOverStream(int end) {
        byte[] bytes = new byte[40];
        bytes[0] = ENCRYPTED;
        bytes[STREAM_HEADER_BYTES + LAST_BYTE_OF_NONCE] = (byte) end;
        rules.streamSent(sent(bytes));
    }

    private Packet sent(byte[] bytes) {
        return new Packet(
                0, process.life().host().address(), process.life().host().address(), bytes);
    }

    private static Simulation encryptedSimulation() {
        Bytes key = Bytes.of(new byte[16]);
        return new Simulation(new Chance(1), name -> {
            FramingConfig framing = MemberlistConfig.lan(name).build().framing();
            return MemberlistConfig.lan(name).framing(framing.withLabel("x").withKeyring(Keyring.of(List.of(), key)));
        });
    }
}
