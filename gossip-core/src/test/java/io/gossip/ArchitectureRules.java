package io.gossip;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noFields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noMethods;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaCodeUnitAccess;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import io.gossip.memberlist.BroadcastQueue;
import io.gossip.memberlist.MemberlistNode;
import io.gossip.memberlist.internal.MemberlistLayer;
import io.gossip.memberlist.internal.content.Pages;
import io.gossip.memberlist.internal.spread.DirectSender;
import io.gossip.memberlist.internal.swim.Membership;
import io.gossip.memberlist.internal.table.MemberEntry;
import io.gossip.memberlist.internal.table.MemberTable;
import io.gossip.wire.Message;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * The rules of the architecture for ArchUnit: the layers and the bans of {@code docs/design/architecture.md}.
 *
 * <p>A node is simulated byte for byte as it runs, so protocol code may reach no thread, lock, socket, clock or random
 * source except those it is handed. {@link ArchitectureTest} applies the rules, and {@link ArchitectureRulesBiteTest}
 * checks that they detect violations.
 */
final class ArchitectureRules {

    /** From the lowest to the highest; each layer imports only those before it. The root package is the highest. */
    private static final List<String> LAYERS = List.of(
            "io.gossip.internal",
            "io.gossip.wire",
            "io.gossip.runtime",
            "io.gossip.transport",
            "io.gossip.virtual",
            "io.gossip.keyring",
            "io.gossip.memberlist",
            "io.gossip.memberlist.internal.report",
            "io.gossip.memberlist.internal.table",
            "io.gossip.memberlist.internal.delegate",
            "io.gossip.memberlist.internal.link",
            "io.gossip.memberlist.internal.content",
            "io.gossip.memberlist.internal.proof",
            "io.gossip.memberlist.internal.spread",
            "io.gossip.memberlist.internal.swim",
            "io.gossip.memberlist.internal.join",
            "io.gossip.memberlist.internal.probe",
            "io.gossip.memberlist.internal.watch",
            "io.gossip.memberlist.internal.receive",
            "io.gossip.memberlist.internal",
            "io.gossip.memberlist.wiring",
            "io.gossip.coordinate",
            "io.gossip.snapshot",
            "io.gossip.serf",
            "io.gossip.serf.internal",
            "io.gossip.serf.internal.message",
            "io.gossip.serf.internal.listener",
            "io.gossip.serf.internal.member",
            "io.gossip.serf.internal.event",
            "io.gossip.serf.internal.query",
            "io.gossip.serf.internal.attachment",
            "io.gossip.serf.wiring",
            "io.gossip.discovery",
            "io.gossip.micrometer",
            "io.gossip.internal.address",
            "io.gossip.internal.certificate",
            "io.gossip.internal.local",
            "io.gossip.internal.preload",
            "io.gossip");

    /**
     * Classes that create and run a node. They stand beside the API, whose other types the internal packages import, but count as a package
     * named {@code wiring} above those.
     */
    private static final Set<String> WIRING = Set.of(
            "Memberlist",
            "MemberlistNode",
            "UserBroadcasts",
            "DirectedBroadcasts",
            "StateQuery",
            "Serf",
            "SerfNode",
            "SerfDelegate",
            "ClusterKeys");

    private static final String ROOT = "io.gossip";

    /** This layer and those above it connect a node with its machine. */
    private static final int MACHINE = LAYERS.indexOf("io.gossip.internal.address");

    /** Single-threaded, deterministic code: everything it needs is handed to it. */
    private static final String[] PROTOCOL = {
        "io.gossip.wire..",
        "io.gossip.coordinate..",
        "io.gossip.memberlist..",
        "io.gossip.serf..",
        "io.gossip.discovery.."
    };

    private static final Set<String> THREADS = Set.of(
            "java.lang.Thread",
            "java.lang.ThreadGroup",
            "java.lang.ThreadLocal",
            "java.util.Timer",
            "java.util.TimerTask",
            "java.util.concurrent.ForkJoinPool");

