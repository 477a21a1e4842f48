package io.gossip.agent.reference;

import io.gossip.memberlist.Environment;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.serf.Serf;
import io.gossip.serf.SerfConfig;
import io.gossip.virtual.VirtualNetwork;
import io.gossip.virtual.VirtualTime;
import io.gossip.virtual.VirtualTransport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Constructor;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.beans.BeanUtils;
import org.springframework.core.io.ClassPathResource;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.ClassUtils;

/**
 * Reads the facts for the pages. Most of them are private to their packages, so this class uses reflection, and reads
 * the sources for names that are mere literals. Types are named without the prefix {@code io.gossip}.
 */
final class Code {

    private static final List<String> MODULES =
            List.of("gossip-core", "gossip-spring-boot-autoconfigure", "gossip-agent");

    private static final List<String> SOURCES = readSources();

    private Code() {}

    static Class<?> type(String name) {
        return ClassUtils.resolveClassName("io.gossip." + name, null);
    }

    static Object constant(String type, String name) {
        return ReflectionTestUtils.getField(type(type), name);
    }

    static List<String> texts(Object values) {
        return ((Collection<?>) values).stream().map(Object::toString).toList();
    }

    /** Calls the one constructor of the type. */
    static Object create(String type, Object... arguments) {
        Constructor<?> constructor = type(type).getDeclaredConstructors()[0];
        return BeanUtils.instantiateClass(constructor, arguments);
    }

    /** Calls a method of an object, or a static method of a class. */
    static Object call(Object target, String method, Object... arguments) {
        return target instanceof Class<?> type
                ? ReflectionTestUtils.invokeMethod(type, method, arguments)
                : ReflectionTestUtils.invokeMethod(target, method, arguments);
    }

    /** The constants of an enum, spelled as in JSON. */
    static List<String> words(Class<?> type) {
        return Stream.of(type.getEnumConstants()).map(Code::word).toList();
    }

    static String word(Object constant) {
        return ((Enum<?>) constant).name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The first group of each match, in the main sources that contain the marker. */
    static List<String> find(String marker, String regex) {
        Pattern pattern = Pattern.compile(regex);
        List<String> found = SOURCES.stream()
                .filter(source -> source.contains(marker))
                .flatMap(source -> pattern.matcher(source).results())
                .map(match -> match.group(1))
                .distinct()
                .toList();
        if (found.isEmpty()) {
            throw new AssertionError("No source with '" + marker + "' matches " + regex);
        }
        return found;
    }

    static String help() throws IOException {
        return new ClassPathResource("io/gossip/agent/help.txt").getContentAsString(StandardCharsets.UTF_8);
    }

    /** A node that has been running for a minute of virtual time. */
    static Serf node(MemberlistMetrics metrics) {
        VirtualTime time = new VirtualTime();
        VirtualNetwork net = new VirtualNetwork(time, new SplittableRandom(1));
        VirtualTransport transport = net.bind("10.0.0.1", 7946);
        Environment environment = new Environment(
                transport.eventLoop(),
                transport,
                net.resolver(),
                new SplittableRandom(2),
                new SplittableRandom(3),
                time.dispatcher());
        SerfConfig config =
                SerfConfig.builder(MemberlistConfig.lan("n").build()).build();
        CompletableFuture<Serf> started = Serf.start(config, environment, metrics, List.of());
        time.advance(Duration.ofMinutes(1));
        return started.join();
    }

    private static List<String> readSources() {
        List<String> sources = new ArrayList<>();
        for (String module : MODULES) {
            try (Stream<Path> files = Files.walk(Path.of("..", module, "src", "main", "java"))) {
                for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                    sources.add(Files.readString(file));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return sources;
    }
}
