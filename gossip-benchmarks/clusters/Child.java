import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;

/** A process of the experiment. Those of this folder answer each line of input with one line. */
final class Child {

    final Process process;
    private final String name;

    Child(String name, List<String> command) throws IOException {
        this.name = name;
        boolean answers = command.contains("-cp") || command.contains("link.py");
        var log = ProcessBuilder.Redirect.appendTo(new File(name + ".log"));
        this.process = new ProcessBuilder(command)
                .redirectError(log)
                .redirectOutput(answers ? ProcessBuilder.Redirect.PIPE : log)
                .start();
    }

    static Child link() throws IOException {
        Child link = new Child("link", List.of("python3", "link.py"));
        link.read();
        return link;
    }

    /** In a child: keeps the standard output for answers, and sends all else to the log. */
    static PrintStream answers() {
        PrintStream answers = System.out;
        System.setOut(System.err);
        return answers;
    }

    String ask(String line) throws IOException {
        process.getOutputStream().write((line + "\n").getBytes());
        process.getOutputStream().flush();
        return read();
    }

    String read() throws IOException {
        String line = process.inputReader().readLine();
        if (line == null) {
            throw new IOException(name + " has ended; see its log");
        }
        return line;
    }

    /** Returns the time at which all have had the signal. */
    static long signal(String signal, List<Child> children) throws Exception {
        String ids = children.stream().map(child -> " " + child.process.pid()).collect(Collectors.joining());
        Process shell = new ProcessBuilder("bash", "-c", "kill -" + signal + ids + " && echo ${EPOCHREALTIME/[.,]/}").start();
        return Long.parseLong(shell.inputReader().readLine()) / 1000;
    }

    /** Polls a condition for up to three minutes. */
    static void await(String what, int pauseMillis, Callable<Boolean> condition) throws Exception {
        for (long end = System.currentTimeMillis() + 180_000; !condition.call(); Thread.sleep(pauseMillis)) {
            if (System.currentTimeMillis() > end) {
                throw new IllegalStateException("Waited in vain until " + what);
            }
        }
    }
}
