package io.gossip.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TableTest {

    @Test
    void columnsAreAligned() {
        assertThat(Table.ofServices(Map.of(
                        "shop",
                        List.of(
                                new Listing.Instance("a", "10.0.0.1", 80, false, false, Map.of("zone", "x")),
                                new Listing.Instance("second", "fd00::1", 8443, true, true, Map.of())))))
                .isEqualTo("""
                        SERVICE  ID      URI                     STATE      METADATA
                        shop     a       http://10.0.0.1:80      up         zone=x
                        shop     second  https://[fd00::1]:8443  suspected
                        """);
    }

    @Test
    void aMemberCannotAddLinesOrControlTheTerminal() {
        String table =
                Table.ofMembers(List.of(new Listing.Node("a\nb", "10.0.0.1:7946", false, Map.of("\033[2J", "x\ry"))));

        assertThat(table).hasLineCount(2).doesNotContain("\033");
    }
}
