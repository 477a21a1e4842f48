package io.gossip.applications.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.Gossip;
import io.gossip.spring.boot.GossipProperties;
import io.gossip.spring.boot.discovery.GossipServiceInstance;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The hints for a native image that Spring has generated for this application. No test builds such an image. */
class NativeHintsIT {

    private static final Path HINTS =
            Path.of("target/classes/META-INF/native-image/io.gossip/gossip-application-web/reachability-metadata.json");

    private final Map<String, JsonNode> hints = new HashMap<>();

    NativeHintsIT() {
        JsonMapper.shared()
                .readTree(HINTS)
                .get("reflection")
                .forEach(hint -> hints.put(hint.get("type").asString(""), hint));
    }

    /** A look-up has the name as a constant. Conditions are left out, because they are evaluated during the build. */
    @Test
    void everyClassThatOurCodeNamesInAStringHasAHint() throws IOException {
        Set<String> named = classNamesInStrings(Gossip.class);
        named.addAll(classNamesInStrings(GossipProperties.class));
        named.remove("sun.net.www.protocol.http.HttpURLConnection"); // the name of a logger

        assertThat(named)
                .contains("reactor.core.publisher.Mono", "com.sun.jndi.dns.DnsContextFactory")
                .allMatch(hints::containsKey);
    }

    @Test
    void jacksonAndExpressionsCanReadAnInstance() {
        assertThat(hints.get(GossipServiceInstance.class.getName())
                        .path("allPublicMethods")
                        .asBoolean())
                .isTrue();
    }

    private static Set<String> classNamesInStrings(Class<?> inModule) throws IOException {
        Set<String> names = new TreeSet<>();
        MethodVisitor constants = new MethodVisitor(SpringAsmInfo.ASM_VERSION) {
            @Override
            public void visitLdcInsn(Object value) {
                if (value instanceof String text && text.matches("([a-z][a-z0-9]*\\.){2,}[A-Z][\\w$]*")) {
                    names.add(text);
                }
            }
        };
        ClassVisitor methods = new ClassVisitor(SpringAsmInfo.ASM_VERSION) {
            @Override
            public MethodVisitor visitMethod(int access, String name, String type, String signature, String[] thrown) {
                return constants;
            }
        };
        String folder = inModule.getResource(inModule.getSimpleName() + ".class")
                .toString()
                .replaceFirst("[^/]*$", "");
        for (Resource file : new PathMatchingResourcePatternResolver().getResources(folder + "**/*.class")) {
            new ClassReader(file.getContentAsByteArray()).accept(methods, 0);
        }
        return names;
    }
}
