package io.gossip.applications.builds;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Reads versions and commands from the project's own files, so that the tests have no copies of them. */
final class Checkout {

    static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

    private Checkout() {}

    /** The first group of each match in a file. Fails if there is none. */
    static List<String> find(String file, String regex) throws IOException {
        List<String> found = Pattern.compile(regex)
                .matcher(Files.readString(ROOT.resolve(file)))
                .results()
                .map(match -> match.group(1))
                .toList();
        if (found.isEmpty()) {
            throw new AssertionError(file + " has nothing that matches " + regex);
        }
        return found;
    }

    /** The texts of the XML elements with this name. */
    static List<String> elements(String file, String name) throws IOException {
        return find(file, "<" + name + ">(.*?)<");
    }
}
