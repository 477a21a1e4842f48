package io.gossip.spring.boot.internal;

import org.springframework.context.ApplicationEvent;

/**
 * Published instead of a heartbeat if only {@linkplain SelfReport what instances report about themselves} has changed.
 * That matters to those who choose instances, but is no reason for every gateway to rebuild its routes.
 */
public final class ReportsChangedEvent extends ApplicationEvent {

    private static final long serialVersionUID = 1L;

    /**
     * Creates an event.
     *
     * @param source the publisher
     */
    public ReportsChangedEvent(Object source) {
        super(source);
    }
}
