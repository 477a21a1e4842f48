package io.gossip.benchmarks.longrun;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints the tables of the run in the current folder, and writes its chart there. */
final class Report {

    private static final int CLASSES = 12;

    private Report() {}

    public static void main(String[] args) throws IOException {
        List<Event> events = Event.readAll();
        Map<String, List<Sample>> samples = Sample.readAll().stream()
                .collect(Collectors.groupingBy(Sample::process, LinkedHashMap::new, Collectors.toList()));
        Files.writeString(Path.of("long-run.svg"), Chart.draw(samples, events));

        failedCalls(events, Call.readAll());
        quantities(samples);
        for (List<Sample> ofProcess : samples.values()) {
            classes(early(ofProcess), late(ofProcess), events);
        }
    }

    private static void failedCalls(List<Event> events, List<Call> calls) {
        heading("event", "times", "calls", "failed `GET`s", "failed `POST`s", "failed gRPC calls", "most in one event");
        for (Event.Kind kind : Event.Kind.values()) {
            List<List<Call>> byEvent = events.stream()
                    .filter(event -> event.kind() == kind)
                    .map(event -> calls.stream().filter(event::covers).toList())
                    .toList();
            List<Call> all = byEvent.stream().flatMap(List::stream).toList();
            List<Object> cells = new ArrayList<>(List.of(kind.label, byEvent.size(), all.size()));
            for (Call.Kind method : Call.Kind.values()) {
                cells.add(all.stream()
                        .filter(call -> call.failed() && call.kind() == method)
                        .count());
            }
            cells.add(byEvent.stream()
                    .mapToLong(some -> some.stream().filter(Call::failed).count())
                    .max()
                    .orElse(0));
            row(cells.toArray());
        }
        long early = calls.stream()
                .filter(call -> call.failed() && call.ended() < events.get(0).began())
                .count();
        System.out.printf("%nCalls that failed while the callers started, before the first event: %d%n", early);
    }

    private static void quantities(Map<String, List<Sample>> samples) {
        heading(Stream.concat(Stream.of("after a quarter of the run → at its end"), samples.keySet().stream())
                .toArray());
        for (Quantity quantity : Quantity.values()) {
            Stream<String> cells = samples.values().stream()
                    .map(ofProcess -> quantity.format(early(ofProcess)) + " → " + quantity.format(late(ofProcess)));
            row(Stream.concat(Stream.of(quantity.label), cells).toArray());
        }
    }

    /** Gives growth a name. A class that gains an object for each replaced instance is either kept on purpose, or leaks. */
    private static void classes(Sample early, Sample late, List<Event> events) throws IOException {
        Histogram before = Histogram.read(early.process(), early.time());
        Histogram after = Histogram.read(late.process(), late.time());
        int replaced = events.stream()
                .filter(event -> early.time() < event.ended() && event.ended() <= late.time())
                .mapToInt(Event::replaced)
                .sum();
        heading(
                late.process() + ", while " + replaced + " instances are replaced",
                "objects before",
                "after",
                "more bytes");
        Predicate<String> ours = name -> name.contains("io.gossip.");
        for (Predicate<String> group : List.of(ours, ours.negate())) {
            after.bytes().keySet().stream()
                    .filter(group.and(name -> after.bytes(name) > before.bytes(name)))
                    .sorted(Comparator.comparingLong(name -> before.bytes(name) - after.bytes(name)))
                    .limit(CLASSES)
                    .forEach(name -> row(
                            name, before.objects(name), after.objects(name), after.bytes(name) - before.bytes(name)));
        }
    }

    /** By then, most classes are loaded and most pools are filled. */
    private static Sample early(List<Sample> samples) {
        return samples.get(samples.size() / 4);
    }

    private static Sample late(List<Sample> samples) {
        return samples.get(samples.size() - 1);
    }

    private static void heading(Object... cells) {
        System.out.println();
        row(cells);
        System.out.println("| --- |" + " ---: |".repeat(cells.length - 1));
    }

    private static void row(Object... cells) {
        System.out.println(Stream.of(cells)
                .map(cell -> String.format(Locale.ROOT, cell instanceof Number ? "%,d" : "%s", cell))
                .collect(Collectors.joining(" | ", "| ", " |")));
    }
}