    private static final Set<String> SOCKETS = Set.of(
            "java.net.Socket",
            "java.net.ServerSocket",
            "java.net.DatagramSocket",
            "java.net.MulticastSocket",
            "java.nio.channels.SocketChannel",
            "java.nio.channels.ServerSocketChannel",
            "java.nio.channels.DatagramChannel",
            "java.nio.channels.AsynchronousSocketChannel",
            "java.nio.channels.AsynchronousServerSocketChannel");

    private static final Set<String> RANDOM_SOURCES = Set.of(
            "java.util.Random",
            "java.util.SplittableRandom",
            "java.util.concurrent.ThreadLocalRandom",
            "java.security.SecureRandom",
            "java.util.random.RandomGeneratorFactory");

    private ArchitectureRules() {}

    /** Every package belongs to a layer, so that no code escapes the rules below. */
    static ArchRule everyPackageBelongsToALayer() {
        return classes()
                .should(satisfy("belong to a layer", type -> layerOf(type) >= 0))
                .allowEmptyShould(true);
    }

    /** Each layer imports only layers below it; the runtime does not import the wire format. */
    static ArchRule layersImportOnlyLayersBelow() {
        return classes().should(importOnlyLayersBelow()).allowEmptyShould(true);
    }

    static ArchRule packagesHaveNoCycles() {
        SliceAssignment byPackage = new SliceAssignment() {
            @Override
            public SliceIdentifier getIdentifierOf(JavaClass type) {
                return layerOf(type) < 0 ? SliceIdentifier.ignore() : SliceIdentifier.of(packageOf(type));
            }

            @Override
            public String getDescription() {
                return "packages";
            }
        };
        return slices().assignedFrom(byPackage).should().beFreeOfCycles().allowEmptyShould(true);
    }

    /** The table only passes these changes on, because it counts and indexes its entries. */
    static ArchRule onlyMembershipChangesAnEntry() {
        return classes()
                .that(not(belongToAnyOf(Membership.class, MemberTable.class, MemberEntry.class)))
                .should(notReach("a method that changes an entry", ArchitectureRules::changesAnEntry))
                .allowEmptyShould(true);
    }

    static ArchRule onlyDirectSenderSendsUserMessagesWithoutGossip() {
        return classes()
                .that(not(belongToAnyOf(DirectSender.class, BroadcastQueue.class)))
                .and()
                .resideOutsideOfPackage("io.gossip.wire")
                .should(notReach(
                        "the constructor of a user message",
                        access -> access.getTargetOwner().isEquivalentTo(Message.User.class)
                                && access.getName().equals("<init>")))
                .allowEmptyShould(true);
    }

    /** The interface hands out the two other classes. */
    static ArchRule serfReachesMemberlistThroughOneInterface() {
        return noClasses()
                .that()
                .resideInAPackage("io.gossip.serf.internal..")
                .should()
                .dependOnClassesThat(resideInAnyPackage("io.gossip.memberlist.internal..")
                        .or(belongToAnyOf(MemberlistNode.class))
                        .and(not(belongToAnyOf(MemberlistLayer.class, DirectSender.class, Pages.class))))
                .allowEmptyShould(true);
    }

    /** Production code does not depend on the virtual environment, which only tests and the simulator use. */
    static ArchRule onlyTestsUseTheVirtualNetwork() {
        return noClasses()
                .that()
                .resideOutsideOfPackage("io.gossip.virtual..")
                .should()
                .dependOnClassesThat(resideInAnyPackage("io.gossip.virtual.."))
                .because("protocol code cannot tell which world it is in")
                .allowEmptyShould(true);
    }

    static ArchRule coreKnowsNoSpring() {
        return noClasses()
                .should()
                .dependOnClassesThat(resideInAnyPackage("org.springframework.."))
                .allowEmptyShould(true);
    }

