package io.gossip.agent.clusters;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.discovery.internal.ProxiedInstance;
import io.gossip.spring.boot.internal.export.ExportPoller;
import io.gossip.spring.boot.internal.export.Exporters;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The hosts a and b have the addresses 1 and 2 at first. An address without an answer refuses connections. */
class ImportStateTest {

    private final Map<String, List<Integer>> addresses = new HashMap<>(Map.of("a", List.of(1), "b", List.of(2)));
    private final Map<Integer, Exporters.Requests> answers = new HashMap<>();
    private final List<String> asked = new ArrayList<>();
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private long nanos = Long.MAX_VALUE - 1;
    private int failures;
    private int leftOut;
    private boolean lacksThreads;

    private final ImportState state = new ImportState(
            ExportReaderTest.WEST,
            new ExportReader(ExportReaderTest.WEST, ImportQuota.ALL, (service, reason) -> leftOut++),
            () -> failures++,
            () -> nanos);

    private final ExportPoller<?> poller = new ExportPoller<>(
            ExportReaderTest.WEST.urls(),
            new Exporters() {
                @Override
                public List<InetAddress> addressesOf(URI url) {
                    return addresses.get(url.getHost()).stream()
                            .map(ImportStateTest::address)
                            .toList();
                }

                @Override
                public Exporters.Requests to(URI url, InetAddress address) {
                    return known -> next(address == null ? 0 : address.getAddress()[3], known);
                }
            },
            ImportState.PACE,
            state,
            this::execute,
            () -> nanos);

    @Test
    void staysWithOneExporterUntilThatFailsAndChangesToAnotherWithoutAGap() {
        answers.put(2, whole("x"));
        passSeconds(1);
        List<ProxiedInstance> first = instances();
        answers.put(1, whole("y"));
        asked.clear();

        passSeconds(5);
        assertThat(asked).containsOnly("2 waits");
        assertThat(instances()).hasSize(1).isSameAs(first);
        answers.remove(2);
        for (int i = 0; i < 25; i++) {
            tick();
            assertThat(instances()).hasSize(1);
        }

        assertThat(ids()).containsExactly("y");
        assertThat(asked).containsOnlyOnce("1");
    }

    @Test
    void theFirstAnswerWinsAndALaterOneChangesNothing() {
        answers.putAll(Map.of(1, whole("1"), 2, whole("2")));

        for (int i = 0; i < 60; i++) {
            tick();
            if (!asked.isEmpty()) {
                assertThat(ids()).containsExactly(asked.get(0));
            }
        }
    }

    @Test
    void asksAnExporterThatFailsOnceASecond() {
        passSeconds(3);
        assertThat(failures).isEqualTo(6);
        assertThat(instances()).isNull();

        answers.put(1, whole("x"));
        passSeconds(1);

        assertThat(ids()).containsExactly("x");
    }

    @Test
    void triesEachAddressOfANameUpToALimit() {
        addresses.put("a", IntStream.range(10, 100).boxed().toList());
        answers.put(9 + Exporters.MAX_ADDRESSES, whole("x"));

        passSeconds(1);

        assertThat(ids()).containsExactly("x");
        assertThat(asked).filteredOn(any -> !any.endsWith("waits")).hasSize(Exporters.MAX_ADDRESSES + 1);
    }

    @Test
    void followsANameToItsNewAddressButKeepsTheOldOneWhileLookupsFail() {
        answers.putAll(Map.of(1, whole("old"), 3, whole("new")));
        passSeconds(1);

        addresses.put("a", List.of());
        passSeconds(20);
        assertThat(ids()).containsExactly("old");

        addresses.put("a", List.of(3));
        passSeconds(2);
        assertThat(ids()).containsExactly("new");
    }

    @Test
    void aNameWithoutKnownAddressesIsLeftToTheRequest() {
        addresses.put("a", List.of());
        answers.put(0, whole("x"));

        passSeconds(1);

        assertThat(ids()).containsExactly("x");
    }

