package io.gossip.spring.boot.actuate;

import java.io.IOException;
import java.io.InputStream;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/** The Git commit that this jar was built from. All builds share one version, so nothing else tells a repaired one from a faulty one. */
final class BuildCommit {

    static final String FILE = "META-INF/gossip-spring-boot-autoconfigure/commit.properties";

    /** Null if the build had no repository. */
    static final @Nullable String ID = read();

    private BuildCommit() {}

    private static @Nullable String read() {
        Properties build = new Properties();
        try (InputStream file = BuildCommit.class.getResourceAsStream("/" + FILE)) {
            if (file != null) {
                build.load(file);
            }
        } catch (IOException unreadable) {
            return null;
        }
        String id = build.getProperty("commit", "");
        return id.matches("\\p{XDigit}+") ? id : null;
    }
}
