package io.gossip.agent.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/** Passwords and compression, as all servers and clients of the agent use them. */
public final class Http {

    private Http() {}

    /** The header {@code Authorization} for {@code user:password}. */
    public static String basic(String userAndPassword) {
        return "Basic " + Base64.getEncoder().encodeToString(userAndPassword.getBytes(UTF_8));
    }

    /** Whether that header has the password, with any user name. */
    public static boolean hasPassword(@Nullable String authorization, String password) {
        String[] header = String.valueOf(authorization).split(" +", 2);
        try {
            String user = new String(Base64.getDecoder().decode(header[header.length - 1]), UTF_8);
            byte[] given = user.substring(user.indexOf(':') + 1).getBytes(UTF_8);
            return header[0].equalsIgnoreCase("Basic") && MessageDigest.isEqual(given, password.getBytes(UTF_8));
        } catch (IllegalArgumentException notBase64) {
            return false;
        }
    }

    /** A configured password may begin or end with a quote, so only a pair is removed. */
    public static String unquoted(String password) {
        return password.strip().replaceFirst("(?s)^([\"'])(.*)\\1$", "$2").strip();
    }

    /** A URL for messages, in quotes and without the parts that may hold a password: user, query and fragment. */
    public static String printable(String url) {
        String shown = url.matches("(?s).*[?#].*@.*") // either character may be part of a password
                ? url.replaceFirst("(?s)^(\\w+://)?.*", "$1***")
                : url.replaceFirst("(?s)^(\\w+://)?.*@", "$1***@").replaceFirst("(?s)([?#]).*", "$1***");
        return "'" + shown + "'";
    }

    public static byte[] gzip(byte[] bytes) {
        ByteArrayOutputStream result = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(result)) {
            out.write(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return result.toByteArray();
    }
}
