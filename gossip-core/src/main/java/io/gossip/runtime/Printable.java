package io.gossip.runtime;

import io.gossip.internal.Internal;

/**
 * Makes text from other nodes safe for logs and exceptions: a single line of limited length, without invisible
 * characters.
 *
 * <p>A member can have any name. A line break in it could forge a log line, an escape sequence could control the
 * terminal, and a change of the text direction could make it look like another name. Such characters are written as a
 * backslash, {@code u} and four hexadecimal digits, as in Java. Backslashes are doubled, so that two different names
 * never look the same, unless both are too long to be shown completely.
 */
@Internal
public final class Printable {

    /** Long enough for any name, unless most of it has to be escaped. */
    static final int MAX_CHARS = 512;

    private static final String CUT = "...";

    private Printable() {}

    /**
     * Returns the text in a printable form.
     *
     * @param text text from another node
     * @return the same object if nothing has to be changed; otherwise at most 512 characters, followed by three dots if
     *     the text is longer
     */
    public static String of(String text) {
        if (text.length() <= MAX_CHARS && text.codePoints().allMatch(Printable::isHarmless)) {
            return text;
        }
        StringBuilder shown = new StringBuilder();
        int next = 0;
        while (next < text.length()) {
            int codePoint = text.codePointAt(next);
            String part = isHarmless(codePoint) ? Character.toString(codePoint) : escaped(codePoint);
            if (shown.length() + part.length() > MAX_CHARS) {
                return shown.append(CUT).toString();
            }
            shown.append(part);
            next += Character.charCount(codePoint);
        }
        return shown.toString();
    }

    private static boolean isHarmless(int codePoint) {
        if (codePoint < 0x80) {
            return codePoint >= ' ' && codePoint != 0x7F && codePoint != '\\';
        }
        return switch (Character.getType(codePoint)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR,
                    Character.PRIVATE_USE,
                    Character.SURROGATE,
                    Character.UNASSIGNED -> false;
            default -> true;
        };
    }

    private static String escaped(int codePoint) {
        if (codePoint == '\\') {
            return "\\\\";
        }
        StringBuilder escaped = new StringBuilder();
        for (char unit : Character.toChars(codePoint)) {
            escaped.append(String.format("\\u%04x", (int) unit));
        }
        return escaped.toString();
    }
}
