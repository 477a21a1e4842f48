package io.gossip.spring.boot.app;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.springframework.util.xml.DomUtils;
import org.w3c.dom.Element;
import org.xml.sax.SAXException;

/** Which libraries come with which, according to the POMs beside their jars. A library's name is its artifact ID. */
final class Libraries {

    /** This module and the core. */
    static final String GOSSIP = "gossip";

    private final Map<String, List<String>> required = new HashMap<>();

    Libraries(List<String> classPath) {
        for (String entry : classPath) {
            if (!nameOf(entry).equals(GOSSIP)) {
                required.put(nameOf(entry), dependencies(pomOf(entry), false));
            }
        }
        List<String> ours = dependencies(Path.of("pom.xml"), false);
        ours.addAll(dependencies(Path.of("../gossip-core/pom.xml"), false));
        required.put(GOSSIP, ours);
    }

    static List<String> testClassPath() {
        return List.of(System.getProperty("java.class.path").split(File.pathSeparator, -1));
    }

    /** The optional dependencies of this module. */
    static List<String> optional() {
        return dependencies(Path.of("pom.xml"), true);
    }

    /** The library in an entry of a class path. What does not come from a Maven repository is ours. */
    static String nameOf(String entry) {
        if (!entry.endsWith(".jar") || !Files.exists(pomOf(entry))) {
            return GOSSIP;
        }
        String name = new File(entry).getParentFile().getParentFile().getName();
        return name.startsWith(GOSSIP) ? GOSSIP : name;
    }

    /** The library and all that it requires, directly or not. */
    Set<String> broughtBy(String library) {
        Set<String> all = new HashSet<>();
        collect(library, all);
        return all;
    }

    private void collect(String library, Set<String> all) {
        if (all.add(library)) {
            required.getOrDefault(library, List.of()).forEach(next -> collect(next, all));
        }
    }

    private static Path pomOf(String jar) {
        Path version = Path.of(jar).toAbsolutePath().getParent();
        return version.resolve(version.getParent().getFileName() + "-" + version.getFileName() + ".pom");
    }

    private static List<String> dependencies(Path pom, boolean optional) {
        List<String> names = new ArrayList<>();
        for (Element list : DomUtils.getChildElementsByTagName(parse(pom), "dependencies")) {
            for (Element dependency : DomUtils.getChildElements(list)) {
                if (text(dependency, "scope").matches("|compile|runtime")
                        && text(dependency, "optional").equals("true") == optional) {
                    names.add(text(dependency, "artifactId"));
                }
            }
        }
        return names;
    }

    private static String text(Element parent, String child) {
        return Objects.requireNonNullElse(DomUtils.getChildElementValueByTagName(parent, child), "");
    }

    private static Element parse(Path pom) {
        try {
            return DocumentBuilderFactory.newDefaultInstance()
                    .newDocumentBuilder()
                    .parse(pom.toFile())
                    .getDocumentElement();
        } catch (IOException | SAXException | ParserConfigurationException e) {
            throw new IllegalStateException("Cannot read " + pom, e);
        }
    }
}
