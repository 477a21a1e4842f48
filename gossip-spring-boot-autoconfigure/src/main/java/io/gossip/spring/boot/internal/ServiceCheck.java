package io.gossip.spring.boot.internal;

/**
 * The result of a sidecar's check. It counts like the application's readiness, so it leaves the operator's status alone.
 * Spring Boot's own readiness would also change the health of the agent.
 */
public interface ServiceCheck {

    /** Whether the checked process may get calls; true if nothing is checked. */
    boolean passes();

    void passes(boolean passes);
}
