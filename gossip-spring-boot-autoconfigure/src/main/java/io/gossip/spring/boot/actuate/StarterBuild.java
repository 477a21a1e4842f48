package io.gossip.spring.boot.actuate;

import java.io.IOException;
import java.io.InputStream;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * The version and the Git commit that this jar was built from. They are in a file of their own, because a shaded jar
 * has the application's manifest.
 */
final class StarterBuild {

    static final String FILE = "META-INF/gossip-spring-boot-autoconfigure/commit.properties";

    /** Null if Maven has not built these classes. */
    static final @Nullable String VERSION = read("version", "\\d.*");

    /** Null if the build had no repository. */
    static final @Nullable String COMMIT = read("commit", "\\p{XDigit}+");

    private StarterBuild() {}

    private static @Nullable String read(String key, String pattern) {
        Properties build = new Properties();
        try (InputStream file = StarterBuild.class.getResourceAsStream("/" + FILE)) {
            if (file != null) {
                build.load(file);
            }
        } catch (IOException unreadable) {
            return null;
        }
        String value = build.getProperty(key, "");
        return value.matches(pattern) ? value : null;
    }
}
