package io.gossip.agent;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.gossip.runtime.ConfigurationException;
import io.gossip.runtime.Printable;
import io.gossip.spring.boot.EarlyLookup;
import io.gossip.spring.boot.GossipProperties;
import io.gossip.spring.boot.internal.OwnPrefixMarker;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.boot.env.DefaultPropertiesPropertySource;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.io.support.SpringFactoriesLoader;
import org.springframework.core.io.support.SpringFactoriesLoader.ArgumentResolver;

/** The commands {@code members} and {@code services}. To be quick, they start neither a node nor an application context. */
final class LookupCommand {

    private final CommandLine line;
    private final PrintStream out;
    private final PrintStream err;
    private final StandardEnvironment environment = new StandardEnvironment();

    LookupCommand(CommandLine line, PrintStream out, PrintStream err) {
        this.line = line;
        this.out = out;
        this.err = err;
    }

    /** Keeps the standard output free for the result. */
    static void logWarningsToStandardError() {
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        context.reset();
        AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                System.err.println(event.getFormattedMessage());
            }
        };
        appender.setContext(context);
        appender.start();
        Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        root.setLevel(Level.WARN);
        root.addAppender(appender);
    }

    ExitStatus run() {
        try {
            Binder binder = configure();
            try {
                return line.command() == CommandLine.Command.MEMBERS ? members(binder) : services(binder);
            } catch (UncheckedIOException silence) {
                err.println("Could not ask the cluster, because " + silence.getMessage());
                err.println(
                        "Check that gossip.seeds, gossip.label and the key or certificate are those of the cluster.");
                SettingsFile.report(environment, err::println, alreadyPrinted -> {});
                return ExitStatus.NO_ANSWER;
            }
        } catch (RuntimeException invalid) {
            err.println(explain(invalid));
            return ExitStatus.INVALID;
        }
    }

    private Binder configure() {
        environment
                .getPropertySources()
                .addFirst(new SimpleCommandLinePropertySource(line.properties().toArray(String[]::new)));
        environment.getPropertySources().addLast(new DefaultPropertiesPropertySource(GossipAgent.CONFIG_NAME));
        ServiceLinks.setAside(environment);
        OwnPrefixMarker.claim(environment, AgentProperties::isKnown);
        ConfigurationPropertySources.attach(environment);
        ConfigDataEnvironmentPostProcessor.applyTo(environment, SettingsFile.inAnyCase(), null);
        SettingsFile.report(environment, quiet -> {}, err::println);
        EarlyLookup.checkNames(environment);
        Binder binder = Binder.get(environment);
        // In both cases a look-up asks no seed, and its result would pass for an empty cluster.
        GossipProperties properties = GossipProperties.of(binder);
        AgentProperties.requireNode(properties);
        if (properties.seeds() != null && properties.seeds().isEmpty()) {
            throw new ConfigurationException(
                    "gossip.seeds", "empty", "the nodes to ask, or absent to ask those of this machine");
        }
        return binder;
    }

    private ExitStatus members(Binder binder) {
        List<Listing.Node> members = Listing.members(EarlyLookup.members(binder));
        out.print(line.json() ? Listing.json(members) : Table.ofMembers(members));
        return ExitStatus.FOUND;
    }

    private ExitStatus services(Binder binder) {
        String wanted = line.service();
        Map<String, List<Listing.Instance>> services = Listing.services(EarlyLookup.services(binder, wanted));
        services.keySet().removeIf(service -> !wanted.isEmpty() && !service.equalsIgnoreCase(wanted));
        out.print(line.json() ? Listing.json(services) : Table.ofServices(services));
        if (services.isEmpty() && !wanted.isEmpty()) {
            err.println("No member offers " + Printable.of(wanted) + ".");
            return ExitStatus.NOT_FOUND;
        }
        return ExitStatus.FOUND;
    }

    /** In the words that a failed start would use. */
    private String explain(RuntimeException failure) {
        return SpringFactoriesLoader.forDefaultResourceLocation()
                .load(
                        FailureAnalyzer.class,
                        ArgumentResolver.of(Environment.class, environment),
                        (type, analyzerThatNeedsAContext, cause) -> {})
                .stream()
                .map(analyzer -> analyzer.analyze(failure))
                .filter(Objects::nonNull)
                .map(analysis -> analysis.getDescription().strip() + "\n" + Objects.toString(analysis.getAction(), ""))
                .findFirst()
                .orElseGet(
                        () -> NestedExceptionUtils.getMostSpecificCause(failure).toString());
    }
}
