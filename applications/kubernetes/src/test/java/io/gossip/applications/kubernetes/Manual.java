package io.gossip.applications.kubernetes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** The pages about Kubernetes, whose commands the tests run. */
final class Manual {

    private static final Pattern BLOCK = Pattern.compile("(?s)```\\w+\n(.*?) *```");

    private Manual() {}

    static String text() {
        return text("kubernetes.md");
    }

    private static String text(String page) {
        try {
            return Files.readString(Path.of("../../docs", page));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The blocks of code in a section. */
    static List<String> blocks(String heading) {
        return blocks("kubernetes.md", heading);
    }

    static List<String> blocks(String page, String heading) {
        String section = text(page).split("\n##+ " + heading + "\n", -1)[1].split("\n##+ ", -1)[0];
        return BLOCK.matcher(section).results().map(block -> block.group(1)).toList();
    }
}
