package io.gossip.applications.clients;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A request as it has arrived at a server.
 *
 * @param line such as {@code POST /orders/7 HTTP/1.1}
 * @param headers by their names in lower case
 * @param body one character for each byte
 */
record Request(String line, Map<String, List<String>> headers, String body) {

    private static final Pattern BOUNDARY = Pattern.compile("boundary=\"?([^\";]+)");

    String header(String name) {
        return String.join(", ", headers.getOrDefault(name, List.of()));
    }

    /** Without what two equal calls differ in: their number, and the random boundary between the parts of a body. */
    Request normalized() {
        String path = line.replaceFirst("/orders/\\d+", "/orders/{number}");
        Matcher boundary = BOUNDARY.matcher(header("content-type"));
        if (!boundary.find()) {
            return new Request(path, headers, body);
        }
        Map<String, List<String>> stable = new TreeMap<>(headers);
        stable.put("content-type", List.of(header("content-type").replace(boundary.group(1), "{boundary}")));
        stable.replace("content-length", List.of("{length}"));
        return new Request(path, stable, body.replace(boundary.group(1), "{boundary}"));
    }

    /** Abbreviates the body, which may be long. */
    @Override
    public String toString() {
        return "%s %s with %d bytes, hash %x".formatted(line, headers, body.length(), body.hashCode());
    }
}
