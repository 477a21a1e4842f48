package io.gossip.applications.clients;

/** Whether the caller has switched on the retry of Spring Cloud, with its defaults. */
enum Retry {
    NO_RETRY,
    SPRING_RETRY
}
