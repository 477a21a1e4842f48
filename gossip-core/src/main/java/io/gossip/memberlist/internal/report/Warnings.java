package io.gossip.memberlist.internal.report;

import io.gossip.internal.Problem;
import io.gossip.internal.Problem.Kind;
import io.gossip.internal.ProblemList;
import io.gossip.memberlist.Warning;
import io.gossip.runtime.EventLoop;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.helpers.MessageFormatter;

/** Remembers the last log messages about problems that operators have to solve, such as a wrong key or a blocked port. */
public final class Warnings {

    private static final int MAX_WARNINGS = 20;

    private final EventLoop loop;

    /** By kind and peer, so that a message that is repeated replaces the earlier one; the last one comes last. */
    private final Map<List<Object>, Problem> known = new LinkedHashMap<>();

    private volatile List<Warning> published = List.of();

    public Warnings(EventLoop loop) {
        this.loop = loop;
    }

    /** Logs and remembers a warning that is {@linkplain Kind#SELF_EXPLANATORY self-explanatory}. */
    public void warn(Logger log, Object peer, String format, @Nullable Object... arguments) {
        warn(Kind.SELF_EXPLANATORY, log, peer, format, arguments);
    }

    /**
     * Logs a warning, and remembers it. Must be called on the event loop.
     *
     * @param peer what it is about, so that messages about others are kept
     * @param format as for a logger
     */
    public void warn(Kind kind, Logger log, Object peer, String format, @Nullable Object... arguments) {
        String text = MessageFormatter.arrayFormat(format, arguments).getMessage();
        List<Object> key = List.of(format, peer);
        known.remove(key);
        known.put(key, new Problem(kind, peer.toString(), loop.calendarTime(), text));
        if (known.size() > MAX_WARNINGS) {
            known.remove(known.keySet().iterator().next());
        }
        List<Problem> lastFirst = new ArrayList<>(known.values());
        Collections.reverse(lastFirst);
        published = new ProblemList<>(lastFirst, problem -> new Warning(problem.time(), problem.text()));
        log.warn("{}", text);
    }

    /** The last one first. May be called from any thread. */
    public List<Warning> last() {
        return published;
    }
}
