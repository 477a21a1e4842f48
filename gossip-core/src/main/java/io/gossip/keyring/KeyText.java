package io.gossip.keyring;

import io.gossip.internal.Internal;
import io.gossip.wire.Bytes;
import io.gossip.wire.Keyring;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HexFormat;

/** Keys in base64, as used by people and in files. Exceptions never contain a key. */
@Internal
public final class KeyText {

    /** The allowed form of a key, for messages to the user. */
    public static final String ALLOWED = "base64 of 16, 24 or 32 random bytes (openssl rand -base64 32)";

    private static final int FINGERPRINT_BYTES = 8;

    private KeyText() {}

    /**
     * Parses a key.
     *
     * @param text base64 of 16, 24 or 32 bytes; surrounding white space is ignored
     * @return the key
     * @throws IllegalArgumentException if it has any other form; the message describes it, for example {@code base64 of
     *     20 bytes}
     */
    public static Bytes parse(String text) {
        byte[] key;
        try {
            key = Base64.getDecoder().decode(text.strip());
        } catch (IllegalArgumentException tellsTooMuch) {
            key = null;
        }
        if (key == null) {
            throw new IllegalArgumentException("not base64");
        }
        if (key.length == 0) {
            throw new IllegalArgumentException("empty");
        }
        if (!Keyring.isKeyLength(key.length)) {
            throw new IllegalArgumentException("base64 of " + key.length + " bytes");
        }
        return Bytes.of(key);
    }

    /**
     * Formats a key.
     *
     * @param key the bytes
     * @return base64 with padding, as written by Go
     */
    public static String of(Bytes key) {
        return Base64.getEncoder().encodeToString(key.toArray());
    }

    /**
     * Identifies a key without revealing it.
     *
     * @param key the bytes
     * @return the first 8 bytes of its SHA-256 hash, in hexadecimal
     */
    public static String fingerprint(Bytes key) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(key.toArray());
            return HexFormat.of().formatHex(hash, 0, FINGERPRINT_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
