package io.gossip.sample.demo;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;

/** Requests a product from the storefront ten times a second and records the responses. */
final class Caller implements AutoCloseable {

    private final DemoProcess demo;
    private final List<JsonNode> offers = new CopyOnWriteArrayList<>();
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

    Caller(DemoProcess demo) {
        this.demo = demo;
        timer.scheduleWithFixedDelay(this::call, 0, 100, TimeUnit.MILLISECONDS);
    }

    private void call() {
        try {
            offers.add(demo.get("/api/products/espresso-cups"));
        } catch (RuntimeException failure) {
            failures.add(failure);
        }
    }

    int count() {
        return offers.size();
    }

    /** The inventories that answered, from the given call on; {@code none} if none did. */
    List<String> answeredBy(int from) {
        return offers.stream()
                .skip(from)
                .map(offer -> offer.path("answeredBy").asString("none"))
                .toList();
    }

    /** The inventories that were tried first by the most recent calls. */
    List<String> lastChoices(int calls) {
        return offers.stream()
                .skip(Math.max(0, count() - calls))
                .limit(calls)
                .map(offer -> offer.path("attempts").path(0).path("instance").asString("none"))
                .toList();
    }

    /** How many calls needed more than one attempt, from the given call on. */
    long repeated(int from) {
        return offers.stream()
                .skip(from)
                .filter(offer -> offer.path("attempts").size() > 1)
                .count();
    }

    List<Throwable> failures() {
        return failures;
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