    @Test
    void anExporterThatHangsDelaysNoOtherAndIsNotAskedTwice() {
        List<String> meanwhile = new ArrayList<>();
        answers.put(1, known -> {
            answers.put(2, whole("x"));
            passSeconds(2);
            meanwhile.addAll(ids());
            throw new IOException("Read timed out");
        });

        passSeconds(1);

        assertThat(meanwhile).containsExactly("x");
        assertThat(asked).containsOnlyOnce("1");
        assertThat(ids()).containsExactly("x");
    }

    @Test
    void aRequestThatNeverEndsDoesNotKeepTheListFresh() {
        answers.put(1, whole("x"));
        passSeconds(1);

        nanos += ImportState.STALE_AFTER.toNanos();

        assertThat(state.age()).isGreaterThanOrEqualTo(ImportState.STALE_AFTER);
        assertThat(instances()).isNull();
    }

    @Test
    void anInvalidAnswerConfirmsNothing() {
        answers.put(1, whole("x"));
        passSeconds(1);
        answers.put(1, document("<html>"));

        passSeconds(3);

        assertThat(instances()).isNull();
        assertThat(state.age()).isGreaterThanOrEqualTo(Duration.ofSeconds(3));
    }

    @Test
    void whatIsLeftOutIsReportedWithEachAnswerUntilTheExportIsRepaired() {
        answers.put(1, document("{'services':{}}"));
        passSeconds(3);
        assertThat(asked).contains("1 waits");
        int reports = (int) asked.stream().filter(any -> any.startsWith("1")).count();
        assertThat(leftOut).isEqualTo(reports);

        answers.put(1, whole("x"));
        passSeconds(3);

        assertThat(leftOut).isEqualTo(reports);
    }

    @ParameterizedTest
    @ValueSource(strings = {"removes the tag", "removes If-None-Match", "invents tags", "answers at once"})
    void asksOnceASecondThroughAProxyThat(String fault) {
        byte[] json = bytes("{'services':" + billing("x") + "}");
        answers.put(1, known -> switch (fault) {
            case "removes the tag" -> new Exporters.Download(null, json, true);
            case "invents tags" -> new Exporters.Download("at " + nanos, json, true);
            case "answers at once" -> known != null ? null : new Exporters.Download("1", json, true);
            default -> new Exporters.Download("1", json, true);
        });
        passSeconds(1);
        List<ProxiedInstance> first = instances();
        asked.clear();

        passSeconds(30);

        assertThat(asked).hasSize(30);
        assertThat(instances()).hasSize(1).isSameAs(first);
    }

    @Test
    void waitsAtTheExporterEvenIfAProxyRemovesTheTag() {
        byte[] json = bytes("{'services':{}}");
        List<String> tags = new ArrayList<>();
        answers.put(1, known -> {
            tags.add(known);
            return new Exporters.Download(null, json, true);
        });

        passSeconds(1);

        assertThat(tags).containsExactly(null, "\"ad939a55238417d2b9f974ef966117fa\"");
    }

    @Test
    void asksAgainAtOnceAfterNewsAndAfterAWait() {
        answers.put(1, known -> whole("at" + nanos).next(known));
        passSeconds(1);
        asked.clear();
        passSeconds(1);
        assertThat(asked).hasSize(20);

        answers.put(1, known -> {
            nanos += Exporters.MAX_WAIT.toNanos();
            return null;
        });
        tick();
        tick();

        assertThat(asked).hasSize(22);
    }

    @Test
    void collectsThePartialExportsOfAllExportersUntilOneIsWhole() {
        answers.put(1, whole("old"));
        passSeconds(1);
        answers.putAll(Map.of(1, partial("x"), 2, partial("y")));

        passSeconds(2);
        assertThat(instances()).isNull();
        assertThat(live()).containsExactlyInAnyOrder("x", "y");

        answers.put(2, whole("z"));
        passSeconds(1);
        assertThat(ids()).containsExactly("z");
        assertThat(live()).isEmpty();

        answers.clear();
        for (int i = 0; i < 60; i++) {
            tick();
            assertThat(live()).isEmpty();
        }
    }

