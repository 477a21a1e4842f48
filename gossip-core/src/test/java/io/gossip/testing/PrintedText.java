package io.gossip.testing;

import java.io.StringWriter;

/** Collects what a command prints, and returns it with the same line ends on every system. */
public final class PrintedText extends StringWriter {

    @Override
    public String toString() {
        return super.toString().replace(System.lineSeparator(), "\n");
    }
}
