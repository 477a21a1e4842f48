package io.gossip.internal.address;

import static io.gossip.internal.address.HostHistory.TARGET_SECONDS;
import static java.lang.Integer.parseInt;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.internal.address.HostHistory.Result;
import io.gossip.internal.address.VirtualSite.Rule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares the rule for a node's address with that of 0.5.0 in {@linkplain HostHistory generated histories}, and prints
 * the figures. {@code -Dhistories.first=SEED} and {@code -Dhistories.count=N} select the histories.
 *
 * <p>{@code released-histories.txt} has the results of 0.5.0 for the seeds up to 1,000. It is the output of
 * {@link #main}, with {@code -Dgossip.log=OFF} and the classes of that release, except {@code AdvertiseAddress*},
 * in front of the test class path. Record it again when the histories change.
 */
@Tag("slow")
class HostHistoriesTest {

    private static final long FIRST = Long.getLong("histories.first", 1);
    private static final int COUNT = Integer.getInteger("histories.count", 100);

    @Test
    void nodesAreListedWithinThirtySecondsAndNeverMoveNeedlessly() throws IOException {
        List<Result> current = LongStream.range(FIRST, FIRST + COUNT)
                .mapToObj(seed -> HostHistory.run(seed, Rule.CURRENT))
                .toList();
        List<Result> released = released();
        print("now", current);
        print("0.5.0", released);
        int[] losses = IntStream.range(0, released.size())
                .map(i -> current.get(i).secondsOut() - released.get(i).secondsOut())
                .filter(seconds -> seconds > 0)
                .toArray();
        System.out.printf(
                Locale.ROOT,
                "Nodes were out for longer than with 0.5.0 in %d histories, by at most %d s in all%n",
                losses.length,
                IntStream.of(losses).max().orElse(0));

        assertThat(current).allSatisfy(history -> {
            assertThat(history.endsOut()).as("out at the end").isFalse();
            assertThat(history.needlessMoves()).as("needless moves").isZero();
            assertThat(history.slowestSeconds()).as("still out after").isLessThan(TARGET_SECONDS);
        });
    }

    public static void main(String[] arguments) {
        for (long seed = 1; seed <= 1000; seed++) {
            Result it = HostHistory.run(seed, Rule.RELEASED);
            System.out.printf(
                    Locale.ROOT,
                    "%d %d %d %b %d %d%n",
                    seed,
                    it.secondsOut(),
                    it.slowestSeconds(),
                    it.endsOut(),
                    it.moves(),
                    it.needlessMoves());
        }
    }

    private static List<Result> released() throws IOException {
        return Files.readAllLines(Path.of("src/test/resources/released-histories.txt")).stream()
                .skip(FIRST - 1)
                .limit(COUNT)
                .map(line -> line.split(" ", -1))
                .map(it -> new Result(
                        parseInt(it[0]),
                        parseInt(it[1]),
                        parseInt(it[2]),
                        Boolean.parseBoolean(it[3]),
                        parseInt(it[4]),
                        parseInt(it[5]),
                        ""))
                .toList();
    }

    private static void print(String version, List<Result> all) {
        System.out.printf(
                Locale.ROOT,
                "%s: %d s out; slowest %d s; %d histories miss the target, %d end out; %d moves, %d needless%n",
                version,
                sum(all, Result::secondsOut),
                all.stream().mapToInt(Result::slowestSeconds).max().orElse(0),
                sum(all, history -> history.slowestSeconds() >= TARGET_SECONDS ? 1 : 0),
                sum(all, history -> history.endsOut() ? 1 : 0),
                sum(all, Result::moves),
                sum(all, Result::needlessMoves));
    }

    private static int sum(List<Result> all, ToIntFunction<Result> figure) {
        return all.stream().mapToInt(figure).sum();
    }
}
