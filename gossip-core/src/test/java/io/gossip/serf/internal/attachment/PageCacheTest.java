package io.gossip.serf.internal.attachment;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.memberlist.internal.content.Pages;
import io.gossip.serf.internal.Page;
import io.gossip.virtual.VirtualTime;
import io.gossip.wire.Bytes;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PageCacheTest {

    private static final Bytes FULL_PAGE = Bytes.of(new byte[Pages.MAX_BYTES]);
    private static final int TOO_MANY = PageCache.MAX_BYTES / Pages.MAX_BYTES + 100;

    private final Set<Bytes> used = new HashSet<>();
    private final VirtualTime time = new VirtualTime();
    private final PageCache cache = new PageCache(time.eventLoop(), () -> used);

    @Test
    void keepsPagesInUseAndTheLatestOfTheOthers() {
        used.add(name(0));
        IntStream.range(0, 1_000).forEach(i -> cache.put(name(i), new Page(FULL_PAGE)));
        time.advance(PageCache.RECENT.multipliedBy(2));

        assertThat(cache.get(name(0))).isNotNull();
        assertThat(cache.get(name(999))).isNotNull();
        assertThat(keptBytes()).isLessThanOrEqualTo(PageCache.SPARE_BYTES + Pages.MAX_BYTES);
    }

    @Test
    void keepsRecentPagesUpToALimitOfTheirOwn() {
        IntStream.range(0, 1_000).forEach(i -> cache.put(name(i), new Page(FULL_PAGE)));

        assertThat(keptBytes())
                .isBetween(PageCache.RECENT_BYTES * 9L / 10, (long) PageCache.RECENT_BYTES + PageCache.SPARE_BYTES);
    }

    @Test
    void aPageThatIsPutAgainIsRecentAgain() {
        IntStream.range(0, 100).forEach(i -> cache.put(name(i), new Page(FULL_PAGE)));
        time.advance(PageCache.RECENT.dividedBy(2));
        IntStream.range(0, 50).forEach(i -> cache.put(name(i), new Page(FULL_PAGE)));
        time.advance(PageCache.RECENT.dividedBy(2));

        assertThat(cache.get(name(0))).isNotNull();
        assertThat(cache.get(name(50))).isNull();
    }

    @Test
    void staysWithinItsLimitAndHasRoomAgainWhenPagesAreNoLongerUsed() {
        for (int i = 0; i < TOO_MANY; i++) {
            used.add(name(i));
            cache.put(name(i), new Page(FULL_PAGE));
        }
        assertThat(keptBytes()).isLessThanOrEqualTo(PageCache.MAX_BYTES);
        assertThat(cache.isFull()).isTrue();

        used.clear();
        assertThat(cache.isFull()).isFalse();
    }

    private long keptBytes() {
        return IntStream.range(0, TOO_MANY)
                        .filter(i -> cache.get(name(i)) != null)
                        .count()
                * Pages.MAX_BYTES;
    }

    private static Bytes name(int number) {
        return Bytes.of(ByteBuffer.allocate(Integer.BYTES).putInt(number).array());
    }
}
