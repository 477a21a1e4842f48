package io.gossip.memberlist.internal.swim;

import io.gossip.memberlist.internal.delegate.DelegateInvoker;
import io.gossip.memberlist.internal.table.MemberEntry;
import io.gossip.memberlist.internal.table.MemberTable;
import io.gossip.wire.Message.Alive;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Asks the application whether to accept an alive message (protocol reference, section 7.3, step 3).
 *
 * <p>The application is only asked about new information. A node that merely refutes a suspicion is accepted without
 * asking, so that a slow application cannot cause it to be declared dead. Gossip about a node opens only one question
 * at a time; each push/pull opens another one.
 *
 * <p>No member is declared dead while the application has yet to decide about its announcement.
 */
public final class AdmissionCheck {

    private final DelegateInvoker invoker;
    private final MemberTable table;
    private final String selfName;

    /** Open questions by node name. */
    private final Map<String, Decision> open = new HashMap<>();

    public AdmissionCheck(DelegateInvoker invoker, MemberTable table, String selfName) {
        this.invoker = invoker;
        this.table = table;
        this.selfName = selfName;
    }

    /** Whether the application has to approve this alive message. */
    boolean needsConsent(Alive message) {
        if (!invoker.filtersAlive() || message.node().equals(selfName)) {
            return false;
        }
        MemberEntry known = table.get(message.node());
        if (known == null) {
            return true;
        }
        boolean saysTheSame = known.address().equals(message.address())
                && known.meta().equals(message.meta())
                && known.versions().equals(message.versions());
        return known.isNews(message) && (known.isGone() || !saysTheSame);
    }

    /** Whether the application is still deciding about a node. */
    boolean isOpen(String node) {
        return open.containsKey(node);
    }

    /**
     * Asks about one alive message, and passes it on if it is accepted. A newer one that arrives in the meantime is
     * handled afterwards.
     */
    void ask(Alive message, Consumer<Alive> admitted) {
        Decision decision = open.get(message.node());
        if (decision == null) {
            askAll(List.of(message), admitted, () -> {});
        } else {
            decision.heard(message);
        }
    }

    /**
     * Asks about several alive messages at once, even if a question about their nodes is open, and passes the accepted
     * ones on.
     *
     * @param done called after that
     */
    void askAll(List<Alive> messages, Consumer<Alive> admitted, Runnable done) {
        if (messages.isEmpty()) {
            done.run();
            return;
        }
        for (Alive message : messages) {
            open.computeIfAbsent(message.node(), name -> new Decision(message)).asked(message);
        }
        invoker.admit(messages, answer -> {
            List<Alive> heardMeanwhile = messages.stream()
                    .map(this::answered)
                    .filter(Objects::nonNull)
                    .toList();
            answer.forEach(admitted);
            for (Alive message : heardMeanwhile) {
                if (needsConsent(message)) {
                    ask(message, admitted);
                } else {
                    admitted.accept(message);
                }
            }
            done.run();
        });
    }

    /** Closes one question. Returns a newer message that still has to be handled, or null. */
    private @Nullable Alive answered(Alive message) {
        Decision decision = open.get(message.node());
        if (decision == null || --decision.questions > 0) {
            return null;
        }
        open.remove(message.node());
        return decision.newestWaits ? decision.newest : null;
    }

    /** A pending decision about one node; open until all questions about it are answered. */
    private static final class Decision {
        private int questions;
        private Alive newest;
        private boolean newestWaits;

        Decision(Alive first) {
            this.newest = first;
        }

        void asked(Alive message) {
            questions++;
            if (message.incarnation() >= newest.incarnation()) {
                newest = message;
                newestWaits = false;
            }
        }

        void heard(Alive message) {
            if (message.incarnation() > newest.incarnation()) {
                newest = message;
                newestWaits = true;
            }
        }
    }
}
