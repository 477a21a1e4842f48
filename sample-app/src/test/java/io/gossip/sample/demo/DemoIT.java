package io.gossip.sample.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.sample.inventory.Condition;
import io.gossip.testing.Chromium;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The demo in the README, started from the packaged JAR file. Each test starts its own demo. */
@Tag("slow")
class DemoIT {

    private static final Duration START = Duration.ofMinutes(3);
    private static final Duration NOTICE_A_STOP = Duration.ofSeconds(5);
    private static final Duration NOTICE_A_FAILURE = Duration.ofSeconds(15);
    private static final Duration NOTICE_A_CONDITION = Duration.ofSeconds(40);

    @Test
    void noCallFailsWhileInventoriesAreStoppedStartedAndKilled() throws Exception {
        try (DemoProcess demo = DemoProcess.start();
                Caller caller = startCalling(demo)) {
            findEachOtherAndBothAnswer(demo, caller);
            eachProductHasItsOwnInventory(demo);
            stopOne(demo, caller);
            startAnother(demo, caller);
            killOne(demo, caller);
            stopDemo(demo, caller);
        }
    }

    @Test
    void thePageShowsMembersAndCalls(@TempDir Path directory) throws Exception {
        Optional<Chromium> browser = Chromium.find();
        assumeTrue(browser.isPresent(), "no Chromium on the path, so the page cannot be tested");
        try (DemoProcess demo = DemoProcess.start();
                Caller caller = startCalling(demo)) {
            findEachOtherAndBothAnswer(demo, caller);

            String page = browser.orElseThrow().domAfter(5_000, demo.url() + "/", directory);

            assertThat(page).contains(demo.inventories()).contains("3 members, 2 inventories", "42 in stock");
            assertThat(page).contains("<b id=\"failed\">0</b>").doesNotContain("<b id=\"answered\">0</b>");
            assertThat(page).contains("disabled=\"\">Recover</button>").doesNotContain("class=\"state sick\"");

            change(demo, demo.inventories().get(0), Condition.FAILING);
            page = browser.orElseThrow().domAfter(2_000, demo.url() + "/", directory);

            assertThat(page)
                    .contains("class=\"state sick\">failing<", "was made to fail", "disabled=\"\">Fail</button>");

            String sick = demo.inventories().get(0);
            within(NOTICE_A_CONDITION)
                    .untilAsserted(() -> assertThat(browser.orElseThrow()
                                    .domAfter(1_000, demo.url() + "/actuator/gossippage", directory))
                            .contains("<title>inventory: " + sick + " fails its calls", ">1 failing<")
                            .contains("<b>storefront</b>", sick + "</span>: failing"));
        }
    }

    @Test
    void aSickInventoryIsAvoidedUntilItRecovers() throws Exception {
        try (DemoProcess demo = DemoProcess.start();
                Caller caller = startCalling(demo)) {
            findEachOtherAndBothAnswer(demo, caller);
            List<String> both = demo.inventories();
            // An instance that has hardly ever been quick counts as cold, and keeps getting calls although it is slow.
            within(START).until(() -> Collections.frequency(caller.answeredBy(0), both.get(0)) >= 30);

            for (Condition sickness : List.of(Condition.FAILING, Condition.HANGING, Condition.SLOW)) {
                change(demo, both.get(0), sickness);
                within(NOTICE_A_CONDITION)
                        .untilAsserted(() -> assertThat(caller.lastChoices(10))
                                .as("%s", sickness)
                                .containsOnly(both.get(1)));
                assertThat(demo.inventories()).containsAll(both);

                change(demo, both.get(0), Condition.WELL);
                within(NOTICE_A_CONDITION)
                        .untilAsserted(() -> assertThat(caller.lastChoices(10))
                                .as("after %s", sickness)
                                .filteredOn(both.get(0)::equals)
                                .hasSize(5));
            }
        }
    }

