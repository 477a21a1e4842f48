import java.util.concurrent.Callable;

/** Polls a condition for up to three minutes. */
final class Await {

    static void until(String what, int pauseMillis, Callable<Boolean> condition) throws Exception {
        for (long end = System.currentTimeMillis() + 180_000; !condition.call(); Thread.sleep(pauseMillis)) {
            if (System.currentTimeMillis() > end) {
                throw new IllegalStateException("Waited in vain until " + what);
            }
        }
    }
}
