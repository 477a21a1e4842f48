package io.gossip.serf.internal.attachment;

import static io.gossip.serf.Vectors.ascii;
import static io.gossip.serf.Vectors.hex;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.gossip.memberlist.internal.content.Pages;
import io.gossip.serf.internal.Attachment;
import io.gossip.serf.internal.Page;
import io.gossip.serf.internal.Version;
import io.gossip.serf.internal.message.VersionMessage;
import io.gossip.wire.Bytes;
import io.gossip.wire.WireException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PageDeltasTest {

    private final SplittableRandom random = new SplittableRandom(1);

    @Test
    void restoresTheNewPagesAfterRandomEdits() throws WireException {
        for (int round = 0; round < 300; round++) {
            int letters = 1 + random.nextInt(26);
            StringBuilder content = new StringBuilder(text(1 + random.nextInt(20_000), letters));
            Version base = version(content.toString(), 1_000 + random.nextInt(15_385));
            for (int edits = random.nextInt(6); edits > 0; edits--) {
                int at = random.nextInt(content.length());
                content.replace(at, at + random.nextInt(100), text(1 + random.nextInt(100), letters));
            }
            Version next = version(content.toString(), 1_000 + random.nextInt(15_385));

            assertThat(decode(PageDeltas.encode(next, base, Integer.MAX_VALUE), base))
                    .as("round " + round)
                    .isEqualTo(newPages(next, base));
        }
    }

    @Test
    void anInstanceAmongSimilarOnesTakesLittleRoomEvenIfLaterPagesShift() {
        String common = text(400, 26);
        List<String> instances = IntStream.range(0, 60)
                .mapToObj(i -> common + text(20, 26) + common)
                .collect(Collectors.toList());
        Version base = version(String.join("", instances), 16_000);
        instances.add(5, common + text(20, 26) + common);
        Version next = version(String.join("", instances), 16_000);

        assertThat(PageDeltas.encode(next, base, 250)).hasSize(5);
    }

    @Test
    void endsBeforeTheFirstPageThatDoesNotFit() throws WireException {
        Version next = version(text(2_000, 26), 500);

        assertThat(decode(PageDeltas.encode(next, Version.NONE, 1_200), Version.NONE))
                .isEqualTo(newPages(next, Version.NONE).subList(0, 3));
    }

    @Test
    void encodesALimitedNumberOfPages() {
        assertThat(PageDeltas.encode(version(text(2_000, 26), 20), Version.NONE, Integer.MAX_VALUE))
                .hasSize(VersionMessage.MAX_PAGES);
    }

    @Test
    void readsTheExampleOfTheProtocol() throws WireException {
        assertThat(PageDeltas.decode(hex("000178000000010002000179"), List.of(new Page(ascii("abcd")))))
                .isEqualTo(ascii("xbcy"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "", // no length
                "000278", // less text than announced
                "00000000", // half a copy
                "00000001000000010000", // no such page
                "000000003fff00020000", // beyond the end of the page
                "000178000000004000" + "0000" // too long a result
            })
    void refusesWhatIsMalformed(String delta) {
        List<Page> base = List.of(new Page(Bytes.of(new byte[Pages.MAX_BYTES])));

        assertThatExceptionOfType(WireException.class).isThrownBy(() -> PageDeltas.decode(hex(delta), base));
    }

    private static List<Bytes> decode(List<Bytes> deltas, Version base) throws WireException {
        List<Bytes> pages = new ArrayList<>();
        for (Bytes delta : deltas) {
            pages.add(PageDeltas.decode(delta, List.copyOf(base.pages().values())));
        }
        return pages;
    }

    private static List<Bytes> newPages(Version next, Version base) {
        return next.pages().entrySet().stream()
                .filter(page -> !base.pages().containsKey(page.getKey()))
                .map(page -> page.getValue().bytes())
                .toList();
    }

    private static Version version(String content, int pageLength) {
        List<Bytes> parts = new ArrayList<>();
        for (int at = 0; at < content.length(); at += pageLength) {
            parts.add(ascii(content.substring(at, Math.min(content.length(), at + pageLength))));
        }
        Attachment attachment = AttachmentsTest.ofInstances(parts);
        return Version.of(attachment.kind(), attachment.root(), attachment.pages()::get);
    }

    private String text(int length, int letters) {
        return random.ints(length, 'a', 'a' + letters)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }
}
