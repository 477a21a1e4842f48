package io.gossip.testing;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.properties.HasModifiers;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.gossip.internal.Internal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Tests of a module's API, that is, of its public types that are neither {@link Internal} nor in an internal package.
 * Each library has a subclass.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class PublicApi {

    private static final Path LIST = Path.of("api.txt");

    private final List<JavaClass> api = new ClassFileImporter()
            .importPath(Path.of("target", "classes")).stream()
                    .filter(PublicApi::isApi)
                    .toList();

    @Test
    void theApiIsWhatApiTxtLists() throws IOException {
        assertThat(api.stream()
                        .filter(JavaClass::isTopLevelClass)
                        .map(JavaClass::getName)
                        .sorted())
                .as("A new public type is forever. Make it package-private or internal, or else add it to %s", LIST)
                .containsExactlyElementsOf(Files.readAllLines(LIST));
    }

    @Test
    void noSignatureOfTheApiNamesAnInternalType() {
        assertThat(api.stream()
                        .flatMap(type -> type.getMembers().stream())
                        .filter(member -> isVisible(member) && !member.isAnnotatedWith(Internal.class))
                        .filter(PublicApi::namesAnInternalType)
                        .map(JavaMember::getFullName))
                .isEmpty();
    }

    private static boolean namesAnInternalType(JavaMember member) {
        return member.getAllInvolvedRawTypes().stream()
                .anyMatch(type -> type.getName().startsWith("io.gossip.") && !isApi(type));
    }

    private static boolean isApi(JavaClass type) {
        return isVisible(type)
                && !type.isAnnotatedWith(Internal.class)
                && !type.getPackage().isAnnotatedWith(Internal.class)
                && !type.getName().contains(".internal.")
                && type.getEnclosingClass().map(PublicApi::isApi).orElse(true);
    }

    private static boolean isVisible(HasModifiers element) {
        Set<JavaModifier> modifiers = element.getModifiers();
        return !modifiers.contains(JavaModifier.SYNTHETIC)
                && (modifiers.contains(JavaModifier.PUBLIC) || modifiers.contains(JavaModifier.PROTECTED));
    }
}
