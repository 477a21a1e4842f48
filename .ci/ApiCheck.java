import com.sun.source.util.JavacTask;
import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.AccessModifier;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiChangeStatus;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiCompatibilityChangeType;
import japicmp.model.JApiHasAccessModifier;
import japicmp.model.JApiMethod;
import japicmp.model.JApiParameter;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javassist.CtClass;
import javassist.Modifier;
import javassist.NotFoundException;
import javassist.bytecode.AttributeInfo;
import javassist.bytecode.ConstPool;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.TypeMirror;
import javax.tools.ToolProvider;

/**
 * Finds what a user of released jars would notice: changes of public types that old binaries do not link with or old sources do
 * not compile with. Each is printed as a line, {@code type#member CHANGE}. The build fails unless the file of accepted changes has
 * that line with a reason, and also if the file has a line that matches nothing.
 *
 * <p>Exempt are the packages named {@code internal}, and what the Javadoc of the released sources says may change in any release.
 *
 * <p>{@code java -cp JAPICMP ApiCheck.java ACCEPTED OLD_SOURCE_PATH OLD.jar NEW.jar [OLD.jar NEW.jar]...}
 */
public final class ApiCheck {

    /** What japicmp reports although it breaks nothing that is promised. */
    private static final Set<JApiCompatibilityChangeType> HARMLESS = Set.of(
            // A class that implements the method keeps its own.
            JApiCompatibilityChangeType.METHOD_ABSTRACT_NOW_DEFAULT,
            // Reported where the method was added, too.
            JApiCompatibilityChangeType.METHOD_ABSTRACT_ADDED_IN_IMPLEMENTED_INTERFACE,
            JApiCompatibilityChangeType.METHOD_ABSTRACT_ADDED_IN_SUPERCLASS);

    private static final Pattern MAY_CHANGE =
            Pattern.compile("(may|can)\\s+change\\s+(or\\s+disappear\\s+)?in\\s+any\\s+release");

    private final Set<String> found = new TreeSet<>();
    private final Set<String> exempt = new TreeSet<>();
    private final JavacTask sources;

    private ApiCheck(String sourcePath) {
        // The compiler only reads declarations here, so libraries that it misses do not matter.
        List<String> options =
                List.of("-sourcepath", sourcePath, "-Xprefer:source", "-proc:none", "-encoding", "UTF-8");
        sources = (JavacTask)
                ToolProvider.getSystemJavaCompiler().getTask(null, null, error -> {}, options, null, null);
    }

    public static void main(String[] args) throws IOException {
        ApiCheck check = new ApiCheck(args[1]);
        for (int i = 2; i < args.length; i += 2) {
            check.compare(new File(args[i]), new File(args[i + 1]));
        }
        Map<String, String> accepted = accepted(Path.of(args[0]));
        List<String> refused = check.found.stream()
                .filter(change -> !accepted.containsKey(change))
                .toList();
        List<String> stale = accepted.keySet().stream()
                .filter(change -> !check.found.contains(change))
                .toList();
        check.exempt.forEach(name -> System.out.println("Exempt by its Javadoc: " + name));
        refused.forEach(change -> System.err.println("INCOMPATIBLE: " + change));
        stale.forEach(change -> System.err.println("NOT A CHANGE (any more): " + change + ", in " + args[0]));
        System.out.printf(
                "%d incompatible changes, %d of them accepted%n",
                check.found.size(), check.found.size() - refused.size());
        if (!refused.isEmpty() || !stale.isEmpty()) {
            System.exit(1);
        }
    }

    /** Lines {@code type#member CHANGE: the wrong result it corrects}. */
    private static Map<String, String> accepted(Path file) throws IOException {
        Map<String, String> accepted = new TreeMap<>();
        for (String line : Files.readAllLines(file)) {
            if (line.isBlank() || line.startsWith("#")) {
                continue;
            }
            int colon = line.indexOf(": ");
            if (colon < 0 || line.substring(colon + 1).isBlank()) {
                throw new IllegalArgumentException(
                        file + ": say after \": \" which wrong result this corrects: " + line);
            }
            accepted.put(line.substring(0, colon), line.substring(colon + 2));
        }
        return accepted;
    }

