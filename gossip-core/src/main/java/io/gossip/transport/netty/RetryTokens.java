package io.gossip.transport.netty;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.quic.Quic;
import io.netty.handler.codec.quic.QuicTokenHandler;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import javax.crypto.KeyGenerator;
import javax.crypto.Mac;

/**
 * Makes a peer prove its address before a QUIC handshake takes any memory (RFC 9000, section 8.1.2), so that packets
 * with forged addresses cannot use up the limits. Netty's own tokens can be forged.
 *
 * <pre>time of issue (8 bytes) | signature (32) | the connection ID that the peer chose first</pre>
 */
final class RetryTokens implements QuicTokenHandler {

    static final long VALID_NANOS = Duration.ofSeconds(10).toNanos();

    private static final String ALGORITHM = "HmacSHA256";
    private static final int SIGNATURE_BYTES = 32;
    private static final int ID_OFFSET = Long.BYTES + SIGNATURE_BYTES;
    private static final int INVALID = -1;

    private final LongSupplier clock;
    private final Predicate<InetSocketAddress> admits;
    private final Mac mac;

    /**
     * Creates tokens with a new secret.
     *
     * @param admits whether a peer that has proven its address may start a handshake now
     */
    RetryTokens(LongSupplier clock, Predicate<InetSocketAddress> admits) {
        this.clock = clock;
        this.admits = admits;
        try {
            this.mac = Mac.getInstance(ALGORITHM);
            mac.init(KeyGenerator.getInstance(ALGORITHM).generateKey());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM lacks " + ALGORITHM, e);
        }
    }

    @Override
    public boolean writeToken(ByteBuf out, ByteBuf id, InetSocketAddress peer) {
        long now = clock.getAsLong();
        out.writeLong(now).writeBytes(sign(now, id, peer)).writeBytes(id.duplicate());
        return true;
    }

    @Override
    public int validateToken(ByteBuf token, InetSocketAddress peer) {
        if (token.readableBytes() <= ID_OFFSET) {
            return INVALID;
        }
        ByteBuf rest = token.duplicate();
        long issued = rest.readLong();
        byte[] signature = ByteBufUtil.getBytes(rest.readSlice(SIGNATURE_BYTES));
        boolean valid =
                MessageDigest.isEqual(signature, sign(issued, rest, peer)) && clock.getAsLong() - issued <= VALID_NANOS;
        return valid && admits.test(peer) ? ID_OFFSET : INVALID;
    }

    @Override
    public int maxTokenLength() {
        return ID_OFFSET + Quic.MAX_CONN_ID_LEN;
    }

    private byte[] sign(long issued, ByteBuf id, InetSocketAddress peer) {
        mac.update(ByteBuffer.allocate(Long.BYTES + 2 * Integer.BYTES)
                .putLong(issued)
                .putInt(peer.getPort())
                .putInt(id.readableBytes())
                .flip());
        mac.update(id.nioBuffer());
        return mac.doFinal(peer.getAddress().getAddress());
    }
}
