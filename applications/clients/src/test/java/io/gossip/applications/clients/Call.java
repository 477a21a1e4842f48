package io.gossip.applications.clients;

import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;

/** One call of an application. Servers recognize its attempts by the number in the path. Its key may be null. */
record Call(HttpMethod method, Body body, int number, String key) {

    static final String PATH = "/orders/{number}";

    /** What the interceptors and filters behind the load balancer add to each attempt. */
    static final String HEADER = "x-token";

    static final String TOKEN = "token";

    /** As in {@code application.yml}. */
    static final String KEY_HEADER = "X-Key";

    private static final AtomicInteger NUMBERS = new AtomicInteger();

    Call(HttpMethod method, Body body) {
        this(method, body, NUMBERS.incrementAndGet(), null);
    }

    static Call withKey(String key) {
        return new Call(HttpMethod.GET, Body.NONE, NUMBERS.incrementAndGet(), key);
    }

    void addKey(HttpHeaders headers) {
        if (key != null) {
            headers.set(KEY_HEADER, key);
        }
    }

    /** Whether this is the first line of an attempt of this call. */
    boolean began(String line) {
        return line.contains("/orders/" + number + " ");
    }

    @Override
    public String toString() {
        return method + " " + number;
    }
}
