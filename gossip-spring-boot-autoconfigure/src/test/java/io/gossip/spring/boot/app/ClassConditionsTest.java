package io.gossip.spring.boot.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClients;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.io.FileSystemResource;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.core.type.MethodMetadata;
import org.springframework.core.type.classreading.CachingMetadataReaderFactory;
import org.springframework.core.type.classreading.MetadataReader;
import org.springframework.core.type.classreading.MetadataReaderFactory;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMessage;
import org.springframework.web.reactive.function.client.WebClient;

/**
 * Spring reflects on each configuration class and each bean, which fails if a field or method names a missing type.
 * So a configuration and its beans may name only the libraries that its conditions guarantee: those of the classes in
 * {@code @ConditionalOnClass}, and what their POMs require.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ClassConditionsTest {

    private final Libraries libraries;
    private final URLClassLoader loader;
    private final MetadataReaderFactory readers;
    private final List<AnnotationMetadata> configurations = new ArrayList<>();

    ClassConditionsTest() throws IOException {
        // Maven keeps some optional libraries off the class path of the tests.
        List<String> classPath = new ArrayList<>(Libraries.testClassPath());
        String list = System.getProperty("compile.class.path", "").replaceAll("^entries \\[|]$", "");
        classPath.addAll(List.of(list.split(", ", -1)));
        List<URL> urls = new ArrayList<>();
        for (String entry : classPath) {
            urls.add(Path.of(entry).toUri().toURL());
        }
        libraries = new Libraries(classPath);
        loader = new URLClassLoader(urls.toArray(URL[]::new), getClass().getClassLoader());
        readers = new CachingMetadataReaderFactory(loader);
        try (Stream<Path> files = Files.walk(Path.of("target", "classes"))) {
            for (Path file :
                    files.filter(any -> any.toString().endsWith(".class")).toList()) {
                AnnotationMetadata type =
                        readers.getMetadataReader(new FileSystemResource(file)).getAnnotationMetadata();
                if (type.isAnnotated(Configuration.class.getName()) || type.hasAnnotatedMethods(Bean.class.getName())) {
                    configurations.add(type);
                }
            }
        }
    }

    @AfterAll
    void close() throws IOException {
        loader.close();
    }

    @Test
    void configurationsNameOnlyTypesThatTheirConditionsGuarantee() {
        assertThat(configurations).hasSizeGreaterThan(30);
        assertThat(configurations.stream().flatMap(type -> violations(type.getClassName())))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(classes = {InAMethod.class, InAField.class, InALambda.class, InASupertype.class, InABean.class})
    void aTypeWithoutAConditionIsFound(Class<?> configuration) {
        assertThat(violations(configuration.getName()))
                .singleElement()
                .asString()
                .endsWith("from spring-web");
    }

    @Test
    void aConditionGuaranteesWhatItsLibraryRequires() {
        assertThat(violations(Guarded.class.getName())).isEmpty();
    }

    private Stream<String> violations(String configuration) {
        Set<String> guaranteed = guaranteed(configuration);
        Stream<String> beans = metadata(configuration).getAnnotatedMethods(Bean.class.getName()).stream()
                .map(MethodMetadata::getReturnTypeName)
                .filter(ClassConditionsTest::isOurs);
        return Stream.concat(Stream.of(configuration), beans)
                .flatMap(owner -> Stream.concat(
                                Stream.of(owner), NamedTypes.in(read(owner).getResource()).stream())
                        .flatMap(this::withSupertypes)
                        .filter(type -> !guaranteed.contains(libraryOf(type)))
                        .map(type -> "%s: %s needs %s from %s".formatted(configuration, owner, type, libraryOf(type))))
                .distinct();
    }

    /** A configuration also has the conditions of its enclosing class, and those that all its importers share. */
    private Set<String> guaranteed(String configuration) {
        AnnotationMetadata type = metadata(configuration);
        Set<String> guaranteed = new HashSet<>(libraries.broughtBy(Libraries.GOSSIP));
        classesIn(type, ConditionalOnClass.class, "value", "name")
                .flatMap(this::withSupertypes)
                .forEach(present -> guaranteed.addAll(libraries.broughtBy(libraryOf(present))));
        configurations.stream()
                .filter(other -> loads(other, type))
                .map(other -> guaranteed(other.getClassName()))
                .reduce((shared, next) -> {
                    shared.retainAll(next);
                    return shared;
                })
                .ifPresent(guaranteed::addAll);
        return guaranteed;
    }

    private static boolean loads(AnnotationMetadata parent, AnnotationMetadata child) {
        return parent.getClassName().equals(child.getEnclosingClassName())
                || classesIn(parent, Import.class, "value").anyMatch(child.getClassName()::equals)
                || classesIn(parent, LoadBalancerClients.class, "defaultConfiguration")
                        .anyMatch(child.getClassName()::equals);
    }

    private static Stream<String> classesIn(AnnotationMetadata type, Class<?> annotation, String... attributes) {
        return type.getAnnotations().stream(annotation.getName())
                .flatMap(found -> Stream.of(attributes).flatMap(name -> Stream.of(found.getStringArray(name))));
    }

    /** What is loaded with a type, apart from the JDK. */
    private Stream<String> withSupertypes(String name) {
        if (ClassLoader.getPlatformClassLoader().getResource(fileOf(name)) != null) {
            return Stream.empty();
        }
        AnnotationMetadata type = metadata(name);
        Stream<String> direct =
                Stream.concat(Stream.ofNullable(type.getSuperClassName()), Stream.of(type.getInterfaceNames()));
        return Stream.concat(Stream.of(name), direct.flatMap(this::withSupertypes));
    }

    private String libraryOf(String type) {
        if (isOurs(type)) {
            return Libraries.GOSSIP;
        }
        String url = loader.getResource(fileOf(type)).getPath();
        return Libraries.nameOf(
                Path.of(URI.create(url.substring(0, url.indexOf("!/")))).toString());
    }

    private static boolean isOurs(String type) {
        return type.startsWith("io.gossip.");
    }

    private static String fileOf(String type) {
        return type.replace('.', '/') + ".class";
    }

    private AnnotationMetadata metadata(String type) {
        return read(type).getAnnotationMetadata();
    }

    private MetadataReader read(String type) {
        try {
            return readers.getMetadataReader(type);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The load balancer does not require spring-web. */
    @ConditionalOnClass(LoadBalancerClientFactory.class)
    interface InAMethod {
        void mark(HttpHeaders headers);
    }

    static class InAField {
        List<HttpHeaders> headers;
    }

    static class InALambda {
        Object marker() {
            return (Consumer<HttpHeaders>) headers -> headers.add("a", "b");
        }
    }

    interface InASupertype extends HttpMessage {}

    interface InABean {
        @Bean
        InAField bean();
    }

    @ConditionalOnClass(WebClient.class)
    interface Guarded {
        void mark(HttpHeaders headers);
    }
}
