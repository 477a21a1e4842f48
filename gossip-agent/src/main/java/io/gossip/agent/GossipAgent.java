package io.gossip.agent;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import org.springframework.boot.SpringApplication;
import org.springframework.core.io.ClassPathResource;

/** The main class: prints the help or the version, asks a seed, or runs a node. */
final class GossipAgent {

    /** Not {@code application}: a sidecar may run in the folder of a Spring application, whose settings are not its own. */
    static final Map<String, Object> CONFIG_NAME = Map.of("spring.config.name", "gossip-agent");

    private GossipAgent() {}

    public static void main(String[] args) throws IOException {
        // Commons Logging comes to the same choice, but loads 80 classes of Log4j on the way.
        System.getProperties()
                .putIfAbsent(
                        "org.apache.commons.logging.LogFactory", "org.apache.commons.logging.impl.Slf4jLogFactory");
        CommandLine line;
        try {
            line = CommandLine.parse(args);
        } catch (CommandLine.UsageException e) {
            System.err.println(e.getMessage() + ". See --help.");
            System.exit(ExitStatus.INVALID.code());
            return;
        }
        switch (line.command()) {
            case HELP ->
                System.out.print(new ClassPathResource("help.txt", GossipAgent.class)
                        .getContentAsString(StandardCharsets.UTF_8));
            case VERSION ->
                System.out.println("gossip-agent "
                        + Objects.requireNonNullElse(
                                GossipAgent.class.getPackage().getImplementationVersion(), "(not packaged)"));
            case MEMBERS, SERVICES -> {
                LookupCommand.logWarningsToStandardError();
                PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
                System.exit(new LookupCommand(line, out, System.err).run().code());
            }
            case RUN -> application().run(args);
        }
    }

    static SpringApplication application() {
        return new AgentApplication();
    }
}
