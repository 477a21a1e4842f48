package io.gossip.benchmarks.failover;

import io.gossip.benchmarks.common.Child;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * A process that runs instances and callers, so that scenarios side by side need few JVMs. Each application has its own
 * context, web server and node. {@link HostProcess} sends commands, and each gets one line in reply.
 */
public final class Host {

    /** Enough to have the code compiled, which only the first instance and the first caller of a JVM need. */
    private static final int WARM_UP_CALLS = 400;

    private final Map<String, ConfigurableApplicationContext> applications = new HashMap<>();
    private final Map<String, Caller> callers = new HashMap<>();

    private boolean hasServed;
    private boolean hasCalled;

    private Host() {}

    /**
     * Obeys until its input ends or a command fails.
     *
     * @param args none
     */
    public static void main(String[] args) {
        PrintStream replies = Child.answers();
        Host host = new Host();
        try (BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            for (String line = commands.readLine(); line != null; line = commands.readLine()) {
                List<String> words = List.of(line.split("\t", -1));
                replies.println(host.obey(words.get(0), words.get(1), words.subList(2, words.size())));
            }
            Runtime.getRuntime().halt(0);
        } catch (Throwable e) {
            System.err.println(e);
            Runtime.getRuntime().halt(1);
        }
    }

    private String obey(String command, String name, List<String> arguments) throws Exception {
        String first = arguments.isEmpty() ? "" : arguments.get(0);
        switch (command) {
            case "instance" -> {
                run(name, Instance.class, WebApplicationType.SERVLET, arguments);
                warmUp(name, hasServed ? 1 : WARM_UP_CALLS);
                hasServed = true;
            }
            case "balanced" -> {
                run(name, SpringClient.class, WebApplicationType.NONE, arguments.subList(1, arguments.size()));
                callers.put(name, new Caller(name, SpringClient.balanced(applications.get(name), first)));
            }
            case "direct" -> callers.put(name, new Caller(name, SpringClient.direct(first)));
            case "finagle" -> callers.put(name, new Caller(name, FinagleClient.of(name, first)));
            case "become" -> instance(name).become(Instance.Condition.valueOf(first));
            case "limit" ->
                instance(name).limit(new Workers(Workers.Machines.valueOf(first), Integer.parseInt(arguments.get(1))));
            case "random" ->
                callers.get(name)
                        .callAtRandom(
                                Integer.parseInt(first),
                                Integer.parseInt(arguments.get(1)),
                                Long.parseLong(arguments.get(2)));
            case "start" -> {
                callers.get(name).start(Integer.parseInt(first), hasCalled ? 1 : WARM_UP_CALLS);
                hasCalled = true;
            }
            case "collect" -> System.gc();
            case "stop" -> callers.get(name).stop();
            case "time" -> {
                return Long.toString(callers.get(name).time(Integer.parseInt(first)));
            }
            case "calls" -> {
                long since = Long.parseLong(first);
                return join(callers.get(name)
                        .calls()
                        .filter(call -> call.ended() >= since)
                        .map(Call::text));
            }
            case "arrivals" -> {
                long since = Long.parseLong(first);
                return join(instance(name).arrivals().filter(at -> at >= since).map(String::valueOf));
            }
            default -> throw new IllegalArgumentException("unknown command " + command);
        }
        return "";
    }

    private void run(String name, Class<?> type, WebApplicationType web, List<String> properties) {
        String[] options = properties.stream().map(property -> "--" + property).toArray(String[]::new);
        applications.put(
                name,
                new SpringApplicationBuilder(type)
                        .web(web)
                        .properties("spring.main.banner-mode=off", "spring.mvc.servlet.load-on-startup=1")
                        .run(options));
    }

    /** The first calls of a JVM are slow, which a balancer would hold against the instance. */
    private static void warmUp(String address, int calls) throws IOException {
        for (int i = 0; i < calls; i++) {
            try (InputStream answer =
                    URI.create("http://" + address + "/who").toURL().openStream()) {
                answer.readAllBytes();
            }
        }
    }

    private Instance instance(String name) {
        return applications.get(name).getBean(Instance.class);
    }

    private static String join(Stream<String> items) {
        return items.collect(Collectors.joining(","));
    }
}
