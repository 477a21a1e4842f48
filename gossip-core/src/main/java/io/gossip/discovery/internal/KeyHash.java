package io.gossip.discovery.internal;

/**
 * The hash that assigns keys to instances. Callers of different releases must name the same owner, so it never changes; {@code
 * docs/reference/formats.md} has its definition and test vectors. Allocates nothing.
 *
 * <p>It is FNV-1a with the finalizer of SplitMix64, which takes a few lines in any language. It is no defence against
 * callers who choose keys in order to load one instance; they could simply repeat one key.
 */
final class KeyHash {

    /** A draw has as many bits as a {@code double} holds exactly, with room for half a step. */
    private static final int DRAW_BITS = 52;

    private static final long FNV_OFFSET = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    private KeyHash() {}

    /** FNV-1a of the text's UTF-8, mixed. Half a surrogate pair counts as a question mark, as in {@link String#getBytes}. */
    static long of(String text) {
        long hash = FNV_OFFSET;
        for (int i = 0; i < text.length(); ) {
            int point = text.codePointAt(i);
            i += Character.charCount(point);
            if (point < 0x80) {
                hash = add(hash, point);
            } else if (point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE) {
                hash = add(hash, '?');
            } else {
                int further = point < 0x800 ? 1 : point < 0x10000 ? 2 : 3;
                hash = add(hash, (0xff80 >> further) | (point >> (6 * further)));
                while (further-- > 0) {
                    hash = add(hash, 0x80 | ((point >> (6 * further)) & 0x3f));
                }
            }
        }
        return mix(hash);
    }

    /** The number that an instance draws for a key, from the hashes of both. It is between 0 and 1, both excluded. */
    static double draw(long key, long instance) {
        return ((double) (mix(key + instance) >>> (Long.SIZE - DRAW_BITS)) + 0.5) / (double) (1L << DRAW_BITS);
    }

    private static long add(long hash, int octet) {
        return (hash ^ (octet & 0xff)) * FNV_PRIME;
    }

    /** The finalizer of SplitMix64, in which each bit of the input changes half of the output. */
    private static long mix(long value) {
        long mixed = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
        return mixed ^ (mixed >>> 31);
    }
}
