package io.gossip.memberlist.internal.link;

import io.gossip.wire.Bytes;
import io.gossip.wire.Keyring;
import io.gossip.wire.PacketKey;
import io.gossip.wire.WireException;
import io.gossip.wire.WireException.Reason;
import io.gossip.wire.WireOutput;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The keys that a node tells at the start of a TLS stream (protocol reference, section 12.5).
 *
 * @param detailed whether it has the form with states and holders. All nodes read the short form of {@link PacketKey}
 */
record KeyGreeting(List<Entry> entries, boolean detailed) {

    static final int MAX_ENTRIES = 40;
    static final int MAX_AUTHORITIES = 16;
    static final long NO_END = Long.MAX_VALUE;
    static final KeyGreeting EMPTY = new KeyGreeting(List.of(), false);

    /** The first byte of the detailed form; the short form starts with a count of at most 16. */
    private static final int DETAILED = 0xFF;

    private static final long OLDEST_MILLIS = PacketKey.OLDEST_SECONDS * 1000;

    /** In the order of their numbers on the wire. */
    enum State {
        /** All holders have access. */
        GOOD,
        /** A holder has lost its access, and the key is being replaced. */
        EXPOSED,
        /** Was exposed, and is no longer accepted. */
        RETIRED,
        /** No packet key, but a shared key that the sender is configured with. */
        SHARED
    }

    /**
     * One key.
     *
     * @param until the second since 1970 in which the first certificate of a holder expires
     * @param authorities the fingerprints of the authorities of its holders
     */
    record Entry(Bytes key, State state, long ageMillis, long until, List<Long> authorities) {

        static Entry shared(Bytes key) {
            return new Entry(key, State.SHARED, OLDEST_MILLIS, NO_END, List.of());
        }

        private static Entry of(PacketKey told) {
            return told.ageSeconds() == PacketKey.OLDEST_SECONDS
                    ? shared(told.key())
                    : new Entry(told.key(), State.GOOD, told.ageSeconds() * 1000, NO_END, List.of());
        }

        /** Does not show the key. */
        @Override
        public String toString() {
            return state + " key, made " + ageMillis + " ms ago";
        }
    }

    /** Leaves out what exceeds the limits, from the end. */
    @SuppressWarnings("EnumOrdinal") // the order is part of the protocol
    ByteBuffer encode() {
        if (!detailed) {
            return PacketKey.encode(entries.stream()
                    .filter(entry -> entry.state != State.RETIRED)
                    .limit(PacketKey.MAX_KEYS)
                    .map(entry -> new PacketKey(entry.key, entry.ageMillis / 1000))
                    .toList());
        }
        WireOutput out = new WireOutput(256);
        out.put(DETAILED);
        out.put(Math.min(entries.size(), MAX_ENTRIES));
        entries.stream().limit(MAX_ENTRIES).forEach(entry -> {
            out.put(entry.state.ordinal());
            out.putLong(Math.min(entry.ageMillis, OLDEST_MILLIS));
            out.putLong(entry.until);
            out.put(entry.key.length());
            out.put(entry.key);
            out.put(Math.min(entry.authorities.size(), MAX_AUTHORITIES));
            entry.authorities.stream().limit(MAX_AUTHORITIES).forEach(out::putLong);
        });
        return out.view();
    }

    /**
     * Decodes either form.
     *
     * @param in the start of a stream; its position moves behind the greeting if that is complete
     * @return null if more bytes are needed
     */
    static @Nullable KeyGreeting decode(ByteBuffer in) throws WireException {
        ByteBuffer rest = in.duplicate();
        if (!rest.hasRemaining() || (rest.get() & 0xFF) != DETAILED) {
            List<PacketKey> keys = PacketKey.decode(in);
            return keys == null
                    ? null
                    : new KeyGreeting(keys.stream().map(Entry::of).toList(), false);
        }
        List<Entry> entries = new ArrayList<>();
        try {
            for (int left = count(rest, MAX_ENTRIES, "packet keys"); left > 0; left--) {
                entries.add(decodeEntry(rest));
            }
        } catch (BufferUnderflowException incomplete) {
            return null;
        }
        in.position(rest.position());
        return new KeyGreeting(entries, true);
    }

    private static Entry decodeEntry(ByteBuffer in) throws WireException {
        int state = in.get() & 0xFF;
        long ageMillis = in.getLong();
        long until = in.getLong();
        int length = in.get() & 0xFF;
        if (state >= State.values().length
                || ageMillis < 0
                || ageMillis > OLDEST_MILLIS
                || !Keyring.isKeyLength(length)) {
            throw new WireException(Reason.MALFORMED, "a packet key with an impossible state, age or length");
        }
        byte[] key = new byte[length];
        in.get(key);
        List<Long> authorities = new ArrayList<>();
        for (int left = count(in, MAX_AUTHORITIES, "authorities of a packet key"); left > 0; left--) {
            authorities.add(in.getLong());
        }
        return new Entry(Bytes.of(key), State.values()[state], ageMillis, until, authorities);
    }

    private static int count(ByteBuffer in, int max, String what) throws WireException {
        int count = in.get() & 0xFF;
        if (count > max) {
            throw new WireException(Reason.TOO_LARGE, count + " " + what);
        }
        return count;
    }
}
