package io.gossip;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The code follows the layers and bans of the architecture. */
class ArchitectureTest {

    static final JavaClasses CODE = new ClassFileImporter().importPath("target/classes");

    @ParameterizedTest(name = "{0}")
    @MethodSource("rules")
    void codeFollowsTheRule(ArchRule rule) {
        rule.check(CODE);
    }

    @Test
    void noTwoClassesShareAName() {
        assertThat(files().map(JavaClass::getSimpleName))
                .filteredOn(name -> !name.equals("package-info"))
                .doesNotHaveDuplicates();
    }

    @Test
    void noPackageHasMoreThan25FilesThatAreNotApi() throws IOException {
        List<String> api = Files.readAllLines(Path.of("api.txt"));

        assertThat(files().filter(type -> !api.contains(type.getName()))
                        .collect(groupingBy(JavaClass::getPackageName, counting())))
                .allSatisfy((name, count) -> assertThat(count).as(name).isLessThanOrEqualTo(25));
    }

    @Test
    void eachPackageSaysWhereToStartReading() {
        assertThat(files().map(JavaClass::getPackageName).distinct())
                .allSatisfy(name -> assertThat(Path.of("src/main/java", name.replace('.', '/'), "package-info.java"))
                        .content()
                        .containsPattern("Start[\\s*]+(at|with)"));
    }

    private static Stream<JavaClass> files() {
        return CODE.stream().filter(JavaClass::isTopLevelClass);
    }

    static Stream<ArchRule> rules() {
        return Stream.of(
                ArchitectureRules.everyPackageBelongsToALayer(),
                ArchitectureRules.layersImportOnlyLayersBelow(),
                ArchitectureRules.packagesHaveNoCycles(),
                ArchitectureRules.onlyMembershipChangesAnEntry(),
                ArchitectureRules.onlyDirectSenderSendsUserMessagesWithoutGossip(),
                ArchitectureRules.serfReachesMemberlistThroughOneInterface(),
                ArchitectureRules.onlyTestsUseTheVirtualNetwork(),
                ArchitectureRules.coreKnowsNoSpring(),
                ArchitectureRules.protocolStartsNoThreads(),
                ArchitectureRules.protocolTakesNoLocks(),
                ArchitectureRules.protocolSynchronizesNoMethods(),
                ArchitectureRules.protocolKnowsNoNetty(),
                ArchitectureRules.codeOpensNoJdkSockets(),
                ArchitectureRules.onlyTheRuntimeReadsTheClock(),
                ArchitectureRules.onlyTheRootMakesRandomness(),
                ArchitectureRules.onlyTheRootCallsHiddenRandomness(),
                ArchitectureRules.codePrintsNothing(),
                ArchitectureRules.codeAvoidsTheCommonPool(),
                ArchitectureRules.codeKeepsNoStaticState(),
                ArchitectureRules.publicApiNamesNoNetty());
    }
}
