package io.gossip.serf;

import io.gossip.wire.Bytes;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * A question from the application of one member to those of all or some members; see {@link Serf#query}. Immutable.
 *
 * @param name the query's name, by which the handler is found; must not begin with {@code _serf_}
 * @param payload the query's data, possibly empty
 * @param nodes names of the members that should answer; empty for all
 * @param tags regular expressions by tag: only members with matching values should answer. An expression may match any part of the value,
 *     and must be understood by RE2: it has no back-references and no look-around
 * @param timeout how long to wait for answers, at most a day; zero for a time that suits the size of the cluster, 3.2 s with up to 9 members
 * @param relays how many other members also forward each answer, in case a packet gets lost: 0 to 255
 */
public record Query(
        String name, Bytes payload, Set<String> nodes, Map<String, String> tags, Duration timeout, int relays) {

    static final Duration MAX_TIMEOUT = Duration.ofDays(1);

    /**
     * Checks and copies the values.
     *
     * @param name the query's name
     * @param payload the query's data
     * @param nodes names of the members that should answer
     * @param tags regular expressions by tag
     * @param timeout how long to wait for answers
     * @param relays how many other members also forward each answer
     * @throws IllegalArgumentException if a number is not allowed
     */
    public Query {
        if (timeout.isNegative() || timeout.compareTo(MAX_TIMEOUT) > 0 || relays < 0 || relays > 255) {
            throw new IllegalArgumentException("query '" + name + "' with a timeout of " + timeout + " and " + relays
                    + " relays: a timeout of up to a day and 0 to 255 relays are allowed");
        }
        nodes = Set.copyOf(nodes);
        tags = Map.copyOf(tags);
    }

    /**
     * A query to all members.
     *
     * @param name the query's name
     * @param payload the query's data, possibly empty
     * @return the query
     */
    public static Query of(String name, Bytes payload) {
        return new Query(name, payload, Set.of(), Map.of(), Duration.ZERO, 0);
    }

    /**
     * Returns a copy for some members only.
     *
     * @param names their names
     * @return the new query
     */
    public Query toNodes(String... names) {
        return new Query(name, payload, Set.of(names), tags, timeout, relays);
    }

    /**
     * Returns a copy for the members with a matching tag, in addition to the other conditions.
     *
     * @param tag the tag's name
     * @param expression a regular expression, see {@link #tags}
     * @return the new query
     */
    public Query toTag(String tag, String expression) {
        Map<String, String> more = new HashMap<>(tags);
        more.put(tag, expression);
        return new Query(name, payload, nodes, more, timeout, relays);
    }

    /**
     * Returns a copy with another timeout.
     *
     * @param newTimeout how long to wait for answers
     * @return the new query
     */
    public Query within(Duration newTimeout) {
        return new Query(name, payload, nodes, tags, newTimeout, relays);
    }

    /**
     * Returns a copy whose answers are also forwarded by other members.
     *
     * @param members how many, 0 to 255
     * @return the new query
     */
    public Query relayedBy(int members) {
        return new Query(name, payload, nodes, tags, timeout, members);
    }
}
