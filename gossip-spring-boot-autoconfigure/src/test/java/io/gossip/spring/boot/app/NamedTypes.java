package io.gossip.spring.boot.app;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.FieldVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.core.io.Resource;

/**
 * Collects the types in the declarations of a class's fields, constructors, methods and lambdas. Reflection loads
 * these, even if no code uses them.
 */
final class NamedTypes extends ClassVisitor {

    private static final Pattern TYPE = Pattern.compile("L(\\w+/[\\w/$]+)[;<]");

    private final Set<String> names = new TreeSet<>();

    private NamedTypes() {
        super(SpringAsmInfo.ASM_VERSION);
    }

    static Set<String> in(Resource classFile) {
        try {
            NamedTypes types = new NamedTypes();
            new ClassReader(classFile.getContentAsByteArray()).accept(types, ClassReader.SKIP_CODE);
            return types.names;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public FieldVisitor visitField(int access, String name, String descriptor, String signature, Object value) {
        add(descriptor + signature);
        return null;
    }

    @Override
    public MethodVisitor visitMethod(
            int access, String name, String descriptor, String signature, String[] exceptions) {
        add(descriptor + signature);
        if (exceptions != null) {
            add("L" + String.join(";L", exceptions) + ";");
        }
        return null;
    }

    private void add(String descriptors) {
        TYPE.matcher(descriptors)
                .results()
                .forEach(type -> names.add(type.group(1).replace('/', '.')));
    }
}
