package io.gossip;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import java.util.stream.Stream;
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