    static ArchRule protocolStartsNoThreads() {
        return noClasses()
                .that()
                .resideInAnyPackage(PROTOCOL)
                .should()
                .dependOnClassesThat(
                        describe("are threads, timers or executors", ArchitectureRules::isThreadOrExecutor))
                .because("the event loop and the dispatcher are handed in")
                .allowEmptyShould(true);
    }

    static ArchRule protocolTakesNoLocks() {
        return noClasses()
                .that()
                .resideInAnyPackage(PROTOCOL)
                .should()
                .dependOnClassesThat(resideInAnyPackage("java.util.concurrent.locks.."))
                .because("one event loop owns a node")
                .allowEmptyShould(true);
    }

    static ArchRule protocolSynchronizesNoMethods() {
        return noMethods()
                .that()
                .areDeclaredInClassesThat()
                .resideInAnyPackage(PROTOCOL)
                .should()
                .haveModifier(JavaModifier.SYNCHRONIZED)
                .because("one event loop owns a node")
                .allowEmptyShould(true);
    }

    static ArchRule protocolKnowsNoNetty() {
        return noClasses()
                .that()
                .resideInAnyPackage(PROTOCOL)
                .should()
                .dependOnClassesThat(resideInAnyPackage("io.netty.."))
                .because("bytes come and go through Transport")
                .allowEmptyShould(true);
    }

    /** One class asks the operating system for a route with a socket that sends and receives nothing. */
    static ArchRule codeOpensNoJdkSockets() {
        return noClasses()
                .that()
                .doNotHaveFullyQualifiedName("io.gossip.internal.address.SystemInterfaces")
                .and()
                // It passes on what Netty asks of a selector provider.
                .doNotHaveFullyQualifiedName("io.gossip.runtime.netty.OwnSelectors")
                .and()
                // It hands its socket to Netty, and asks the socket for what Netty does not tell.
                .doNotHaveFullyQualifiedName("io.gossip.transport.netty.PacketSocket")
                .and()
                // Trust managers and key managers have to override methods with a socket as parameter.
                .areNotAssignableTo(X509ExtendedTrustManager.class)
                .and()
                .areNotAssignableTo(X509ExtendedKeyManager.class)
                .should()
                .dependOnClassesThat(describe("are the JDK's sockets", type -> SOCKETS.contains(type.getName())))
                .because("sockets are Netty's, behind Transport")
                .allowEmptyShould(true);
    }

    /** Only the event loops of the runtime read the clock; method references count as calls. */
    static ArchRule onlyTheRuntimeReadsTheClock() {
        return classes()
                .that()
                .resideOutsideOfPackage("io.gossip.runtime..")
                .should(notReach("the clock", ArchitectureRules::readsTheClock))
                .because("time is EventLoop.nanoTime(), which a simulation turns by hand")
                .allowEmptyShould(true);
    }

    /** Randomness is a {@code RandomGenerator} that only the root package and its helpers make. */
    static ArchRule onlyTheRootMakesRandomness() {
        return noClasses()
                .that(resideOutsideTheRoot())
                .should()
                .dependOnClassesThat(describe("are random sources", type -> RANDOM_SOURCES.contains(type.getName())))
                .because("one seed reproduces a whole run")
                .allowEmptyShould(true);
    }

    /** The random sources that hide behind a static method. */
    static ArchRule onlyTheRootCallsHiddenRandomness() {
        return classes()
                .that(resideOutsideTheRoot())
                .should(notReach("hidden randomness", ArchitectureRules::rollsHiddenDice))
                .because("one seed reproduces a whole run")
                .allowEmptyShould(true);
    }

    static ArchRule codePrintsNothing() {
        return classes()
                .should(notReach(
                        "System.out or System.err",
                        access -> access.getTargetOwner().isEquivalentTo(System.class)
                                && Set.of("out", "err").contains(access.getName())))
                .because("logging goes through SLF4J")
                .allowEmptyShould(true);
    }

    /** No stage runs in the JDK's common pool, and no future starts the JDK's own timer thread. */
    static ArchRule codeAvoidsTheCommonPool() {
        return classes()
                .should(notReach("the common pool", ArchitectureRules::hopsToTheCommonPool))
                .because("user code runs on the user's executor, protocol code on the loop")
                .allowEmptyShould(true);
    }

