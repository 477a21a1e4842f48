package io.gossip.benchmarks.codecs;

import io.gossip.wire.WireException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** Example of another cipher than AES-GCM: ChaCha20-Poly1305 with a fixed key of 32 bytes. */
final class ChaCha20 implements SealingCodec.Seal {

    private static final int NONCE_BYTES = 12;

    private final SecureRandom nonces = new SecureRandom();
    private final SecretKeySpec key;

    ChaCha20(byte[] key) {
        this.key = new SecretKeySpec(key, "ChaCha20");
    }

    @Override
    public byte[] close(byte[] message) {
        byte[] nonce = new byte[NONCE_BYTES];
        nonces.nextBytes(nonce);
        try {
            byte[] encrypted = cipher(Cipher.ENCRYPT_MODE, nonce).doFinal(message);
            return ByteBuffer.allocate(NONCE_BYTES + encrypted.length)
                    .put(nonce)
                    .put(encrypted)
                    .array();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("ChaCha20-Poly1305 failed to encrypt", e);
        }
    }

    @Override
    public byte[] open(byte[] sealed) throws WireException {
        if (sealed.length < NONCE_BYTES) {
            throw new WireException(WireException.Reason.ENCRYPTION, "too short to be encrypted");
        }
        try {
            return cipher(Cipher.DECRYPT_MODE, sealed).doFinal(sealed, NONCE_BYTES, sealed.length - NONCE_BYTES);
        } catch (GeneralSecurityException e) {
            throw new WireException(WireException.Reason.ENCRYPTION, "the key does not decrypt it");
        }
    }

    private Cipher cipher(int mode, byte[] nonce) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("ChaCha20-Poly1305");
        cipher.init(mode, key, new IvParameterSpec(nonce, 0, NONCE_BYTES));
        return cipher;
    }
}
