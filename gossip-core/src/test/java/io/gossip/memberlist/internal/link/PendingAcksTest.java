package io.gossip.memberlist.internal.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.wire.Bytes;
import io.gossip.wire.Message;
import io.gossip.wire.Message.Ack;
import io.gossip.wire.Message.Nack;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class PendingAcksTest {

    private final List<Integer> draws = new ArrayList<>();
    private final PendingAcks pendingAcks = new PendingAcks(new RandomGenerator() {
        private final Iterator<Integer> next = List.of(-1, 7, 7, 7, 8).iterator();

        @Override
        public long nextLong() {
            throw new AssertionError("32 bits are enough");
        }

        @Override
        public int nextInt() {
            int drawn = next.next();
            draws.add(drawn);
            return drawn;
        }
    });

    @Test
    void numbersAreAsRandomAsTheirSource() {
        assertThat(pendingAcks.newNumber()).isEqualTo(Message.MAX_UINT32);
        assertThat(pendingAcks.newNumber()).isEqualTo(7);
        assertThat(draws).containsExactly(-1, 7);
    }

    @Test
    void pingsThatWaitHaveDifferentNumbers() {
        pendingAcks.newNumber();
        long first = pendingAcks.newNumber();
        pendingAcks.register(first, ack -> {});
        assertThat(pendingAcks.newNumber()).isEqualTo(8);
        assertThat(draws).containsExactly(-1, 7, 7, 7, 8);
    }

    @Test
    void answersReachThePingWithTheirNumberUntilItIsOver() {
        List<String> heard = new ArrayList<>();
        pendingAcks.register(7, new PendingAcks.Listener() {
            @Override
            public void acked(Ack ack) {
                heard.add("ack");
            }

            @Override
            public void nacked() {
                heard.add("nack");
            }
        });
        pendingAcks.nacked(new Nack(7));
        pendingAcks.nacked(new Nack(8));
        pendingAcks.acked(new Ack(8, Bytes.EMPTY));
        pendingAcks.acked(new Ack(7, Bytes.EMPTY));
        pendingAcks.remove(7);
        pendingAcks.acked(new Ack(7, Bytes.EMPTY));
        assertThat(heard).containsExactly("nack", "ack");
    }
}
