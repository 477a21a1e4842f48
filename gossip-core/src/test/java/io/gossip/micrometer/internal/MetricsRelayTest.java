package io.gossip.micrometer.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.testing.Allocation;
import io.gossip.testing.RecordedLog;
import io.gossip.wire.NodeState;
import io.gossip.wire.WireException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class MetricsRelayTest {

    private final List<String> received = new ArrayList<>();
    private final MemberlistMetrics meters = (MemberlistMetrics) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {MemberlistMetrics.class}, (proxy, method, arguments) -> {
                received.add(call(method, arguments == null ? new Object[0] : arguments));
                return null;
            });
    private final Queue<Runnable> thread = new ArrayDeque<>();
    private final MetricsRelay relay = new MetricsRelay(meters, thread::add, false);

    @Test
    void passesOnEveryKindOfReportInOrderButNotOnTheCallingThread() throws ReflectiveOperationException {
        List<String> sent = new ArrayList<>();
        for (Method method : MemberlistMetrics.class.getMethods()) {
            Object[] arguments = new Object[method.getParameterCount()];
            Arrays.setAll(arguments, i -> sample(method.getParameterTypes()[i], sent.size() + i));
            method.invoke(relay, arguments);
            sent.add(call(method, arguments));
        }
        assertThat(received).isEmpty();

        runThread();
        assertThat(received).isEqualTo(sent);
    }

    @Test
    void keepsReportsWhileItIsPaused() {
        MetricsRelay paused = new MetricsRelay(meters, thread::add, true);
        paused.died();
        paused.flush();
        runThread();
        assertThat(received).isEmpty();

        paused.resume();
        runThread();
        assertThat(received).containsExactly("died[]");
    }

    @Test
    void dropsSamplesButKeepsTheLatestStatesIfTooManyReportsWait() {
        for (int i = 0; i < ReportQueue.MAX_WAITING + 3; i++) {
            relay.packetSent(1);
        }
        relay.nodesCounted(NodeState.ALIVE, 2);
        relay.nodesCounted(NodeState.DEAD, 1);
        relay.healthScore(4);
        relay.closed();
        relay.nodesCounted(NodeState.ALIVE, 1);

        try (RecordedLog log = new RecordedLog()) {
            runThread();
            assertThat(log.messagesOf("ReportQueue")).singleElement().asString().contains("lack 3 measurements");
        }
        assertThat(received.subList(ReportQueue.MAX_WAITING, received.size()))
                .containsExactly("nodesCounted[DEAD, 1]", "healthScore[4]", "closed[]", "nodesCounted[ALIVE, 1]");

        relay.died();
        runThread();
        assertThat(received).last().isEqualTo("died[]");
    }

    @Test
    void aMeterThatFailsCostsNoOtherReportAndIsLoggedRarely() {
        MetricsRelay failing = new MetricsRelay(
                new MemberlistMetrics() {
                    @Override
                    public void packetSent(int bytes) {
                        throw new AssertionError("thrown on purpose");
                    }

                    @Override
                    public void died() {
                        received.add("died");
                    }
                },
                thread::add,
                false);
        for (int i = 0; i < 1000; i++) {
            failing.packetSent(1);
        }
        failing.died();

        try (RecordedLog log = new RecordedLog()) {
            runThread();
            assertThat(log.messagesOf("ReportQueue")).hasSize(10);
        }
        assertThat(received).containsExactly("died");
    }

    @Test
    void aPacketCostsNoMemory() {
        MetricsRelay idle = new MetricsRelay(MemberlistMetrics.NONE, thread::add, false);
        Runnable packets = () -> {
            for (int i = 0; i < 10_000; i++) {
                idle.packetSent(1400);
                idle.packetReceived(1400);
            }
            runThread();
        };
        packets.run(); // the two buffers grow in turn
        assertThat(Allocation.of(packets)).as("for 20,000 packets").isLessThan(1000);
    }

    private void runThread() {
        while (!thread.isEmpty()) {
            thread.remove().run();
        }
    }

    private static Object sample(Class<?> type, int number) {
        if (type == int.class) {
            return number;
        }
        if (type == long.class) {
            return 5_000_000_000L + number;
        }
        return type == NodeState.class ? NodeState.SUSPECT : WireException.Reason.CHECKSUM;
    }

    private static String call(Method method, Object[] arguments) {
        return method.getName() + Arrays.toString(arguments);
    }
}
