package io.gossip.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.internal.Internal;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests of a module's API, that is, of its public types that are neither {@link Internal} nor in an internal package.
 * Each library has a subclass.
 */
public abstract class PublicApi {

    private static final Path SOURCES = Path.of("src", "main", "java");
    private static final Path LIST = Path.of("api.txt");
    private static final Pattern OWN_TYPE = Pattern.compile("io\\.gossip(\\.[a-z]+)*\\.[A-Z][\\w$]*");

    @Test
    void theApiIsWhatApiTxtLists() throws IOException {
        assertThat(topLevelTypes())
                .as("A new public type is forever. Make it package-private or internal, or else add it to %s", LIST)
                .containsExactlyElementsOf(Files.readAllLines(LIST));
    }

    @Test
    void noSignatureOfTheApiNamesAnInternalType() throws IOException {
        assertThat(topLevelTypes().stream().map(PublicApi::load).flatMap(PublicApi::signatures))
                .filteredOn(signature -> OWN_TYPE.matcher(signature)
                        .results()
                        .map(MatchResult::group)
                        .anyMatch(name -> !isApi(load(name))))
                .isEmpty();
    }

    private static List<String> topLevelTypes() throws IOException {
        try (Stream<Path> files = Files.walk(SOURCES)) {
            return files.map(file -> SOURCES.relativize(file).toString())
                    .filter(file -> file.endsWith(".java") && !file.endsWith("-info.java"))
                    .map(file -> file.substring(0, file.lastIndexOf('.')).replace(File.separatorChar, '.'))
                    .filter(name -> isApi(load(name)))
                    .sorted()
                    .toList();
        }
    }

    private static Stream<String> signatures(Class<?> type) {
        Stream<String> methods = Stream.<Executable[]>of(type.getDeclaredConstructors(), type.getDeclaredMethods())
                .flatMap(Stream::of)
                .filter(method -> isVisible(method.getModifiers()) && !method.isSynthetic())
                .filter(method -> !method.isAnnotationPresent(Internal.class))
                .map(Executable::toGenericString);
        Stream<String> fields = Stream.of(type.getDeclaredFields())
                .filter(field -> isVisible(field.getModifiers()))
                .map(Field::toGenericString);
        Stream<String> nested =
                Stream.of(type.getDeclaredClasses()).filter(PublicApi::isApi).flatMap(PublicApi::signatures);
        return Stream.of(methods, fields, nested).flatMap(signatures -> signatures);
    }

    private static boolean isApi(Class<?> type) {
        Class<?> outer = type.getDeclaringClass();
        return isVisible(type.getModifiers())
                && !type.isAnnotationPresent(Internal.class)
                && !type.getPackage().isAnnotationPresent(Internal.class)
                && !type.getName().contains(".internal.")
                && (outer == null || isApi(outer));
    }

    private static boolean isVisible(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }

    private static Class<?> load(String name) {
        try {
            return Class.forName(name, false, PublicApi.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }
}
