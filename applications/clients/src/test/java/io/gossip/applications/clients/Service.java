package io.gossip.applications.clients;

import java.util.Locale;

/** The services that are called. They differ in how {@code application.yml} sets up their load balancer. */
enum Service {
    PLAIN,

    /** Calls carry {@code X-Forwarded} headers and the cookie of a sticky session. */
    STICKY;

    String id() {
        return name().toLowerCase(Locale.ROOT);
    }
}