    static ArchRule codeKeepsNoStaticState() {
        return noFields()
                .should()
                .haveModifier(JavaModifier.STATIC)
                .andShould()
                .notHaveModifier(JavaModifier.FINAL)
                .because("two nodes in one JVM share nothing")
                .allowEmptyShould(true);
    }

    /** Netty can be replaced: outside the classes made for it, no public signature names it. */
    static ArchRule publicApiNamesNoNetty() {
        return classes()
                .that()
                .resideOutsideOfPackage("..netty..")
                .and(describe(
                        "are not the runtime's Netty adapters",
                        type -> !(type.getPackageName().startsWith("io.gossip.runtime")
                                && type.getSimpleName().startsWith("Netty"))))
                .should(nameNoNettyInPublicSignatures())
                .allowEmptyShould(true);
    }

    private static String packageOf(JavaClass type) {
        String topLevel =
                type.getName().substring(type.getName().lastIndexOf('.') + 1).split("\\$", 2)[0];
        return type.getPackageName() + (WIRING.contains(topLevel) ? ".wiring" : "");
    }

    private static boolean changesAnEntry(JavaAccess<?> access) {
        if (access.getTargetOwner().isEquivalentTo(MemberTable.class)) {
            return Set.of("add", "changeState", "changeAddress").contains(access.getName());
        }
        return access.getTargetOwner().isEquivalentTo(MemberEntry.class)
                && access instanceof JavaCodeUnitAccess<?> call
                && call.getTarget().getRawReturnType().isEquivalentTo(void.class);
    }

    private static DescribedPredicate<JavaClass> resideOutsideTheRoot() {
        return describe(
                "reside below the layers that connect a node with its machine", type -> layerOf(type) < MACHINE);
    }

    private static boolean isThreadOrExecutor(JavaClass type) {
        String name = type.getName();
        return THREADS.contains(name)
                || (name.startsWith("java.util.concurrent.")
                        && type.getSimpleName().contains("Executor"));
    }

    private static boolean readsTheClock(JavaAccess<?> access) {
        String owner = access.getTargetOwner().getName();
        String name = access.getName();
        if (owner.equals("java.lang.System")) {
            return name.equals("nanoTime") || name.equals("currentTimeMillis");
        }
        if (owner.equals("java.time.Clock")) {
            return name.startsWith("system") || name.startsWith("tick");
        }
        if (owner.equals("java.util.Date")) {
            return name.equals("<init>");
        }
        return owner.startsWith("java.time.") && name.equals("now");
    }

    private static boolean rollsHiddenDice(JavaAccess<?> access) {
        String call = access.getTargetOwner().getName() + "." + access.getName();
        return Set.of(
                        "java.lang.Math.random",
                        "java.lang.StrictMath.random",
                        "java.util.Collections.shuffle",
                        "java.util.UUID.randomUUID",
                        "java.util.random.RandomGenerator.getDefault",
                        "java.util.random.RandomGenerator.of")
                .contains(call);
    }

    private static boolean hopsToTheCommonPool(JavaAccess<?> access) {
        JavaClass owner = access.getTargetOwner();
        String name = access.getName();
        if (owner.getName().startsWith("java.util.") && (name.equals("parallelStream") || name.equals("parallel"))) {
            return true;
        }
        if (!owner.isAssignableTo(CompletableFuture.class) && !owner.getName().endsWith(".CompletionStage")) {
            return false;
        }
        if (Set.of("orTimeout", "completeOnTimeout", "delayedExecutor").contains(name)) {
            return true;
        }
        return name.endsWith("Async") && !givesAnExecutor(access);
    }

    private static boolean givesAnExecutor(JavaAccess<?> access) {
        return access instanceof JavaCodeUnitAccess<?> call
                && call.getTarget().getRawParameterTypes().stream()
                        .anyMatch(type -> type.isEquivalentTo(Executor.class));
    }

