package io.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each architecture rule detects a deliberate violation, which shows that the rule works. */
class ArchitectureRulesBiteTest {

    private static final JavaClasses SINS = new ClassFileImporter()
            .importPackages(
                    "io.gossip.wire.fixture", "io.gossip.memberlist.fixture", "io.gossip.serf.internal.fixture");

    @ParameterizedTest
    @MethodSource("sins")
    void theRuleBites(ArchRule rule, String sinner) {
        assertThat(violations(rule)).anyMatch(violation -> violation.contains(sinner));
    }

    static Stream<Arguments> sins() {
        return Stream.of(
                violation(ArchitectureRules.layersImportOnlyLayersBelow(), "ImportsUpwards"),
                violation(ArchitectureRules.packagesHaveNoCycles(), "Cycle detected"),
                violation(ArchitectureRules.layersImportOnlyLayersBelow(), "Violations$ChangesAnEntry"),
                violation(ArchitectureRules.onlyMembershipChangesAnEntry(), "Violations$ChangesAnEntry"),
                violation(
                        ArchitectureRules.onlyDirectSenderSendsUserMessagesWithoutGossip(), "Violations$SendsDirectly"),
                violation(ArchitectureRules.serfReachesMemberlistThroughOneInterface(), "ReachesPastTheLayer"),
                violation(ArchitectureRules.onlyTestsUseTheVirtualNetwork(), "Violations$UsesTheVirtualNetwork"),
                violation(ArchitectureRules.protocolStartsNoThreads(), "Violations$StartsAThread"),
                violation(ArchitectureRules.protocolStartsNoThreads(), "Violations$UsesAnExecutor"),
                violation(ArchitectureRules.protocolTakesNoLocks(), "Violations$TakesALock"),
                violation(ArchitectureRules.protocolSynchronizesNoMethods(), "Violations$SynchronizesAMethod"),
                violation(ArchitectureRules.protocolKnowsNoNetty(), "Violations$NamesNetty"),
                violation(ArchitectureRules.codeOpensNoJdkSockets(), "Violations$OpensASocket"),
                violation(ArchitectureRules.onlyTheRuntimeReadsTheClock(), "Violations$ReadsTheClock.now"),
                violation(ArchitectureRules.onlyTheRuntimeReadsTheClock(), "Violations$ReadsTheClockByReference"),
                violation(ArchitectureRules.onlyTheRootMakesRandomness(), "Violations$CreatesRandomness"),
                violation(ArchitectureRules.onlyTheRootMakesRandomness(), "Violations$KeepsRandomness"),
                violation(ArchitectureRules.onlyTheRootCallsHiddenRandomness(), "Violations$CallsHiddenRandomness"),
                violation(ArchitectureRules.codePrintsNothing(), "Violations$Prints"),
                violation(ArchitectureRules.codeAvoidsTheCommonPool(), "Violations$UsesTheCommonPool"),
                violation(ArchitectureRules.codeKeepsNoStaticState(), "Violations$KeepsStaticState.count"),
                violation(ArchitectureRules.publicApiNamesNoNetty(), "Violations$NamesNetty.bytes"));
    }

    @Test
    void aFutureWithItsOwnExecutorIsAllowed() {
        assertThat(violations(ArchitectureRules.codeAvoidsTheCommonPool()))
                .noneMatch(violation -> violation.contains("Violations$StaysOnItsExecutor"));
    }

    @Test
    void constantsDoNotCountAsState() {
        assertThat(violations(ArchitectureRules.codeKeepsNoStaticState()))
                .noneMatch(violation -> violation.contains("LIMIT"));
    }

    @Test
    void packageOutsideTheLayersIsFound() {
        JavaClasses elsewhere = new ClassFileImporter().importClasses(String.class);

        assertThat(ArchitectureRules.everyPackageBelongsToALayer()
                        .evaluate(elsewhere)
                        .hasViolation())
                .isTrue();
    }

    private static Arguments violation(ArchRule rule, String sinner) {
        return argumentSet(sinner, rule, sinner);
    }

    private static List<String> violations(ArchRule rule) {
        return rule.evaluate(SINS).getFailureReport().getDetails();
    }
}