    private void compare(File released, File current) {
        JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        options.setAccessModifier(AccessModifier.PROTECTED);
        options.setNoAnnotations(true);
        options.getIgnoreMissingClasses().setIgnoreAllMissingClasses(true);
        List<JApiClass> types = new JarArchiveComparator(options)
                .compare(new JApiCmpArchive(released, "released"), new JApiCmpArchive(current, "current"));
        if (types.stream().noneMatch(type -> type.getOldClass().isPresent())) {
            throw new IllegalStateException("no public type in " + released);
        }
        types.stream()
                .filter(type -> type.getOldClass().isPresent() && couldBeNamed(type))
                .filter(type -> !isInternal(type.getFullyQualifiedName()))
                .forEach(this::compare);
    }

    private static boolean isInternal(String type) {
        return type.contains(".internal.");
    }

    /** Notes the type and those of its members whose Javadoc exempts them. A nested type is exempt with its outer one. */
    private void readExemptions(String name) {
        TypeElement type = sources.getElements().getTypeElement(name.replace('$', '.'));
        if (type == null) {
            throw new IllegalStateException("no released source of " + name);
        }
        for (Element outer = type; outer instanceof TypeElement; outer = outer.getEnclosingElement()) {
            if (mayChange(outer)) {
                exempt.add(name);
            }
        }
        for (Element member : type.getEnclosedElements()) {
            if (!(member instanceof TypeElement) && mayChange(member)) {
                exempt.add(name
                        + (member.getKind() == ElementKind.CONSTRUCTOR ? "" : "#" + member.getSimpleName())
                        + (member instanceof ExecutableElement executable ? parameters(executable) : ""));
            }
        }
    }

    private boolean mayChange(Element element) {
        String javadoc = sources.getElements().getDocComment(element);
        return javadoc != null && MAY_CHANGE.matcher(javadoc).find();
    }

    /** A public type nested in one that is not public is out of reach: source code cannot name it. */
    private static boolean couldBeNamed(JApiClass type) {
        try {
            for (CtClass outer = type.getOldClass().orElse(null); outer != null; outer = outer.getDeclaringClass()) {
                if (!Modifier.isPublic(outer.getModifiers()) && !Modifier.isProtected(outer.getModifiers())) {
                    return false;
                }
            }
            return true;
        } catch (NotFoundException missing) {
            throw new IllegalStateException("a nested type without its outer one", missing);
        }
    }

    private void compare(JApiClass type) {
        String name = type.getFullyQualifiedName();
        readExemptions(name);
        if (exempt.contains(name)) {
            return;
        }
        boolean sealed = type.getOldClass().flatMap(ApiCheck::permitted).isPresent();
        report(name, type, sealed);
        report(name, type.getSuperclass(), sealed);
        type.getInterfaces().stream()
                .filter(one -> !isInternal(one.getFullyQualifiedName()))
                .forEach(one -> report(name, one, sealed));
        type.getFields().stream()
                .filter(ApiCheck::wasVisible)
                .forEach(field -> report(name + "#" + field.getName(), field, sealed));
        type.getConstructors().stream()
                .filter(ApiCheck::wasVisible)
                .forEach(constructor -> report(name + parameters(constructor), constructor, sealed));
        type.getMethods().stream()
                .filter(method -> wasVisible(method) && !isInherited(type, method))
                .forEach(method -> {
                    String signature = name + "#" + method.getName() + parameters(method);
                    report(signature, method, sealed);
                    report(signature, method.getReturnType(), sealed);
                    method.getParameters().forEach(parameter -> report(signature, parameter, sealed));
                });
        newlyPermitted(type).forEach(added -> found.add(name + " PERMITS_" + added));
    }

