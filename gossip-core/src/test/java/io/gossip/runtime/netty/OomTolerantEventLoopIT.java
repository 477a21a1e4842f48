package io.gossip.runtime.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.transport.netty.NettyTransport;
import io.gossip.transport.netty.NettyTransportConfig;
import io.netty.channel.DefaultSelectStrategyFactory;
import io.netty.channel.SelectStrategy;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.spi.SelectorProvider;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class OomTolerantEventLoopIT {

    private final AtomicBoolean full = new AtomicBoolean();

    private final SelectStrategy selecting = (selectNow, hasTasks) -> {
        if (full.getAndSet(false)) {
            throw new OutOfMemoryError("expected in this test");
        }
        return DefaultSelectStrategyFactory.INSTANCE.newSelectStrategy().calculateStrategy(selectNow, hasTasks);
    };

    @Test
    void aShortageOfMemoryInNettyBreaksTheNodeButItsPortCanBeFreed() throws IOException {
        OomTolerantEventLoop thread = new OomTolerantEventLoop(
                null,
                task -> new Thread(task).start(),
                NioIoHandler.newFactory(SelectorProvider.provider(), () -> selecting));
        NettyEventLoop loop = new NettyEventLoop(thread);
        InetAddress loopback = InetAddress.getLoopbackAddress();
        int port = NettyTransport.bind(loop, new InetSocketAddress(loopback, 0), NettyTransportConfig.defaults())
                .localAddress()
                .getPort();

        full.set(true);
        loop.execute(() -> {});

        await().untilAsserted(() -> assertThat(loop.failure()).containsInstanceOf(OutOfMemoryError.class));
        assertThat(new NettyEventLoop(thread).failure()).as("of a later node").isEmpty();
        thread.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
        new ServerSocket(port, 1, loopback).close();
    }
}
