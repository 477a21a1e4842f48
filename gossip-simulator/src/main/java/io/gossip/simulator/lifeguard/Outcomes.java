package io.gossip.simulator.lifeguard;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The outcomes of runs. With a file, they are kept there, one per line, so that an experiment of several hours can be interrupted and
 * continued. An incomplete line, left by a program that was killed, is ignored.
 */
final class Outcomes {

    private static final String HEADER =
            "experiment,configuration,seed,members,lengthMillis,intervalMillis,fp,fpAtHealthy,packets,bytes,virtualNanos,first,full,realNanos";

    private static final int COLUMNS = HEADER.split(",").length;

    /** Marks a complete line. */
    private static final String END = ";";

    private final @Nullable Path file;
    private final Map<String, TrialResult> byKey = new HashMap<>();

    Outcomes(@Nullable Path file) throws IOException {
        this.file = file;
        if (file != null && Files.exists(file)) {
            for (String line : Files.readAllLines(file)) {
                String[] values = line.replace(END, "").split(",", -1);
                if (line.endsWith(END) && !line.startsWith(HEADER) && values.length == COLUMNS) {
                    byKey.put(String.join(",", values[0], values[1], values[2]), parse(values));
                }
            }
        }
    }

    boolean has(Run run) {
        return byKey.containsKey(run.key());
    }

    TrialResult of(Run run) {
        return Optional.ofNullable(byKey.get(run.key())).orElseThrow();
    }

    void add(Run run, TrialResult outcome) {
        byKey.put(run.key(), outcome);
        if (file != null) {
            String line = text(run, outcome) + "," + outcome.realNanos() + END;
            try {
                Files.write(
                        file,
                        Files.exists(file) ? List.of(line) : List.of(HEADER + END, line),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.APPEND);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Finds a run with a different outcome today, because the engine has changed since then. */
    Optional<Run> outdated(Collection<Run> runs) {
        return samples(runs).stream()
                .filter(run -> !text(run, of(run)).equals(text(run, run.make())))
                .findFirst();
    }

    /** For each experiment and configuration, the run with the most severe anomaly, which is the most likely to differ. */
    Collection<Run> samples(Collection<Run> runs) {
        Comparator<Run> bySeverity = Comparator.comparing(
                run -> run.cell().length().multipliedBy(run.cell().members()));
        return runs.stream()
                .filter(this::has)
                .collect(Collectors.toMap(
                        run -> run.experiment() + run.configuration().id(),
                        run -> run,
                        BinaryOperator.maxBy(bySeverity),
                        LinkedHashMap::new))
                .values();
    }

    /** The columns that are the same whenever the run is repeated. */
    private static String text(Run run, TrialResult outcome) {
        return join(
                ",",
                List.of(
                        run.key(),
                        run.cell().members(),
                        run.cell().length().toMillis(),
                        run.cell().interval().toMillis(),
                        outcome.falsePositives(),
                        outcome.falsePositivesAtHealthy(),
                        outcome.packets(),
                        outcome.bytes(),
                        outcome.virtualNanos(),
                        join(" ", outcome.firstDetections()),
                        join(" ", outcome.fullDisseminations())));
    }

    private static String join(String separator, List<?> values) {
        return values.stream().map(String::valueOf).collect(Collectors.joining(separator));
    }

    private static TrialResult parse(String[] values) {
        return new TrialResult(
                Long.parseLong(values[6]),
                Long.parseLong(values[7]),
                Long.parseLong(values[8]),
                Long.parseLong(values[9]),
                Long.parseLong(values[10]),
                numbers(values[11]),
                numbers(values[12]),
                Long.parseLong(values[13]));
    }

    private static List<Long> numbers(String text) {
        return text.isEmpty()
                ? List.of()
                : Arrays.stream(text.split(" ")).map(Long::valueOf).toList();
    }
}
