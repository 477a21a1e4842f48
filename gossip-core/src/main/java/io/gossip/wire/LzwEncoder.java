package io.gossip.wire;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Compresses in the same way as Go's {@code compress/lzw}: least significant bit first, literals of 8 bits, codes of 9
 * to 12 bits (protocol reference, section 5.5).
 *
 * <p>The known strings are in a hash table. A string consists of its parent's string and one more byte; an entry stores
 * both, and the string's own code, in one number. Only the part of the table that the input can fill to a half is used,
 * and cleared for a new start: a packet of 60 bytes does not need 4096 codes. The memory grows with the longest input
 * so far, up to 32 KiB.
 */
final class LzwEncoder {

    private static final int NONE = 0;
    private static final int MIN_SLOTS = 64;

    /** 2^32 divided by the golden ratio, which spreads neighbouring numbers over the upper bits. */
    private static final int SPREAD = 0x9E3779B9;

    private final WireOutput out;

    /** Strings, each as its parent's code, its last byte and its own code: 12, 8 and 12 bits. */
    private int[] strings = new int[0];

    // The state of one run.
    private int slots;
    private int hashShift;
    private int width;
    private int highest;
    private int limit;
    private long bits;
    private int bitCount;

    LzwEncoder(WireOutput out) {
        this.out = out;
    }

    /** Appends the compressed form. Stops and returns false when it exceeds the given number of bytes. */
    boolean encode(ByteBuffer in, int maxLength) {
        int start = out.length();
        int end = in.limit();
        bits = 0;
        bitCount = 0;
        makeRoomFor(in.remaining());
        startOver();
        put(Lzw.CLEAR);
        if (in.hasRemaining()) {
            int current = in.get(in.position()) & 0xFF;
            for (int i = in.position() + 1; i < end; i++) {
                int next = in.get(i) & 0xFF;
                int longer = (current << Byte.SIZE) | next;
                int slot = slotOf(longer);
                if (strings[slot] != NONE) {
                    current = strings[slot] & (Lzw.TABLE_SIZE - 1);
                    continue;
                }
                put(current);
                if (advance()) {
                    strings[slot] = (longer << Lzw.MAX_WIDTH) | highest;
                }
                current = next;
                if (out.length() - start > maxLength) {
                    return false;
                }
            }
            put(current);
            advance();
        }
        put(Lzw.END);
        for (; bitCount > 0; bitCount -= Byte.SIZE) {
            out.put((int) bits);
            bits >>>= Byte.SIZE;
        }
        return out.length() - start <= maxLength;
    }

    /** The slot of a string, given as its parent's code and its last byte; an empty slot if the string is unknown. */
    private int slotOf(int string) {
        int slot = (string * SPREAD) >>> hashShift;
        while (strings[slot] != NONE && strings[slot] >>> Lzw.MAX_WIDTH != string) {
            slot = (slot + 1) & (slots - 1);
        }
        return slot;
    }

    /** Counts a written code; returns false if the table is now full and has been cleared. */
    private boolean advance() {
        highest++;
        if (highest == limit) {
            width++;
            limit *= 2;
        }
        if (highest == Lzw.TABLE_SIZE - 1) {
            put(Lzw.CLEAR);
            startOver();
            return false;
        }
        return true;
    }

    private void startOver() {
        width = Lzw.FIRST_WIDTH;
        highest = Lzw.END;
        limit = 1 << Lzw.FIRST_WIDTH;
        Arrays.fill(strings, 0, slots, NONE);
    }

    /** Writes four bytes at a time, because the processor cannot predict how many whole bytes a code completes. */
    private void put(int code) {
        bits |= (long) code << bitCount;
        bitCount += width;
        if (bitCount >= Integer.SIZE) {
            out.putInt(Integer.reverseBytes((int) bits));
            bits >>>= Integer.SIZE;
            bitCount -= Integer.SIZE;
        }
    }

    /** Every byte of input creates at most one string. */
    private void makeRoomFor(int inputLength) {
        int max = Math.min(Lzw.TABLE_SIZE, Math.max(MIN_SLOTS / 2, inputLength));
        slots = 2 * Integer.highestOneBit(2 * max - 1);
        hashShift = Integer.numberOfLeadingZeros(slots) + 1;
        if (slots > strings.length) {
            strings = new int[slots];
        }
    }
}
