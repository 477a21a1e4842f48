package io.gossip.agent;

import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.env.PropertiesPropertySourceLoader;
import org.springframework.boot.env.PropertySourceLoader;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.core.io.FileSystemResource;
import org.springframework.core.io.Resource;
import org.springframework.core.io.ResourceLoader;
import org.yaml.snakeyaml.constructor.DuplicateKeyException;
import org.yaml.snakeyaml.error.MarkedYAMLException;

/**
 * Reads a file of settings with Spring Boot's loader, and names the file if that fails. The parsers' own messages do
 * not, and they quote lines, which may hold a key. {@code spring.factories} puts these loaders before Spring Boot's.
 *
 * <p>As in any Spring Boot application, a file of properties is read as ISO 8859-1 by default. Settings with other
 * characters belong in YAML.
 */
abstract class SettingsFile implements PropertySourceLoader {

    @Order(1)
    static final class Properties extends SettingsFile {
        Properties() {
            super(new PropertiesPropertySourceLoader(), "a valid file of properties");
        }

        /** Spring Boot takes a byte order mark for a part of the first name, and UTF-16 for text full of zeros. */
        @Override
        List<PropertySource<?>> read(String name, Resource resource, @Nullable Charset encoding) throws IOException {
            if (String.valueOf(resource.getFilename()).endsWith(".xml")) {
                return super.read(name, resource, encoding);
            }
            byte[] bytes = resource.getContentAsByteArray();
            String start = HexFormat.of().formatHex(bytes, 0, Math.min(3, bytes.length));
            if (start.equals("efbbbf")) {
                byte[] rest = Arrays.copyOfRange(bytes, 3, bytes.length);
                return super.read(name, new ByteArrayResource(rest, resource.getDescription()), encoding);
            }
            boolean wide = start.startsWith("fffe") || start.startsWith("feff");
            return super.read(name, resource, wide ? StandardCharsets.UTF_16 : encoding);
        }
    }

    @Order(2)
    static final class Yaml extends SettingsFile {
        Yaml() {
            super(new YamlPropertySourceLoader(), "valid YAML");
        }
    }

    /** Has no cause, whose message could show a secret. */
    static final class UnreadableException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        UnreadableException(String message) {
            super(message);
        }
    }

    static final class Analyzer extends AbstractFailureAnalyzer<UnreadableException> {
        @Override
        protected FailureAnalysis analyze(Throwable rootFailure, UnreadableException cause) {
            return new FailureAnalysis(cause.getMessage(), "Correct the file.", cause);
        }
    }

    /** Has no properties. It stays in the environment as the proof that a file was read, even an empty one. */
    private static final class Receipt extends MapPropertySource {
        private final String path;
        private final boolean hasSettings;

        Receipt(String path, boolean hasSettings) {
            super("the receipt for " + path, Map.of());
            this.path = path;
            this.hasSettings = hasSettings;
        }
    }

    private static final Pattern NAME = Pattern.compile(".*\\.(yml|yaml|properties)");

    private final PropertySourceLoader loader;
    private final String format;

    private SettingsFile(PropertySourceLoader loader, String format) {
        this.loader = loader;
        this.format = format;
    }

    @Override
    public String[] getFileExtensions() {
        return loader.getFileExtensions();
    }

    @Override
    public List<PropertySource<?>> load(String name, Resource resource) {
        return load(name, resource, null);
    }

    @Override
    public List<PropertySource<?>> load(String name, Resource resource, @Nullable Charset encoding) {
        try {
            List<PropertySource<?>> sources = new ArrayList<>(read(name, resource, encoding));
            sources.add(new Receipt(path(resource), sources.stream().anyMatch(SettingsFile::hasSettings)));
            return sources;
        } catch (IOException | RuntimeException failure) {
            throw new UnreadableException("The file " + path(resource) + " " + problem(failure) + ".");
        }
    }

    List<PropertySource<?>> read(String name, Resource resource, @Nullable Charset encoding) throws IOException {
        return loader.load(name, resource, encoding);
    }

    /** Every setting has a dot. Other names come from text that is not what it seems, such as {@code a=b} in YAML. */
    private static boolean hasSettings(PropertySource<?> source) {
        return source instanceof EnumerablePropertySource<?> names
                && Stream.of(names.getPropertyNames()).anyMatch(name -> name.contains("."));
    }

    /** Says which files were read, and warns of those that set nothing. */
    static void report(ConfigurableEnvironment environment, Consumer<String> info, Consumer<String> warning) {
        List<Receipt> files = environment.getPropertySources().stream()
                .filter(Receipt.class::isInstance)
                .map(Receipt.class::cast)
                .toList();
        if (files.isEmpty()) {
            info.accept("Found no file of settings, such as "
                    + Path.of("gossip-agent.yml").toAbsolutePath());
        }
        for (Receipt file : files) {
            if (file.hasSettings) {
                info.accept("Read the settings in " + file.path);
            } else {
                warning.accept("The file " + file.path
                        + " is empty or has no settings, so the agent uses its options, variables and defaults");
            }
        }
    }

    /** Finds a file of settings whose name is in another case, as Windows and macOS do. The exact name comes first. */
    static ResourceLoader inAnyCase() {
        return new DefaultResourceLoader() {
            @Override
            public Resource getResource(String location) {
                Resource exact = super.getResource(location);
                if (!NAME.matcher(location).matches() || !exact.isFile() || exact.exists()) {
                    return exact;
                }
                try {
                    File file = exact.getFile().getAbsoluteFile();
                    File[] others =
                            file.getParentFile().listFiles((folder, name) -> name.equalsIgnoreCase(file.getName()));
                    return others == null || others.length == 0
                            ? exact
                            : new FileSystemResource(Collections.max(List.of(others)));
                } catch (IOException notInTheFileSystem) {
                    return exact;
                }
            }
        };
    }

    private String problem(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof MarkedYAMLException yaml && yaml.getProblemMark() != null) {
                return "%s at line %d, column %d"
                        .formatted(
                                yaml instanceof DuplicateKeyException ? "repeats a key" : "is not " + format,
                                yaml.getProblemMark().getLine() + 1,
                                yaml.getProblemMark().getColumn() + 1);
            }
            if (cause instanceof CharacterCodingException) {
                return "is not encoded in UTF-8";
            }
            if (cause instanceof FileSystemException || cause instanceof FileNotFoundException) {
                return "cannot be opened by the user " + System.getProperty("user.name");
            }
        }
        return "is not " + format;
    }

    /** Of a URL, which may contain a password, this is the last part. */
    private static String path(Resource resource) {
        try {
            return resource.getFile().toPath().toAbsolutePath().normalize().toString();
        } catch (IOException notInTheFileSystem) {
            return String.valueOf(resource.getFilename());
        }
    }
}
