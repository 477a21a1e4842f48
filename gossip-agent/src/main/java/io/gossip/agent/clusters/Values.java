package io.gossip.agent.clusters;

import io.gossip.agent.internal.Http;
import io.gossip.runtime.ConfigurationException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.NoSuchSslBundleException;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;

/**
 * Reads the properties of exports and imports as text, because Spring Boot prints a value that it fails to convert, and that
 * may be a misplaced password. Blanks and quotes around a value do not matter.
 */
final class Values {

    private Values() {}

    static String text(Binder binder, String property) {
        return Http.unquoted(binder.bind(property, String.class).orElse(""));
    }

    static List<String> list(Binder binder, String property) {
        return binder.bind(property, Bindable.listOf(String.class)).orElse(List.of()).stream()
                .map(value -> value.replaceAll("^[\\s\"']+|[\\s\"']+$", ""))
                .filter(value -> !value.isEmpty())
                .toList();
    }

    /** Callers use these names as host names, so their case does not matter. */
    static List<String> services(Binder binder, String property) {
        Set<String> services = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        for (String service : list(binder, property)) {
            if (!service.matches("[\\p{L}\\p{N}._-]+")) {
                throw new ConfigurationException(
                        property, "'" + service + "'", "names of services, separated by commas");
            }
            services.add(service);
        }
        return List.copyOf(services);
    }

    /**
     * An empty password is more likely a missing secret than the wish to have none. So is a placeholder, which Spring Boot leaves
     * in the text if it has no value.
     */
    static @Nullable String password(Binder binder, String property) {
        String password = text(binder, property);
        if (password.isEmpty() && binder.bind(property, String.class).isBound()) {
            throw new ConfigurationException(property, "empty", "a password, or not set");
        }
        if (password.matches("(?s).*\\$\\{.+}.*")) {
            throw new ConfigurationException(
                    property, "a text with an unresolved ${...}", "a password; set the variable that it names");
        }
        return password.isEmpty() ? null : password;
    }

    /** Returns null unless it has one of the schemes and a host, and no user, query or fragment. */
    static @Nullable URI url(String text, String schemes) {
        try {
            URI url = new URI(text);
            return String.valueOf(url.getScheme()).matches("(?i)" + schemes)
                            && url.getHost() != null
                            && url.getPort() != 0
                            && url.getPort() <= 65_535
                            && url.getRawUserInfo() == null
                            && url.getRawQuery() == null
                            && url.getRawFragment() == null
                    ? url
                    : null;
        } catch (URISyntaxException mayQuoteAPassword) {
            return null;
        }
    }

    static SslBundle bundle(SslBundles bundles, String property, String name) {
        try {
            return bundles.getBundle(name);
        } catch (NoSuchSslBundleException e) {
            throw new ConfigurationException(
                    property,
                    "'" + name + "'",
                    "the name of a bundle in spring.ssl.bundle.*; there are " + bundles.getBundleNames());
        }
    }
}
