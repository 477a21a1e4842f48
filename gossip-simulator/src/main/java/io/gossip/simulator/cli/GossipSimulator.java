package io.gossip.simulator.cli;

import io.gossip.simulator.lifeguard.LifeguardCommand;
import io.gossip.simulator.rumour.RumourCommand;
import io.gossip.simulator.waves.WavesCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The command {@code gossip-simulator}. Its subcommands are the classes in the list below. */
@Command(
        name = "gossip-simulator",
        description = "Simulates clusters in virtual time, with the faults that you choose.",
        subcommands = {
            RunCommand.class,
            ScenarioCommand.class,
            FaultsCommand.class,
            ChaosCommand.class,
            ReplayCommand.class,
            LifeguardCommand.class,
            RumourCommand.class,
            WavesCommand.class,
            HelpCommand.class
        },
        mixinStandardHelpOptions = true,
        versionProvider = GossipSimulator.Version.class,
        synopsisSubcommandLabel = "COMMAND",
        sortSynopsis = false)
public final class GossipSimulator implements Runnable {

    @Spec
    private CommandSpec spec;

    /** Called by picocli. */
    @SuppressWarnings("NullAway.Init")
    public GossipSimulator() {}

    /**
     * Runs the command and ends the process.
     *
     * @param args the arguments
     */
    public static void main(String[] args) {
        int exitCode;
        try {
            exitCode = commandLine().execute(args);
        } catch (OutOfMemoryError e) {
            System.err.println(
                    "gossip-simulator: out of memory; allow more, for example with java -Xmx16g -jar, or try --fast");
            exitCode = CommandLine.ExitCode.SOFTWARE;
        }
        System.exit(exitCode);
    }

    /** {@return a new command line, which writes to the standard output and error streams} */
    public static CommandLine commandLine() {
        CommandLine line = new CommandLine(new GossipSimulator());
        line.setUsageHelpAutoWidth(true);
        line.setCaseInsensitiveEnumValuesAllowed(true);
        Values.register(line);
        Errors.register(line);
        return line;
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "missing command");
    }

    /** The version in the manifest of the executable jar. */
    static final class Version implements IVersionProvider {

        @Override
        public String[] getVersion() {
            String version = getClass().getPackage().getImplementationVersion();
            return new String[] {"gossip-simulator " + (version == null ? "(not packaged)" : version)};
        }
    }
}
