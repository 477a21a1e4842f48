package io.gossip.memberlist;

import io.gossip.wire.Bytes;
import io.gossip.wire.Message.PushPull;
import java.util.function.UnaryOperator;

/**
 * Answers requests for content. A request names only fingerprints, so it does not say whether it is for chains or for pages. Each of the
 * two functions returns no bytes for a fingerprint that it does not know.
 */
record ContentServer(UnaryOperator<Bytes> chains, UnaryOperator<Bytes> pages) {

    PushPull answer(PushPull request) {
        return Downloads.message(Bytes.EMPTY, Downloads.list(request.wanted(), wanted -> {
            Bytes chain = chains.apply(wanted);
            return chain.isEmpty() ? pages.apply(wanted) : chain;
        }));
    }
}
