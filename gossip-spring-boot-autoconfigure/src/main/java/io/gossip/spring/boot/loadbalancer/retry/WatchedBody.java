package io.gossip.spring.boot.loadbalancer.retry;

import io.gossip.spring.boot.internal.Outcome;
import io.gossip.spring.boot.loadbalancer.internal.Attempts;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/** The body of a successful answer. Its call ends when the body does, or breaks off. */
final class WatchedBody extends FilterInputStream {

    interface Step<T> {
        T run() throws IOException;
    }

    private final Attempts attempts;

    private WatchedBody(InputStream body, Attempts attempts) {
        super(body);
        this.attempts = attempts;
    }

    /** A mocked response may have no body, and keeps that. */
    static InputStream of(Step<InputStream> open, Attempts attempts) throws IOException {
        InputStream body = watch(open, attempts);
        return body == null ? body : new WatchedBody(body, attempts);
    }

    @Override
    public int read() throws IOException {
        return endAtLast(watch(in::read, attempts));
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        return endAtLast(watch(() -> in.read(bytes, offset, length), attempts));
    }

    @Override
    public void close() throws IOException {
        attempts.end(Outcome.SUCCEEDED);
        in.close();
    }

    private int endAtLast(int read) {
        if (read < 0) {
            attempts.end(Outcome.SUCCEEDED);
        }
        return read;
    }

    private static <T> T watch(Step<T> step, Attempts attempts) throws IOException {
        try {
            return step.run();
        } catch (IOException | RuntimeException e) { // Reactor Netty's stream throws the second kind
            attempts.end(Outcome.FAILED);
            throw e;
        }
    }
}
