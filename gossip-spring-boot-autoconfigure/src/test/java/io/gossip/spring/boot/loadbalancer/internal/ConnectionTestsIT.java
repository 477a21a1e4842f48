package io.gossip.spring.boot.loadbalancer.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.boot.loadbalancer.internal.ConnectionTests.Result;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ConnectionTestsIT {

    @Test
    void sendsNothingAndClosesTheConnection() throws IOException {
        try (ServerSocket instance = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            CompletableFuture<Result> test =
                    new ConnectionTests(true).test(new InstanceAddress("127.0.0.1", instance.getLocalPort()));

            try (Socket connection = instance.accept()) {
                assertThat(connection.getInputStream().read()).isEqualTo(-1);
            }
            assertThat(test.join()).isNotEqualTo(Result.REFUSED);
        }
    }

    /** The JDK takes this spelling for 127.0.0.1, but the class does not, so no other host is needed. */
    @Test
    void leavesOtherHostsAloneInAnApplicationsTests() {
        InstanceAddress elsewhere = new InstanceAddress("2130706433", 1);

        assertThat(new ConnectionTests(true).test(elsewhere)).isCompletedWithValue(Result.UNKNOWN);
    }
}
