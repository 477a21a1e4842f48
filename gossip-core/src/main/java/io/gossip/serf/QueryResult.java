package io.gossip.serf;

import io.gossip.wire.Bytes;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * The outcome of a {@link Query}.
 *
 * @param answers the answers by name of the member, in the order of their arrival
 * @param unanswered names of the members that received the query but did not answer in time, perhaps because they have no handler for it
 * @param unreached names of the members that neither answered nor confirmed that they received the query, and of {@link Query#nodes} that are
 *     no members, have left or failed
 */
public record QueryResult(Map<String, Bytes> answers, Set<String> unanswered, Set<String> unreached) {

    /**
     * Copies the values.
     *
     * @param answers the answers by name of the member
     * @param unanswered names of the members that received the query but did not answer
     * @param unreached names of the members that did not confirm it
     */
    public QueryResult {
        answers = Collections.unmodifiableMap(new LinkedHashMap<>(answers));
        unanswered = Set.copyOf(unanswered);
        unreached = Set.copyOf(unreached);
    }
}