    @Test
    void aPartialExportIsAnAnswerEvenIfItIsEmptyAndTheOtherExporterIsDown() {
        answers.put(1, partial());
        passSeconds(1);
        failures = 0;
        asked.clear();

        passSeconds(600);

        assertThat(state.age()).isLessThanOrEqualTo(ImportState.PAUSE);
        assertThat(failures).isZero();
        assertThat(asked).hasSize(1_200);
    }

    @Test
    void partialExportsCountAsFailuresAfterTwentyMinutes() {
        answers.putAll(Map.of(1, partial(), 2, partial()));
        passSeconds(1_199);
        assertThat(failures).isZero();

        passSeconds(5);
        assertThat(failures).isPositive();
    }

    @Test
    void theListStaysCurrentIfAProxyAlternatesBetweenAWholeAndAPartialExport() {
        List<Exporters.Requests> behind = new ArrayList<>(List.of(whole("x"), partial("x")));
        answers.put(1, known -> {
            Collections.rotate(behind, 1);
            return behind.get(1).next(null);
        });
        passSeconds(1);

        for (int i = 0; i < 200; i++) {
            nanos += ExportImportConfiguration.PAUSE.toNanos() / 2;
            assertThat(instances()).hasSize(1);
            tick();
        }
    }

    @Test
    void aPartialExportEndsWhenItsExporterFailsOrHangs() {
        answers.putAll(Map.of(1, partial("x"), 2, partial("y")));
        passSeconds(1);

        answers.remove(1);
        passSeconds(1);
        assertThat(live()).containsExactly("y");

        nanos += ImportState.STALE_AFTER.toNanos();
        assertThat(live()).isEmpty();
    }

    @Test
    void asksAgainAfterItCouldNotStartAThread() {
        answers.put(1, whole("x"));
        passSeconds(1);
        lacksThreads = true;
        assertThatThrownBy(() -> passSeconds(2)).isInstanceOf(OutOfMemoryError.class);
        lacksThreads = false;
        asked.clear();

        passSeconds(2);

        assertThat(asked).contains("1 waits");
    }

    private void execute(Runnable task) {
        if (lacksThreads) {
            throw new OutOfMemoryError("unable to create native thread");
        }
        tasks.add(task);
    }

    private void passSeconds(int seconds) {
        long end = nanos + Duration.ofSeconds(seconds).toNanos();
        while (nanos - end < 0) {
            tick();
        }
    }

    private void tick() {
        poller.ask();
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
        nanos += ExportImportConfiguration.PAUSE.toNanos();
    }

    private List<ProxiedInstance> instances() {
        ImportState.Listing whole = state.whole("billing-west");
        return whole == null ? null : whole.instances();
    }

    private List<String> live() {
        return state.partial("billing-west").stream()
                .flatMap(one -> one.instances().stream())
                .map(ProxiedInstance::id)
                .toList();
    }

    private List<String> ids() {
        return instances().stream().map(ProxiedInstance::id).toList();
    }

    private Exporters.Download next(int address, String known) throws IOException {
        asked.add(address + (known == null ? "" : " waits"));
        if (!answers.containsKey(address)) {
            throw new IOException("Connection refused");
        }
        return answers.get(address).next(known);
    }

    private static Exporters.Requests whole(String... ids) {
        return document("{'services':" + billing(ids) + "}");
    }

    private static Exporters.Requests partial(String... ids) {
        return known -> new Exporters.Download(null, bytes("{'live':" + billing(ids) + "}"), false);
    }

    private static String billing(String... ids) {
        return Stream.of(ids)
                .map(id -> "{'id':'" + id + "','host':'h','port':80,'secure':false}")
                .collect(Collectors.joining(",", "{'billing':[", "]}"));
    }

    private static Exporters.Requests document(String json) {
        return known -> json.equals(known) ? null : new Exporters.Download(json, bytes(json), true);
    }

    private static byte[] bytes(String json) {
        return json.replace('\'', '"').getBytes(UTF_8);
    }

    private static InetAddress address(int number) {
        try {
            return InetAddress.getByAddress(new byte[] {127, 0, 0, (byte) number});
        } catch (UnknownHostException e) {
            throw new UncheckedIOException(e);
        }
    }
}
