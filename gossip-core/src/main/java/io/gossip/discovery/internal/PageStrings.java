package io.gossip.discovery.internal;

import io.gossip.memberlist.internal.content.Pages;
import io.gossip.wire.MsgpackReader;
import io.gossip.wire.MsgpackWriter;
import io.gossip.wire.WireException;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** Writes and reads the strings in pages, as MessagePack. */
final class PageStrings {

    private PageStrings() {}

    /** Sorts by key, so that equal maps give equal fingerprints. */
    static void write(Map<String, String> texts, MsgpackWriter out) {
        out.writeMapHeader(texts.size());
        new TreeMap<>(texts).forEach((key, value) -> {
            out.writeString(key);
            out.writeString(value);
        });
    }

    static Map<String, String> readMap(MsgpackReader in) throws WireException {
        Map<String, String> texts = new HashMap<>();
        for (int left = in.readMapHeader(); left > 0; left--) {
            texts.put(read(in), read(in));
        }
        return texts;
    }

    static String read(MsgpackReader in) throws WireException {
        return in.readString(Pages.MAX_BYTES);
    }
}
