package io.gossip.spring.boot.internal.node;

/** Whether the node is connected, and if not, why. */
public enum ConnectionState {
    /** The run never connects, or a test or the application keeps the node disconnected. */
    OFFLINE,
    /** The node connects when the context starts. Spring stops a context before a checkpoint of the JVM. */
    WAITING,
    RUNNING,
    /** The emergency file stops the node. It does not leave, because its service goes on. */
    STOPPED,
    /** The node was broken or stopped, and connects after a pause. */
    RESTARTING,
    CLOSED
}
