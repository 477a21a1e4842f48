package io.gossip.agent.clusters;

import io.gossip.agent.internal.Http;
import io.gossip.runtime.ConfigurationException;
import io.gossip.spring.boot.internal.ServiceSettings;
import io.gossip.spring.boot.internal.export.Exporters;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;

/**
 * The properties {@code gossip.agent.export.*}.
 *
 * @param gateways by the names in {@code services}
 * @param address null for all addresses
 * @param password null if importers need a client certificate instead
 * @param acceptedPassword a second one, while the importers change to another password; or null
 */
record ExportSettings(
        List<String> services,
        Map<String, URI> gateways,
        @Nullable InetAddress address,
        int port,
        String bundle,
        @Nullable String password,
        @Nullable String acceptedPassword) {

    static final String PREFIX = "gossip.agent.export.";

    /** Among the services, it stands for all that have an instance at the moment. */
    static final String ALL = "*";

    private static final int DEFAULT_PORT = 7990;

    /** Null if nothing is exported. */
    static @Nullable ExportSettings of(Binder binder) {
        List<String> services = TextProperties.services(binder, PREFIX + "services", true);
        if (services.isEmpty()) {
            return null;
        }
        String bundle = TextProperties.text(binder, PREFIX + "ssl-bundle");
        if (bundle.isEmpty()) {
            throw new ConfigurationException(
                    PREFIX + "ssl-bundle",
                    "missing",
                    "the name of an SSL bundle, because services are exported over TLS");
        }
        String password = TextProperties.password(binder, PREFIX + "password");
        String accepted = TextProperties.password(binder, PREFIX + "accepted-password");
        if (password == null && accepted != null) {
            throw new ConfigurationException(
                    PREFIX + "accepted-password", "set", "absent, unless " + PREFIX + "password is set");
        }
        return new ExportSettings(
                services,
                gateways(binder, services),
                address(TextProperties.text(binder, PREFIX + "address")),
                port(TextProperties.text(binder, PREFIX + "port")),
                bundle,
                password,
                accepted);
    }

    /** Empty if importers need a client certificate. */
    List<String> passwords() {
        return Stream.of(password, acceptedPassword).filter(Objects::nonNull).toList();
    }

    private static Map<String, URI> gateways(Binder binder, List<String> services) {
        Map<String, String> urls = binder.bind(PREFIX + "gateways", Bindable.mapOf(String.class, String.class))
                .orElse(Map.of());
        urls.forEach((key, url) -> {
            if (services.stream().noneMatch(service -> ServiceSettings.areAlike(key, service))) {
                throw new ConfigurationException(
                        PREFIX + "gateways." + key,
                        Http.printable(url),
                        "absent, unless " + PREFIX + "services names " + key);
            }
        });
        Map<String, URI> gateways = new HashMap<>();
        for (String service : services) {
            String text = ServiceSettings.find(service, urls);
            if (text != null && !Http.unquoted(text).isEmpty()) {
                URI url = Exporters.url(Http.unquoted(text), "https?");
                if (url == null || url.getRawPath().length() > 1) {
                    throw new ConfigurationException(
                            PREFIX + "gateways." + service,
                            Http.printable(text),
                            "a URL without a path, such as https://billing.west.example.com");
                }
                gateways.put(service, url);
            }
        }
        return gateways;
    }

    @SuppressWarnings("AddressSelection") // as server.address does
    private static @Nullable InetAddress address(String text) {
        try {
            return text.isEmpty() ? null : InetAddress.getByName(text);
        } catch (UnknownHostException e) {
            throw new ConfigurationException(PREFIX + "address", "'" + text + "'", "an address of this machine");
        }
    }

    private static int port(String text) {
        if (!text.isEmpty() && (!text.matches("\\d{1,5}") || Integer.parseInt(text) > 65_535)) {
            throw new ConfigurationException(PREFIX + "port", "'" + text + "'", "0 to 65535");
        }
        return text.isEmpty() ? DEFAULT_PORT : Integer.parseInt(text);
    }

    /** Leaves out the passwords. */
    @Override
    public String toString() {
        return "ExportSettings" + services;
    }
}
