package io.gossip.serf;

import io.gossip.keyring.KeyText;
import io.gossip.serf.internal.query.KeyQueries;
import io.gossip.serf.internal.query.KeyQueries.Answer;
import io.gossip.serf.internal.query.KeyQueries.Operation;
import io.gossip.wire.Bytes;
import io.gossip.wire.WireException;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Changes the encryption keys of all members, also of Go's serf agents, without an interruption. Every method returns what each member has
 * answered, and may be repeated. Silent members are asked again, and those that leave meanwhile do not count. The futures fail with an {@link IllegalStateException} unless all messages of this node are encrypted and
 * it rejects unencrypted ones.
 */
public final class ClusterKeys {

    private final Serf serf;

    ClusterKeys(Serf serf) {
        this.serf = serf;
    }

    /**
     * Replaces the keys of the cluster: installs the new one everywhere, uses it everywhere, and removes all others everywhere. Stops at
     * the first step that any member has not done, also if it has failed: it would be locked out when it returns. Nodes with the old and
     * those with the new key still understand each other then.
     *
     * <p>This does not lock out someone who has the old key: the new key travels under the old one.
     *
     * <p>A member that was killed counts as failed for a day, even if it has been replaced under another name. Remove
     * it with {@link Serf#forceLeave}, and repeat the call.
     *
     * @param key 16, 24 or 32 bytes
     * @return completes with the result of the last step
     */
    public CompletableFuture<KeyResult> rotate(Bytes key) {
        return list().thenCompose(before -> {
            Set<Bytes> old = new LinkedHashSet<>();
            before.keys().values().forEach(old::addAll);
            old.remove(key);
            CompletableFuture<KeyResult> last = next(install(key), () -> use(key));
            for (Bytes each : old) {
                last = next(last, () -> remove(each));
            }
            return last;
        });
    }

    private static CompletableFuture<KeyResult> next(
            CompletableFuture<KeyResult> step, Supplier<CompletableFuture<KeyResult>> next) {
        return step.thenCompose(result -> result.succeeded() ? next.get() : CompletableFuture.completedFuture(result));
    }

    /**
     * Adds a key to all members, which can then read messages that are encrypted with it.
     *
     * @param key 16, 24 or 32 bytes
     * @return completes when all members have answered, or the silent ones have been given up
     */
    public CompletableFuture<KeyResult> install(Bytes key) {
        return ask(Operation.INSTALL, key);
    }

    /**
     * Lets all members encrypt with a key.
     *
     * @param key an installed key
     * @return completes when all members have answered, or the silent ones have been given up
     */
    public CompletableFuture<KeyResult> use(Bytes key) {
        return ask(Operation.USE, key);
    }

    /**
     * Removes a key from all members. A member that encrypts with it refuses.
     *
     * @param key any key
     * @return completes when all members have answered, or the silent ones have been given up
     */
    public CompletableFuture<KeyResult> remove(Bytes key) {
        return ask(Operation.REMOVE, key);
    }

    /**
     * Lists the keys of all members.
     *
     * @return completes when all members have answered, or the silent ones have been given up
     */
    public CompletableFuture<KeyResult> list() {
        return ask(Operation.LIST, Bytes.EMPTY);
    }

    private CompletableFuture<KeyResult> ask(Operation operation, Bytes key) {
        if (!serf.encrypted()) {
            return CompletableFuture.failedFuture(new IllegalStateException(KeyQueries.UNPROTECTED));
        }
        Query query = Query.of(operation.query(), KeyQueries.encodeRequest(key));
        return serf.askAndRepeat(query).thenApply(this::read);
    }

    private KeyResult read(QueryResult result) {
        Map<String, String> failures = new HashMap<>();
        Map<String, String> warnings = new HashMap<>();
        Map<String, List<Bytes>> keys = new HashMap<>();
        for (Member member : serf.members()) {
            if (member.status() == MemberStatus.LEAVING || member.status() == MemberStatus.LEFT) {
                continue;
            }
            if (result.unanswered().contains(member.name())) {
                failures.put(member.name(), "no answer");
            } else if (result.unreached().contains(member.name())) {
                failures.put(member.name(), "not reached");
            } else if (member.status() == MemberStatus.FAILED) {
                failures.put(member.name(), "the member has failed");
            }
        }
        result.answers().forEach((member, payload) -> {
            try {
                Answer answer = KeyQueries.decodeAnswer(payload);
                if (!answer.message().isEmpty()) {
                    (answer.succeeded() ? warnings : failures).put(member, answer.message());
                } else if (!answer.succeeded()) {
                    failures.put(member, "refused without a reason");
                }
                if (!answer.keys().isEmpty()) {
                    keys.put(member, answer.keys().stream().map(KeyText::parse).toList());
                }
            } catch (WireException | IllegalArgumentException malformed) {
                failures.put(member, "a malformed answer");
            }
        });
        return new KeyResult(failures, warnings, keys);
    }
}
