package io.gossip.simulator.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.runtime.ConfigurationException;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The text of faults. */
class FaultParserTest {

    private static final Path MANUAL = Path.of("..", "docs", "simulator.md");

    @Test
    void readsAFaultWithItsTime() {
        assertThat(FaultParser.timed("partition 50% at 30s for 60s"))
                .isEqualTo(new TimedFault(
                        Duration.ofSeconds(30), Duration.ofSeconds(60), new Partition(new Targets.Share(0.5))));
        assertThat(FaultParser.timed("freeze n3,n7 at 10s for 500ms"))
                .isEqualTo(new TimedFault(
                        Duration.ofSeconds(10),
                        Duration.ofMillis(500),
                        new Freeze(new Targets.Named(Set.of("n3", "n7")))));
    }

    @Test
    void withoutATimeItBeginsAtOnceAndLastsToTheEnd() {
        assertThat(FaultParser.timed("loss 5%"))
                .isEqualTo(new TimedFault(Duration.ZERO, TimedFault.FOREVER, new Loss(0.05)));
        assertThat(FaultParser.timed("crash 2 at 1m"))
                .isEqualTo(new TimedFault(Duration.ofMinutes(1), TimedFault.FOREVER, new Crash(new Targets.Count(2))));
    }

    @Test
    void readsAScriptOfLinesSemicolonsAndComments() {
        FaultScript script = FaultScript.parse("""
                # a bad day
                loss 5%; crash 2 at 1m   # and then

                flip 20s 20s partition 50% udp in at 10s for 5m
                """);

        assertThat(script)
                .hasToString("loss 5% at 0s; crash 2 at 1m; flip 20s 20s partition 50% udp in at 10s for 5m")
                .isEqualTo(FaultScript.parse(script.toString()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "loss 5%",
                "loss 0.1% from n1",
                "loss 7% from 50% to n1,n2",
                "bursts 20% 2s to 3",
                "duplicate 15% 0s 100ms",
                "duplicate 1% 1m 1h",
                "reorder 10% 500ms",
                "delay fixed 10ms",
                "delay uniform 100us 50ms from n1",
                "delay normal 20ms 5ms",
                "delay lognormal 10ms 1.5",
                "delay regions 1ms 80ms",
                "corrupt 5% flip",
                "corrupt 5% truncate from n1",
                "corrupt 5% garbage",
                "mtu 512",
                "partition 50%",
                "partition 1 tcp out",
                "partition n1 udp",
                "partition n1 in",
                "partition n1 refusing",
                "partition 1 in refusing",
                "reject from n1 to 75%",
                "suspend 1",
                "suspend n2 unnoticed",
                "handshake 100% 2ms",
                "jump 50% back 1m",
                "deploy 100% 1s",
                "deploy 50% 300ms silent replaced",
                "crash 100% swapped",
                "instances 1 100 250ms",
                "disconnect n1",
                "ring 1",
                "bridge 1",
                "freeze n3,n7",
                "stall 100%",
                "starve 2 500ms 2s500ms",
                "slow 2 20us",
                "drift 50% -200ppm",
                "buffer 1 250",
                "crash 2",
                "crash 33.3% moved",
                "crash n1 renamed",
                "crash 2 silent",
                "crash n1 silent moved",
                "kill 2",
                "kill 2 silent",
                "leave 100%",
                "leave n1 moved",
                "join 10 1s",
                "guests 10 0s 15s jobs",
                "guests 97 300ms 1m leaving",
                "restart 100% 5s 10s",
                "meta 30% 512",
                "flip 20s 20s partition 50%",
                "conflict n1",
                "intruder label",
                "takeover 2",
                "full 30% 4",
                "refuse",
                "refuse to n1",
                "reset 10%",
                "trickle 1B/s from n1",
                "discovery stale",
                "discovery changing",
                "delegate throws 50%",
                "delegate blocks n1,n2",
                "delegate slow 2 1s500ms",
                "rollout encryption 1s",
                "rollout label 0s",
                "rollout version 10ms",
                "rotate 2s",
                "exhaust ports 1",
                "exhaust buffers n1",
                "broadcast 50% 300 1",
                "crowd 1 255",
                "send events 50% 20",
                "send queries n1 1",
            })
    void readsBackWhatItWrites(String text) {
        Fault fault = FaultParser.fault(text);

        assertThat(fault).hasToString(text).isEqualTo(FaultParser.fault(fault.toString()));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "los 5%          | fault is 'los 5%', but must be one of: loss, bursts,",
                "loss            | (a share such as 5% is missing), but must be 'loss <share> [links]'; links: 'from",
                "loss 0.05       | ('0.05' is not a share such as 5%)",
                "loss 101%       | ('101%' is more than 100%)",
                "loss 5% twice   | fault is 'loss 5% twice', but must be without 'twice', or with it in another place",
                "loss 5% at noon | ('noon' is not a time such as 500ms, 30s or 1m30s), but must be followed by 'at <time>', 'for <time>'",
                "loss 5% for 30  | ('30' is not a time such as 500ms, 30s or 1m30s)",
                "loss 5% for 999999h | ('999999h' is more than 87600h)",
                "crash 0         | (the number of hosts is 0, but must be 1 or more)",
                "crash 0%        | (the share of hosts is 0.0, but must be above 0 and at most 1)",
                "crash a/b       | ('a/b' is not a choice of hosts such as 50%, 3 or n1,n7)",
                "ring 0          | (the reach is 0, but must be 1 to 100000)",
                "drift 1 200     | ('200' is not a number such as 3ppm)",
                "corrupt 1% burn | ('burn' is not one of flip, truncate, garbage)",
                "delay pink 1s   | ('pink' is not one of fixed <time>, uniform <least> <most>, normal",
                "delay uniform 2s 1s | (the time 1s is shorter than 2s)",
                "delegate slow 1 | (a time such as 30s is missing)",
                "crowd 1 256     | (the number of messages in a packet is 256, but must be 1 to 255)",
                "flip 1s 1s loss | but must be 'loss <share> [links]'",
            })
    void errorsNameTheProblemAndWhatIsAllowed(String text, String complaint) {
        assertThatThrownBy(() -> FaultParser.timed(text))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(complaint);
    }

