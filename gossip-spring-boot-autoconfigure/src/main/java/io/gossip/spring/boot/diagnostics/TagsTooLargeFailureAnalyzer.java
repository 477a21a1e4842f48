package io.gossip.spring.boot.diagnostics;

import io.gossip.serf.Tags;
import io.gossip.serf.TagsTooLargeException;
import io.gossip.spring.boot.TagBudgetExceededException;
import java.util.Comparator;
import java.util.Map;
import java.util.stream.Collectors;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Explains that the tags exceed the limit: the size of each tag, and how much to remove. */
final class TagsTooLargeFailureAnalyzer extends AbstractFailureAnalyzer<TagsTooLargeException> {

    private record Sized(String key, int bytes) {}

    @Override
    protected FailureAnalysis analyze(Throwable rootFailure, TagsTooLargeException cause) {
        TagBudgetExceededException known = findCause(rootFailure, TagBudgetExceededException.class);
        return new FailureAnalysis(
                "The tags of the gossip node take %d bytes, but the limit is %d.%s"
                        .formatted(cause.size(), cause.limit(), known == null ? "" : list(known.tags())),
                """
                Remove at least %d bytes, starting with the longest tags. They come from 'gossip.tags', 'gossip.zone' \
                and the name, host and id of each service. \
                Move what callers do not need for routing to 'gossip.registration.metadata', which has room for 16 KB.""".formatted(cause.size() - cause.limit()),
                cause);
    }

    private static String list(Map<String, String> tags) {
        return tags.entrySet().stream()
                .map(tag -> new Sized(tag.getKey(), bytes(tag.getKey(), tag.getValue())))
                .sorted(Comparator.comparingInt(Sized::bytes).reversed().thenComparing(Sized::key))
                .map(tag -> "%n    %s: %d bytes".formatted(tag.key, tag.bytes))
                .collect(Collectors.joining("", " Size of each, including its name:", ""));
    }

    /** The size that one tag adds to the encoded tags. */
    private static int bytes(String key, String value) {
        int none = Tags.encode(Map.of()).length();
        try {
            return Tags.encode(Map.of(key, value)).length() - none;
        } catch (TagsTooLargeException alone) {
            return alone.size() - none;
        }
    }
}