    @Test
    void inventoriesDoNotOutliveAKilledDemo() throws Exception {
        try (DemoProcess demo = DemoProcess.start()) {
            demo.url();
            within(START).until(() -> demo.children().size() == 3);
            List<ProcessHandle> children = demo.children();

            demo.kill();

            within(Duration.ofSeconds(15)).until(() -> children.stream().noneMatch(ProcessHandle::isAlive));
        }
    }

    private static Caller startCalling(DemoProcess demo) throws Exception {
        demo.url();
        return new Caller(demo);
    }

    private static void findEachOtherAndBothAnswer(DemoProcess demo, Caller caller) {
        within(START).until(() -> demo.inventories().size() == 2);

        assertThat(demo.named("alive")).hasSize(3);
        int from = caller.count();
        within(Duration.ofSeconds(5)).until(() -> caller.answeredBy(from).containsAll(demo.inventories()));
    }

    private static void eachProductHasItsOwnInventory(DemoProcess demo) {
        for (JsonNode product : demo.get("/api/products")) {
            String path = "/api/products/" + product.path("sku").asString() + "?byProduct=true";
            assertThat(Stream.generate(() -> demo.get(path).path("answeredBy").asString())
                            .limit(3)
                            .distinct())
                    .singleElement()
                    .isIn(demo.inventories());
        }
    }

    private static void stopOne(DemoProcess demo, Caller caller) {
        String stopped = demo.inventories().get(0);
        int from = caller.count();

        assertThat(end(demo, stopped, "")).isEqualTo(202);

        within(NOTICE_A_STOP).until(() -> demo.named("left").contains(stopped));
        int afterwards = caller.count();
        within(NOTICE_A_STOP).until(() -> caller.count() > afterwards + 10);
        assertThat(caller.answeredBy(from)).doesNotContain("none");
        assertThat(caller.answeredBy(afterwards + 1)).doesNotContain(stopped);
    }

    private static void startAnother(DemoProcess demo, Caller caller) {
        assertThat(demo.send("POST", "/api/demo/inventories").statusCode()).isEqualTo(201);

        within(START).until(() -> demo.inventories().size() == 2);
        int from = caller.count();
        within(Duration.ofSeconds(5)).until(() -> caller.answeredBy(from).containsAll(demo.inventories()));
    }

    private static void killOne(DemoProcess demo, Caller caller) {
        List<String> both = demo.inventories();
        String killed = both.get(0);
        int from = caller.count();

        assertThat(end(demo, killed, "?kill=true")).isEqualTo(202);

        within(NOTICE_A_FAILURE).until(() -> demo.named("failed").contains(killed));
        assertThat(caller.answeredBy(from)).doesNotContain("none").contains(both.get(1));
        assertThat(caller.repeated(from)).as("calls with a second attempt").isLessThanOrEqualTo(1);
    }

    private static void stopDemo(DemoProcess demo, Caller caller) throws Exception {
        assertThat(caller.failures()).isEmpty();
        caller.close();
        assertThat(demo.output()).noneMatch(line -> line.contains(" WARN ") || line.contains(" ERROR "));
        List<ProcessHandle> children = demo.children();
        assertThat(children).as("a storefront and an inventory").hasSize(2);

        demo.stop();
        if (OS.WINDOWS.isCurrentOs()) { // the demo was killed, so it could not wait for them
            within(NOTICE_A_FAILURE).until(() -> children.stream().noneMatch(ProcessHandle::isAlive));
        }

        assertThat(children).noneMatch(ProcessHandle::isAlive);
        assertThat(demo.output()).as("no stack trace").noneMatch(line -> line.contains("\tat "));
    }

    private static void change(DemoProcess demo, String inventory, Condition condition) {
        assertThat(demo.send("PUT", "/api/demo/inventories/" + inventory + "?condition=" + condition)
                        .statusCode())
                .isEqualTo(202);
    }

    private static int end(DemoProcess demo, String inventory, String query) {
        return demo.send("DELETE", "/api/demo/inventories/" + inventory + query).statusCode();
    }

    private static ConditionFactory within(Duration limit) {
        return await().atMost(limit).pollInterval(Duration.ofMillis(100)).ignoreExceptions();
    }
}