    private void report(String element, JApiCompatibility compared, boolean sealed) {
        if (exempt.contains(element)) {
            return;
        }
        compared.getCompatibilityChanges().stream()
                // javac leaves no bridge with the old return type behind, unless another type declares the method.
                .filter(change -> !change.isBinaryCompatible()
                        || !change.isSourceCompatible()
                        || change.getType() == JApiCompatibilityChangeType.METHOD_RETURN_TYPE_COVARIANT_CHANGED)
                .filter(change -> !HARMLESS.contains(change.getType()))
                // Nobody else can implement a sealed type.
                .filter(change ->
                        !(sealed && change.getType() == JApiCompatibilityChangeType.METHOD_ADDED_TO_INTERFACE))
                .forEach(change -> found.add(element + " " + change.getType()));
    }

    /** japicmp also reports the removal of members that users never saw. */
    private static boolean wasVisible(JApiHasAccessModifier member) {
        return member.getAccessModifier()
                .getOldModifier()
                .map(access -> access.getLevel() >= AccessModifier.PROTECTED.getLevel())
                .orElse(true);
    }

    /** Whether a method that the type declared before comes from a supertype now, which may be one of another library. */
    private static boolean isInherited(JApiClass type, JApiMethod method) {
        if (method.getChangeStatus() != JApiChangeStatus.REMOVED
                || type.getNewClass().isEmpty()) {
            return false;
        }
        try {
            type.getNewClass()
                    .get()
                    .getMethod(
                            method.getName(),
                            method.getOldMethod().orElseThrow().getSignature());
            return true;
        } catch (NotFoundException removed) {
            return false;
        }
    }

    private static String parameters(JApiBehavior behavior) {
        return behavior.getParameters().stream().map(JApiParameter::getType).collect(Collectors.joining(",", "(", ")"));
    }

    private String parameters(ExecutableElement executable) {
        return executable.getParameters().stream()
                .map(parameter -> binaryName(sources.getTypes().erasure(parameter.asType())))
                .collect(Collectors.joining(",", "(", ")"));
    }

    /** As japicmp writes a type. */
    private String binaryName(TypeMirror type) {
        if (type instanceof ArrayType array) {
            return binaryName(array.getComponentType()) + "[]";
        }
        return sources.getTypes().asElement(type) instanceof TypeElement element
                ? sources.getElements().getBinaryName(element).toString()
                : type.toString();
    }

    /**
     * An exhaustive {@code switch} over a sealed type does not compile with one more case; japicmp does not look at these. The
     * bodies of an enum's constants have no names for a {@code switch}, and any enum may gain constants.
     */
    private static Set<String> newlyPermitted(JApiClass type) {
        if (type.getNewClass().map(CtClass::isEnum).orElse(false)) {
            return Set.of();
        }
        Optional<Set<String>> before = type.getOldClass().flatMap(ApiCheck::permitted);
        Set<String> added =
                new TreeSet<>(type.getNewClass().flatMap(ApiCheck::permitted).orElse(Set.of()));
        before.ifPresentOrElse(added::removeAll, added::clear);
        return added;
    }

    /** The class file's attribute: a count, then indices into the constant pool, two bytes each. */
    private static Optional<Set<String>> permitted(CtClass type) {
        AttributeInfo attribute = type.getClassFile2().getAttribute("PermittedSubclasses");
        if (attribute == null) {
            return Optional.empty();
        }
        ConstPool constants = type.getClassFile2().getConstPool();
        byte[] bytes = attribute.get();
        Set<String> names = new TreeSet<>();
        for (int i = 2; i < bytes.length; i += 2) {
            names.add(constants.getClassInfo((bytes[i] & 0xff) << 8 | bytes[i + 1] & 0xff));
        }
        return Optional.of(names);
    }
}
