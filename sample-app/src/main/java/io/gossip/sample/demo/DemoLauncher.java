package io.gossip.sample.demo;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Runs the demo in a separate process, because {@code java -jar} accepts JVM options only on its command line. With the
 * options in {@link JavaCommand} the page is available in half the time.
 */
public final class DemoLauncher {

    private static final int TIMEOUT_SECONDS = 15;

    private DemoLauncher() {}

    /**
     * Starts the demo and waits until it ends. Also stops the demo if this process ends first.
     *
     * @param options the user's options
     * @return the demo's exit code
     */
    public static int run(List<String> options) {
        try {
            Process demo = new ProcessBuilder(JavaCommand.of("demo", options))
                    .redirectOutput(Redirect.INHERIT)
                    .redirectError(Redirect.INHERIT)
                    .start();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(demo), "demo-stop"));
            return demo.waitFor();
        } catch (IOException failure) {
            throw new IllegalStateException("The demo cannot be started", failure);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return 1;
        }
    }

    /**
     * Stops the demo. After Ctrl-C it is stopping already, because a terminal sends the signal to both processes. Then
     * this only waits, so that the prompt appears last.
     */
    private static void stop(Process demo) {
        try {
            demo.getOutputStream().close();
        } catch (IOException alreadyGone) {
            // The demo has already ended.
        }
        try {
            if (!demo.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                demo.destroyForcibly();
            }
        } catch (InterruptedException e) {
            demo.destroyForcibly();
        }
    }
}
