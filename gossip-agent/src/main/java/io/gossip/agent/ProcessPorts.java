package io.gossip.agent;

import io.gossip.runtime.ConfigurationException;
import io.gossip.spring.boot.GossipProperties;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.CommandLinePropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.NumberUtils;

/**
 * Keeps a sidecar off the ports of its process, which are the one that it checks and the one that it offers. There it
 * would keep the process from starting, and answer the check in its place.
 *
 * <p>The sidecar ignores a port of the process that it has inherited, and logs a warning. If another setting, such as
 * an option on the command line, gives it a port of the process, it does not start. It cannot recognise an inherited
 * {@code SERVER_PORT} that it neither checks nor offers, and so starts its own web server there.
 */
final class ProcessPorts {

    private static final String SERVER = "server.";
    private static final String MANAGEMENT = "management.server.";
    private static final List<String> SERVERS = List.of(SERVER, MANAGEMENT);
    private static final String EUREKA = "gossip.agent.eureka.";

    private final SidecarCheck check;
    private final GossipProperties.Registration registration;

    ProcessPorts(SidecarCheck check, GossipProperties.Registration registration) {
        this.check = check;
        this.registration = registration;
    }

    /**
     * A sidecar often shares the variables, JVM options or imported files of a Spring application. If one of these
     * sources gives a web server a port of the process, all its ports are the process's, and are overridden. The
     * command line is the agent's own.
     *
     * @return a warning, if that has changed a setting
     */
    Optional<String> overrideInherited(ConfigurableEnvironment environment) {
        Binder all = Binder.get(environment);
        Map<String, Object> own = new HashMap<>();
        boolean inherits = false;
        for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
            Binder one = new Binder(List.of(source), new PropertySourcesPlaceholdersResolver(environment));
            boolean ofProcess = !(source.getUnderlyingSource() instanceof CommandLinePropertySource)
                    && SERVERS.stream().anyMatch(server -> mayInclude(port(one, server), address(all, server)));
            for (String server : SERVERS) {
                String port = port(one, server);
                if (!port.isEmpty() && !own.containsKey(server + "port")) {
                    inherits |= ofProcess;
                    if (!ofProcess) {
                        own.put(server + "port", port);
                    }
                }
            }
        }
        if (!inherits) {
            return Optional.empty();
        }
        String ignored = String.join(
                " and ",
                SERVERS.stream()
                        .filter(server -> !port(all, server).equals(own.getOrDefault(server + "port", "")))
                        .map(server -> server + "port=" + port(all, server))
                        .toList());
        own.putIfAbsent(MANAGEMENT + "port", "");
        if (!own.containsKey(SERVER + "port")) {
            own.put(AgentDefaults.WEB_TYPE, "none");
        }
        environment.getPropertySources().addFirst(new MapPropertySource("the sidecar's own ports", own));
        return Optional.of("Ignoring " + ignored + ", which the sidecar has inherited from its process");
    }

    /** @throws ConfigurationException if a server of the agent would listen on a port of the process */
    void checkServers(Environment environment) {
        Binder binder = Binder.get(environment);
        if (AgentDefaults.hasWebServer(binder)) {
            SERVERS.forEach(server -> check(server + "port", port(binder, server), address(binder, server)));
        }
        if (AgentProperties.isOn(binder, EUREKA + "enabled")) {
            String port = port(binder, EUREKA);
            check(EUREKA + "port", port.isEmpty() ? "8761" : port, address(binder, EUREKA));
        }
    }

    /** @throws ConfigurationException if the node, which may have fallen back to another port, has one of the process */
    void checkNode(InetSocketAddress node) {
        check(
                "gossip.bind-port",
                Integer.toString(node.getPort()),
                node.getAddress().getHostAddress());
    }

    private void check(String property, String port, String address) {
        if (includes(port, address)) {
            boolean checked = number(port) == check.port();
            throw new ConfigurationException(
                    checked ? AgentProperties.CHECK : "gossip.registration.port",
                    checked ? "'" + check + "'" : port,
                    "at another port than the agent itself, whose " + property + " is " + port);
        }
    }

    /** The checked host may be this machine although its name is unknown yet, and the offered one may stand for it, as behind NAT. */
    private boolean mayInclude(String port, String address) {
        int number = number(port);
        return includes(port, address)
                || ((number == check.port() || Objects.equals(number, registration.port()))
                        && Locality.of(check.host(), address) != Locality.ELSEWHERE);
    }

    private boolean includes(String port, String address) {
        int number = number(port);
        String offeredHost = Objects.requireNonNullElse(registration.host(), check.host());
        return (number == check.port() && Locality.of(check.host(), address).includesHere())
                || (Objects.equals(number, registration.port())
                        && Locality.of(offeredHost, address).includesHere());
    }

    private static String port(Binder binder, String server) {
        return AgentProperties.text(binder, server + "port");
    }

    private static String address(Binder binder, String server) {
        return AgentProperties.text(binder, server + "address");
    }

    /** -1 for what is no number; the server reports that itself. */
    private static int number(String port) {
        try {
            return NumberUtils.parseNumber(port, Integer.class);
        } catch (NumberFormatException e) {
            return -1;
        }
    }
}