    @Test
    void everyFaultOfThePackageIsListed() throws IOException, ClassNotFoundException {
        List<Class<?>> faults = new ArrayList<>();
        try (DirectoryStream<Path> sources =
                Files.newDirectoryStream(Path.of("src/main/java/io/gossip/simulator/faults"), "*.java")) {
            for (Path source : sources) {
                String name = source.getFileName().toString().replace(".java", "");
                Class<?> type = Class.forName(Fault.class.getPackageName() + "." + name);
                if (type.isRecord() && Fault.class.isAssignableFrom(type)) {
                    faults.add(type);
                }
            }
        }
        assertThat(faults).as("RecordText.FAULTS").hasSameElementsAs(RecordText.FAULTS);
    }

    @Test
    void everyFaultHasItsOwnKeyword() {
        assertThat(FaultParser.forms()).extracting(FaultForm::keyword).doesNotHaveDuplicates();
    }

    @Test
    void everySyntaxHasAWordForEachComponentAndAllConstantsOfItsEnums() {
        for (Class<?> type : RecordText.FAULTS) {
            String[] parameters = RecordText.form(type).parameters().split(" ");
            RecordComponent[] components = type.getRecordComponents();
            assertThat(parameters).as(type.getSimpleName()).hasSameSizeAs(components);
            for (int i = 0; i < components.length; i++) {
                if (components[i].getType().isEnum()) {
                    assertThat(parameters[i].replaceAll("[\\[\\]]", "").split("\\|"))
                            .as(type.getSimpleName())
                            .containsExactlyInAnyOrderElementsOf(
                                    Stream.of(components[i].getType().getEnumConstants())
                                            .skip(parameters[i].startsWith("[") ? 1 : 0)
                                            .map(constant -> WordReader.name((Enum<?>) constant))
                                            .toList());
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "freeze 8               | freeze 4",
                "crash n1,n2,n3 moved   | crash n1 moved",
                "loss 5% from 50%       | loss 2% from 50%",
                "reset 1%               | ''",
                "slow 2 4ms             | slow 1 4ms; slow 2 2ms",
                "delegate slow 1 4ms    | delegate slow 1 2ms",
                "broadcast 2 300 1      | broadcast 1 300 1; broadcast 2 150 1",
                "instances 1 40 1s      | instances 1 20 1s",
                "handshake 1 4ms        | handshake 1 2ms",
                "join 4 1s              | join 2 1s",
                "flip 1s 1s kill 2      | kill 2; flip 1s 1s kill 1",
                "partition 50%          | ''",
                "bridge 2               | ''",
                "ring 2                 | ''",
            })
    void knowsMilderVersions(String fault, String milder) {
        assertThat(FaultParser.fault(fault).milder().stream().map(Fault::toString))
                .containsExactlyElementsOf(milder.isEmpty() ? List.of() : List.of(milder.split("; ")));
    }

    /** With {@code -Dgossip.faults.write=true}, it writes the table. */
    @Test
    void theManualListsAllFaults() throws IOException {
        String manual = Files.readString(MANUAL);
        int start = manual.indexOf("| `", manual.indexOf("| fault | what goes wrong |"));
        String table = FaultParser.forms().stream()
                .map(form -> "| `" + form.toString().replace("|", "\\|") + "` | " + form.meaning() + " |")
                .collect(Collectors.joining("\n"));
        String updated = manual.substring(0, start) + table + manual.substring(manual.indexOf("\n\n", start));
        if (Boolean.getBoolean("gossip.faults.write")) {
            Files.writeString(MANUAL, updated);
        } else {
            assertThat(manual).isEqualTo(updated);
        }
    }

    @Test
    void theScriptInTheManualCanBeRead() throws IOException {
        String manual = Files.readString(MANUAL);
        String block = manual.substring(manual.indexOf("```", manual.indexOf("## Faults")) + 3);

        assertThat(FaultScript.parse(block.substring(0, block.indexOf("```"))).faults())
                .hasSizeGreaterThan(3);
    }
}
