package io.gossip.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@SuppressWarnings("AddressSelection") // literal addresses, to which nothing is sent
class RetryTokensTest {

    private static final InetSocketAddress PEER = new InetSocketAddress("127.0.0.1", 7946);

    private long now;
    private boolean room = true;
    private final RetryTokens tokens = new RetryTokens(() -> now, peer -> room);
    private final ByteBuf id = Unpooled.wrappedBuffer(TestNode.random(16));
    private final ByteBuf token = Unpooled.buffer();

    @BeforeEach
    void issue() {
        tokens.writeToken(token, id, PEER);
    }

    @Test
    void validTokenYieldsTheOriginalConnectionId() {
        assertThat(token.skipBytes(tokens.validateToken(token, PEER))).isEqualTo(id);
    }

    @Test
    void tokenIsValidOnlyForItsAddressAndIssuer() {
        assertThat(tokens.validateToken(token, new InetSocketAddress("127.0.0.2", 7946)))
                .isNegative();
        assertThat(tokens.validateToken(token, new InetSocketAddress("127.0.0.1", 7947)))
                .isNegative();
        assertThat(new RetryTokens(() -> now, peer -> true).validateToken(token, PEER))
                .isNegative();
    }

    @Test
    void tokenExpires() {
        now += RetryTokens.VALID_NANOS + 1;
        assertThat(tokens.validateToken(token, PEER)).isNegative();
    }

    @Test
    void changedOrTruncatedTokenIsRejected() {
        for (int i = 0; i < token.readableBytes(); i++) {
            assertThat(tokens.validateToken(token.copy().setByte(i, token.getByte(i) ^ 1), PEER))
                    .isNegative();
            assertThat(tokens.validateToken(token.slice(0, i), PEER)).isNegative();
        }
    }

    @Test
    void noHandshakeStartsAboveTheLimit() {
        room = false;
        assertThat(tokens.validateToken(token, PEER)).isNegative();
    }
}
