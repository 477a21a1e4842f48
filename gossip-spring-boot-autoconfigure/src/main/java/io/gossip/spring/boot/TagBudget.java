package io.gossip.spring.boot;

import io.gossip.internal.Internal;
import io.gossip.serf.Tags;
import io.gossip.serf.TagsTooLargeException;
import java.util.Map;

/** Checks the limit of 512 bytes for all tags of a node. */
@Internal
public final class TagBudget {

    private TagBudget() {}

    /**
     * Checks that the tags fit.
     *
     * @param tags all tags of the node
     * @return the same tags
     * @throws TagBudgetExceededException if they do not fit
     */
    public static Map<String, String> check(Map<String, String> tags) {
        try {
            Tags.encode(tags);
            return tags;
        } catch (TagsTooLargeException tooLarge) {
            throw new TagBudgetExceededException(tags, tooLarge);
        }
    }
}
