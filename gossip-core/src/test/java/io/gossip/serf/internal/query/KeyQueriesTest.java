package io.gossip.serf.internal.query;

import static io.gossip.serf.Vectors.ascii;
import static io.gossip.serf.Vectors.hex;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.keyring.LocalKeys;
import io.gossip.serf.internal.message.QueryMessage;
import io.gossip.serf.internal.query.KeyQueries.Answer;
import io.gossip.serf.internal.query.KeyQueries.Operation;
import io.gossip.virtual.VirtualTime;
import io.gossip.wire.Bytes;
import io.gossip.wire.Keyring;
import io.gossip.wire.WireException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Vectors: protocol reference, section 3.10. */
class KeyQueriesTest {

    private static final Bytes KEY = ascii("0123456789abcdef");
    private static final Answer LIST = new Answer(true, "", List.of("MDEyMzQ1Njc4OWFiY2RlZg=="));

    private final VirtualTime time = new VirtualTime();
    private final List<Answer> answers = new ArrayList<>();
    private final LocalKeys keys = new LocalKeys(Keyring.of(List.of(KEY), KEY), null, Runnable::run);
    private boolean isProtected = true;
    private final KeyQueries queries =
            new KeyQueries(keys, () -> isProtected, time.eventLoop(), (query, answer) -> answers.add(decoded(answer)));

    private static Answer decoded(Bytes answer) {
        try {
            return KeyQueries.decodeAnswer(answer);
        } catch (WireException malformed) {
            throw new AssertionError(malformed);
        }
    }

    private Answer ask(Operation operation, Bytes payload) {
        queries.receive(
                new QueryMessage(1, 1, hex("7f000001"), 7946, "n1", List.of(), 0, 0, 1, operation.query(), payload));
        time.runUntilIdle();
        return answers.get(answers.size() - 1);
    }

    @Test
    void writesWhatGoWrites() throws WireException {
        assertThat(KeyQueries.encodeRequest(KEY)).isEqualTo(hex("0781a34b6579b030313233343536373839616263646566"));
        assertThat(KeyQueries.encodeRequest(Bytes.EMPTY)).isEqualTo(hex("0781a34b6579a0"));
        assertThat(KeyQueries.encode(new Answer(false, "boom", List.of())))
                .isEqualTo(hex("0884a44b657973c0a74d657373616765a4626f6f6daa5072696d6172794b6579a0a6526573756c74c2"));
        assertThat(KeyQueries.decodeAnswer(KeyQueries.encode(LIST))).isEqualTo(LIST);
    }

    @Test
    void changesAndListsTheKeys() {
        Bytes other = ascii("fedcba9876543210");
        assertThat(ask(Operation.INSTALL, KeyQueries.encodeRequest(other)))
                .isEqualTo(new Answer(
                        true, "the change is lost at the next restart: this node has no keyring file", List.of()));
        assertThat(ask(Operation.USE, KeyQueries.encodeRequest(other)).succeeded())
                .isTrue();
        assertThat(ask(Operation.REMOVE, KeyQueries.encodeRequest(other)).succeeded())
                .isFalse();
        assertThat(ask(Operation.REMOVE, KeyQueries.encodeRequest(KEY)).succeeded())
                .isTrue();
        assertThat(keys.list()).containsExactly(other);
        assertThat(ask(Operation.LIST, KeyQueries.encodeRequest(Bytes.EMPTY)).keys())
                .hasSize(1);
    }

    @Test
    void refusesWithoutEncryption() {
        isProtected = false;
        assertThat(ask(Operation.LIST, KeyQueries.encodeRequest(Bytes.EMPTY)))
                .isEqualTo(new Answer(false, KeyQueries.UNPROTECTED, List.of()));
        assertThat(ask(Operation.INSTALL, KeyQueries.encodeRequest(ascii("fedcba9876543210")))
                        .succeeded())
                .isFalse();
        assertThat(keys.list()).containsExactly(KEY);
    }

    /** An empty payload ends a Go agent. */
    @ParameterizedTest
    @ValueSource(strings = {"", "07", "0881a34b6579a0", "0781a34b6579b030"})
    void malformedRequestsChangeNothing(String payload) {
        assertThat(ask(Operation.INSTALL, hex(payload)).succeeded()).isFalse();
        assertThat(keys.list()).containsExactly(KEY);
    }

    @Test
    void malformedAnswersAreReported() {
        assertThatThrownBy(() -> KeyQueries.decodeAnswer(hex("07"))).isInstanceOf(WireException.class);
    }
}
