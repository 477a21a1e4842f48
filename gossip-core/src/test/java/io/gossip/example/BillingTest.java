package io.gossip.example;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The program in {@code docs/java.md} is the one beside this test, so it compiles as it is shown. */
class BillingTest {

    private static final Path PAGE = Path.of("..", "docs", "java.md");
    private static final Path PROGRAM = Path.of("src", "test", "java", "io", "gossip", "example", "Billing.java");

    @Test
    void theManualShowsTheWholeProgram() throws IOException {
        String program = Files.readString(PROGRAM);
        String shown = program.substring(program.indexOf("import ")).strip();
        assertThat(Files.readString(PAGE)).contains("```java\n" + shown + "\n```");
    }
}
