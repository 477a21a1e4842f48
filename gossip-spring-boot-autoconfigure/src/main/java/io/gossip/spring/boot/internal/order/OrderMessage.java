package io.gossip.spring.boot.internal.order;

import io.gossip.wire.Bytes;
import java.nio.charset.StandardCharsets;

/**
 * The payload of the query {@value #QUERY}, or of its answer: a word, a blank, and further text.
 *
 * <pre>
 * sender                    target
 * revision                  revision R, or refused REASON
 * set R status UP           done [REMARK], or refused REASON
 * </pre>
 *
 * <p>The revision is a number that the target draws at its start, and raises whenever its status or weight is set. An
 * order holds for one revision, like a request with {@code If-Match}. So a late or recorded order cannot undo a newer
 * one. A timestamp could not ensure that, since clocks differ and a restarted target has forgotten its last order.
 */
public record OrderMessage(String word, String text) {

    public static final String QUERY = "gossip:order";

    public static final String REVISION = "revision";
    public static final String SET = "set";
    public static final String DONE = "done";
    public static final String REFUSED = "refused";

    /** Fits into the smallest packet, even with three bytes for each character. */
    private static final int MAX_TEXT = 250;

    public static OrderMessage decode(Bytes payload) {
        String[] parts = payload.text().split(" ", 2);
        return new OrderMessage(parts[0], parts.length == 1 ? "" : parts[1]);
    }

    public Bytes encode() {
        String line = word + " " + text.substring(0, Math.min(text.length(), MAX_TEXT));
        return Bytes.of(line.getBytes(StandardCharsets.UTF_8));
    }
}
