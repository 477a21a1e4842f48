package io.gossip.simulator.mutant;

import static net.bytebuddy.matcher.ElementMatchers.named;

import io.gossip.memberlist.MemberlistNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.description.method.MethodDescription;
import net.bytebuddy.description.type.TypeDescription;
import net.bytebuddy.dynamic.ClassFileLocator;
import net.bytebuddy.dynamic.DynamicType;
import net.bytebuddy.implementation.Implementation;
import net.bytebuddy.matcher.ElementMatcher;
import net.bytebuddy.pool.TypePool;

/**
 * A broken rule.
 *
 * @param property the rule that must be violated first
 * @param rule a short description of the defect
 * @param changes which methods are changed, and how
 * @param run settings, drills and faults of the runs, without the seed
 * @param seeds the number of runs, starting with seed 1, within which the violation must occur
 */
record Mutant(String property, String rule, List<Change> changes, String run, int seeds) {

    /** The full names of the classes of the core, by their simple names, which are unique among top-level classes. */
    private static final Map<String, String> CORE = classesOfTheCore();

    /** A change to all methods with this name in one class. */
    record Change(String className, ElementMatcher.Junction<MethodDescription> methods, How how) {

        interface How {
            DynamicType.Builder<?> apply(
                    DynamicType.Builder<?> original, ElementMatcher.Junction<MethodDescription> methods);
        }
    }

    Mutant(String property, String rule, Change change, String run, int seeds) {
        this(property, rule, List.of(change), run, seeds);
    }

    /** Replaces the body of a method, given as {@code Class.method}. */
    static Change replace(String method, Implementation by) {
        return change(method, (original, methods) -> original.method(methods).intercept(by));
    }

    /** Adds code before or after the body of a method. */
    static Change weave(String method, Class<?> advice) {
        return change(
                method, (original, methods) -> original.visit(Advice.to(advice).on(methods)));
    }

    private static Change change(String method, Change.How how) {
        int dot = method.lastIndexOf('.');
        String className = method.substring(0, dot);
        return new Change(CORE.getOrDefault(className, className), named(method.substring(dot + 1)), how);
    }

    private static Map<String, String> classesOfTheCore() {
        Path location = Path.of(URI.create(MemberlistNode.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toString()));
        try (FileSystem jar = Files.isDirectory(location) ? null : FileSystems.newFileSystem(location);
                Stream<Path> files = Files.walk(jar == null ? location : jar.getPath("/"))) {
            return files.map(file -> file.toString().replaceAll("[/\\\\]", "."))
                    .filter(file -> file.endsWith(".class") && !file.endsWith("-info.class"))
                    .map(file -> file.substring(file.lastIndexOf("io.gossip."), file.lastIndexOf('.')))
                    .collect(Collectors.toMap(name -> name.substring(name.lastIndexOf('.') + 1), name -> name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The run with a seed. */
    String run(long seed) {
        return "seed " + seed + ", " + run;
    }

    /**
     * Loads the engine with the rule broken.
     *
     * @throws AssertionError if there is nothing that could be changed
     */
    MutantLoader load() {
        ClassFileLocator files = ClassFileLocator.ForClassLoader.of(Mutant.class.getClassLoader());
        Map<String, DynamicType.Builder<?>> builders = new HashMap<>();
        for (Change change : changes) {
            TypeDescription type =
                    TypePool.Default.of(files).describe(change.className).resolve();
            if (type.getDeclaredMethods().filter(change.methods).isEmpty()) {
                throw new AssertionError(this + ": there is no such method");
            }
            DynamicType.Builder<?> original = builders.containsKey(change.className)
                    ? builders.get(change.className)
                    : new ByteBuddy().redefine(type, files);
            DynamicType.Builder<?> marked =
                    original.visit(Advice.to(Executed.Mark.class).on(change.methods));
            builders.put(change.className, change.how.apply(marked, change.methods));
        }
        Map<String, byte[]> changed = new HashMap<>();
        builders.forEach((name, builder) -> changed.put(name, builder.make().getBytes()));
        return new MutantLoader(changed);
    }

    @Override
    public String toString() {
        return property + ": " + rule;
    }
}
