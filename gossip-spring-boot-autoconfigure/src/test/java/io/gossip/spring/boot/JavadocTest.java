package io.gossip.spring.boot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs doclint on the two packages that the compiler leaves out, with one exception: a constructor needs no tags for
 * its parameters. The records of these packages describe their components once, and keep many constructors for
 * compatibility. JDK 17 cannot suppress a warning of doclint in the source.
 */
class JavadocTest {

    private static final Path SOURCES = Path.of("src/main/java/io/gossip/spring/boot");
    private static final Pattern CONSTRUCTOR = Pattern.compile(" +public [A-Z]\\w*(\\(.*| \\{)");

    @Test
    void thePropertiesAndTheEndpointsAreDocumented() throws IOException {
        assertThat(problems(SOURCES, SOURCES.resolve("actuate"))).isEmpty();
    }

    @Test
    void onlyAConstructorMayLeaveOutItsParameters(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("Example.java"), """
                /** An example. */
                public class Example {
                    /** Creates it. */
                    public Example(int ofConstructor) {}

                    /** Changes it. */
                    public void set(int ofMethod) {}
                }
                """);

        assertThat(problems(folder)).singleElement().asString().contains("no @param for ofMethod");
    }

    private static List<String> problems(Path... folders) throws IOException {
        List<Path> sources = new ArrayList<>();
        for (Path folder : folders) {
            try (Stream<Path> files = Files.list(folder)) {
                files.filter(file -> file.toString().endsWith(".java")).forEach(sources::add);
            }
        }
        assertThat(sources).isNotEmpty();

        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        DiagnosticCollector<JavaFileObject> found = new DiagnosticCollector<>();
        List<String> options = List.of("-Xdoclint:all/protected", "-Xmaxwarns", "10000", "-proc:none");
        try (StandardJavaFileManager files = compiler.getStandardFileManager(found, Locale.ROOT, UTF_8)) {
            Iterable<? extends JavaFileObject> units = files.getJavaFileObjectsFromPaths(sources);
            ((JavacTask) compiler.getTask(null, files, found, options, null, units)).analyze();
            List<String> problems = new ArrayList<>();
            for (Diagnostic<? extends JavaFileObject> diagnostic : found.getDiagnostics()) {
                if (diagnostic.getKind() != Diagnostic.Kind.NOTE && !isAllowed(diagnostic)) {
                    problems.add(diagnostic.toString());
                }
            }
            return problems;
        }
    }

    private static boolean isAllowed(Diagnostic<? extends JavaFileObject> diagnostic) throws IOException {
        String message = diagnostic.getMessage(Locale.ROOT);
        if (!message.startsWith("no @param")) {
            // JDK 18 and later ask for a documented constructor even in a configuration class.
            return message.startsWith("use of default constructor");
        }
        List<String> lines = Files.readAllLines(Path.of(diagnostic.getSource().toUri()));
        return CONSTRUCTOR
                .matcher(lines.get((int) diagnostic.getLineNumber() - 1))
                .matches();
    }
}
