package io.gossip.spring.boot;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.context.annotation.Bean;

class ArchitectureTest {

    private static final String ROOT = "io.gossip.spring.boot";

    private final JavaClasses classes = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages(ROOT);

    @Test
    void packagesHaveNoCycles() {
        slices().matching("io.gossip.spring.(**)").should().beFreeOfCycles().check(classes);
    }

    @Test
    void onlySomePackagesDependOnSpringCloud() {
        noClasses()
                .that()
                .resideInAnyPackage(ROOT, ROOT + ".event", ROOT + ".actuate", ROOT + ".diagnostics")
                .and()
                .doNotHaveFullyQualifiedName(GossipAutoConfiguration.AdvertisedAddress.class.getName())
                .should()
                .dependOnClassesThat()
                .resideInAPackage("org.springframework.cloud..")
                .check(classes);
    }

    @Test
    void autoConfigurationsAreFinalAndBeanMethodsPackagePrivate() {
        classes()
                .that()
                .areAnnotatedWith(AutoConfiguration.class)
                .should()
                .bePublic()
                .andShould()
                .haveModifier(JavaModifier.FINAL)
                .check(classes);
        methods()
                .that()
                .areAnnotatedWith(Bean.class)
                .should()
                .bePackagePrivate()
                .check(classes);
    }

    @Test
    void everyAutoConfigurationIsRegistered() {
        assertThat(ImportCandidates.load(AutoConfiguration.class, null).getCandidates())
                .filteredOn(name -> name.startsWith(ROOT))
                .containsExactlyElementsOf(classes.stream()
                        .filter(type -> type.isAnnotatedWith(AutoConfiguration.class))
                        .map(JavaClass::getName)
                        .sorted()
                        .toList());
    }

    @Test
    void everyPackageIsNullMarked() {
        assertThat(classes.stream().map(JavaClass::getPackage).distinct())
                .allSatisfy(javaPackage -> assertThat(javaPackage.isAnnotatedWith(NullMarked.class))
                        .isTrue());
    }

    @Test
    void noTwoClassesShareASimpleName() {
        assertThat(classes.stream().map(JavaClass::getSimpleName))
                .filteredOn(name -> !name.isEmpty() && !name.equals("package-info"))
                .doesNotHaveDuplicates();
    }

    @Test
    void noPackageHasMoreThan25FilesThatAreNotApi() throws IOException {
        List<String> api = Files.readAllLines(Path.of("api.txt"));

        assertThat(classes.stream()
                        .filter(type -> type.isTopLevelClass() && !api.contains(type.getName()))
                        .collect(Collectors.groupingBy(JavaClass::getPackageName, Collectors.counting())))
                .allSatisfy((name, files) -> assertThat(files).as(name).isLessThanOrEqualTo(25));
    }
}