    private static ArchCondition<JavaClass> satisfy(String text, Predicate<JavaClass> rule) {
        return new ArchCondition<>(text) {
            @Override
            public void check(JavaClass type, ConditionEvents events) {
                if (!rule.test(type)) {
                    events.add(SimpleConditionEvent.violated(type, type.getName() + " does not " + text));
                }
            }
        };
    }

    private static ArchCondition<JavaClass> importOnlyLayersBelow() {
        return new ArchCondition<>("import only layers below") {
            @Override
            public void check(JavaClass type, ConditionEvents events) {
                int own = layerOf(type);
                type.getDirectDependenciesFromSelf().forEach(dependency -> {
                    int other = layerOf(dependency.getTargetClass().getBaseComponentType());
                    boolean runtimeImportsWire =
                            own == LAYERS.indexOf("io.gossip.runtime") && other == LAYERS.indexOf("io.gossip.wire");
                    if (other > own || runtimeImportsWire) {
                        events.add(SimpleConditionEvent.violated(type, dependency.getDescription()));
                    }
                });
            }
        };
    }

    /** The number of the layer with the longest name that fits, or -1 for a class outside this project. */
    private static int layerOf(JavaClass type) {
        String name = packageOf(type);
        while (!LAYERS.contains(name) && name.contains(".")) {
            name = name.substring(0, name.lastIndexOf('.'));
        }
        return name.equals(ROOT) && !type.getPackageName().equals(ROOT) ? -1 : LAYERS.indexOf(name);
    }

    /** Looks at calls, field accesses and method references alike. */
    private static ArchCondition<JavaClass> notReach(String what, Predicate<JavaAccess<?>> forbidden) {
        return new ArchCondition<>("not reach " + what) {
            @Override
            public void check(JavaClass type, ConditionEvents events) {
                for (JavaAccess<?> access : type.getAccessesFromSelf()) {
                    if (forbidden.test(access)) {
                        events.add(SimpleConditionEvent.violated(type, access.getDescription()));
                    }
                }
            }
        };
    }

    private static ArchCondition<JavaClass> nameNoNettyInPublicSignatures() {
        return new ArchCondition<>("name no Netty type in a public signature") {
            @Override
            public void check(JavaClass type, ConditionEvents events) {
                if (!isPublicApi(type)) {
                    return;
                }
                for (JavaMember member : type.getMembers()) {
                    if (isVisible(member.getModifiers()) && signature(member).anyMatch(ArchitectureRules::isNetty)) {
                        events.add(SimpleConditionEvent.violated(type, member.getFullName() + " names a Netty type"));
                    }
                }
                Stream<JavaClass> parents =
                        Stream.concat(type.getRawSuperclass().stream(), type.getRawInterfaces().stream());
                if (parents.anyMatch(ArchitectureRules::isNetty)) {
                    events.add(SimpleConditionEvent.violated(type, type.getName() + " extends a Netty type"));
                }
            }
        };
    }

    private static boolean isPublicApi(JavaClass type) {
        return isVisible(type.getModifiers())
                && type.getEnclosingClass().map(ArchitectureRules::isPublicApi).orElse(true);
    }

    private static boolean isVisible(Set<JavaModifier> modifiers) {
        return modifiers.contains(JavaModifier.PUBLIC) || modifiers.contains(JavaModifier.PROTECTED);
    }

    private static boolean isNetty(JavaClass type) {
        return type.getBaseComponentType().getPackageName().startsWith("io.netty");
    }

    private static Stream<JavaClass> signature(JavaMember member) {
        if (member instanceof JavaField field) {
            return field.getType().getAllInvolvedRawTypes().stream();
        }
        JavaCodeUnit method = (JavaCodeUnit) member;
        return Stream.concat(
                method.getReturnType().getAllInvolvedRawTypes().stream(),
                method.getParameterTypes().stream().flatMap(type -> type.getAllInvolvedRawTypes().stream()));
    }
}
