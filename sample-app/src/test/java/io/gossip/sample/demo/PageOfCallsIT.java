package io.gossip.sample.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a browser makes of the members' answers about their calls. */
@Tag("slow")
class PageOfCallsIT {

    private static final String HOSTILE = "<img src=x onerror=document.title='run'>" + "w".repeat(60);

    @TempDir
    private Path directory;

    private Chromium browser;

    @BeforeEach
    void needsABrowser() {
        assumeTrue(Chromium.find().isPresent(), "no Chromium on the path, so the page cannot be tested");
        browser = Chromium.find().orElseThrow();
    }

    @Test
    void theHeadlineIsGreenIfNothingIsWrongAndNoServiceIsSaidToHaveNoCallers() throws Exception {
        String page = dom(state(2, "", row("shop", "s0", 500, 0.001, "") + "," + row("batch", "s0", 0, 0, "")));

        assertThat(page)
                .contains("class=\"finding ok\"", "Last called by batch 5 s ago, shop 5 s ago")
                .contains("No member has reported a call to it, but other programs may call it.")
                .contains("1 row without a call in the last ten seconds", "No answer from go-1")
                .doesNotContain("finding warn", "finding bad");
    }

    @Test
    void eachServiceWithTroubleGetsOneFindingWithItsCauseAndRemedy() throws Exception {
        String rows = String.join(
                ",",
                row("shop", "s0", 100, 0, avoided("10.0.0.0:80", "slow")),
                row("cart", "s0", 100, 0, avoided("10.0.0.0:80", "slow")),
                row("shop", "s2", 100, 0.3, ""),
                row("shop", "west", 100, 0, "").replace("\"fallbackFor\": null", "\"fallbackFor\": \"s3\""));
        String troubled = troubled("s1", "m1", "failing") + "," + troubled("s1", "spare", "out_of_service");

        String page = dom(state(4, troubled, rows)).replace("&nbsp;", " ");

        assertThat(page)
                .contains("<b>s0: m0 is slow or hangs</b>", "Calls from shop and cart began to avoid it 9 s ago.")
                .contains("<b>s1: m1 fails its calls; spare is out of service</b>", "set the status UP")
                .contains("<b>s2: 30 % of the calls from shop fail</b>", "<b>s3: shop calls its fallback west</b>")
                .contains(">1 avoided<", ">1 failing<", ">1 out of service<", "fallback for s3")
                .contains("<span class=\"mono\">m0</span>: slow")
                .doesNotContain("finding ok", "No service offered");
        assertThat(page.indexOf("<b>s2</b>")).as("the worst row is the first").isLessThan(page.indexOf("<b>s0</b>"));
    }

    @Test
    void twoHundredServicesWithMarkupInTheirNamesStayTextAndFitOnAPhone() throws Exception {
        String rows = IntStream.range(0, 200)
                        .mapToObj(i -> row("gateway", "s" + i, i, i % 20 == 1 ? 0.5 : 0, ""))
                        .collect(Collectors.joining(","))
                + "," + row(HOSTILE, HOSTILE, 12_345, 1, avoided(HOSTILE, HOSTILE));
        try (MadeUpPage page = new MadeUpPage(state(200, troubled(HOSTILE, "spare", "not_ready"), rows))) {
            assertThat(browser.domAfter(1_000, page.url(), directory))
                    .contains("&lt;img src=x onerror=", "190 further rows", "Further services have trouble: ")
                    .doesNotContain("<img");
            assertThat(browser.domAfter(2_500, page.urlOfPhone(""), directory))
                    .contains("too wide by 0; 201 rows; 11 findings; 0 images");
            assertThat(browser.domAfter(2_500, page.urlOfPhone("s19"), directory))
                    .contains("too wide by 0; 11 rows; 11 findings; 0 images");
        }
    }

    private String dom(String state) throws Exception {
        try (MadeUpPage page = new MadeUpPage(state)) {
            return browser.domAfter(1_000, page.url(), directory);
        }
    }

    /** The member m0 offers the service s0, and so on. The member "spare" exists if an instance is troubled. */
    private static String state(int services, String troubled, String rows) {
        String members = IntStream.range(0, services)
                .mapToObj("{\"name\": \"m%d\", \"state\": \"alive\"}"::formatted)
                .collect(Collectors.joining(","));
        String instances = IntStream.range(0, services).mapToObj("""
                        "s%1$d": [{"id": "m%1$d", "member": "m%1$d", "uri": "http://10.0.0.%1$d:80", "state": "up"}]
                        """::formatted).collect(Collectors.joining(","));
        String spare = troubled.isEmpty() ? "" : ", {\"name\": \"spare\", \"state\": \"alive\"}";
        return """
                {"time": "2030-01-01T12:00:09Z", "troubled": [%s],
                 "cluster": {"self": {"name": "m0", "state": "alive"}, "members": [%s], "services": {%s}},
                 "calls": {"rows": [%s], "answered": 2, "pending": 0, "unanswered": ["go-1"]}}
                """.formatted(troubled, members + spare, instances, rows);
    }

    private static String row(String caller, String service, double rate, double failed, String avoided) {
        return """
                {"caller": "%s", "members": 4, "answered": 3, "service": "%s", "protocol": "http", "fallbackFor": null,
                 "callsPerSecond": %s, "failedShare": %s, "lastCall": "2030-01-01T12:00:04Z", "avoided": [%s]}
                """.formatted(caller, service, rate, failed, avoided);
    }

    private static String avoided(String address, String reason) {
        return """
                {"address": "%s", "reason": "%s", "callers": 3, "since": "2030-01-01T12:00:00Z"}
                """.formatted(address, reason);
    }

    private static String troubled(String service, String member, String state) {
        return """
                {"service": "%s", "id": "%2$s", "member": "%2$s", "uri": "http://%2$s:80", "state": "%3$s"}
                """.formatted(service, member, state);
    }
}
