package io.gossip.memberlist.internal.content;

import io.gossip.wire.Bytes;
import io.gossip.wire.Message.PushPull;
import java.util.function.UnaryOperator;

/**
 * Answers requests for content. A request names only fingerprints, so it does not say whether it is for chains or for pages. Each of the
 * two functions returns no bytes for a fingerprint that it does not know.
 */
public record ContentServer(UnaryOperator<Bytes> chains, UnaryOperator<Bytes> pages) {

    public PushPull answer(PushPull request) {
        return Downloads.message(Bytes.EMPTY, Downloads.list(request.wanted(), wanted -> {
            Bytes chain = chains.apply(wanted);
            return chain.isEmpty() ? pages.apply(wanted) : chain;
        }));
    }
}
