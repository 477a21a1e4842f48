package io.gossip.applications.tutorial;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads the tutorial. A block of code is a file to save, commands ({@code sh}), or their output ({@code text}). */
public final class Page {

    private static final Pattern STEP = Pattern.compile("(?s)(.*?)```(\\w*)\n(.*?)```(?:[^`]*```text\n(.*?)```)?");
    private static final Pattern FILE = Pattern.compile("Save this as `(.+?)`");

    /** A file or commands, with the prose before them, and the output that the page shows, if any. */
    record Step(String prose, String language, String code, Optional<String> output) {

        Optional<String> file() {
            return FILE.matcher(prose).results().map(name -> name.group(1)).findFirst();
        }
    }

    private Page() {}

    static List<Step> steps(Path page) throws IOException {
        return STEP.matcher(Files.readString(page))
                .results()
                .map(step -> new Step(
                        step.group(1).replace('\n', ' '),
                        step.group(2),
                        step.group(3),
                        Optional.ofNullable(step.group(4))))
                .toList();
    }

    /** Writes the files of a page into a folder, for the build that precedes the test. */
    public static void main(String[] pageAndFolder) throws IOException {
        for (Step step : steps(Path.of(pageAndFolder[0]))) {
            if (step.file().isPresent()) {
                Path file = Path.of(pageAndFolder[1], step.file().get());
                Files.createDirectories(file.getParent());
                Files.writeString(file, step.code());
            }
        }
    }
}
