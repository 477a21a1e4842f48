package io.gossip.internal;

/**
 * Tells a caller that the process of a member has died, before a call fails. The node keeps an idle TCP connection to
 * each member that the application calls, and the member's operating system closes it when the process ends (protocol
 * reference, section 6.11).
 *
 * <p>This is evidence for avoiding a member, never for membership. All methods may be called from any thread, and
 * never wait.
 */
public interface ProcessWatch {

    /**
     * Notes that the application calls a member, which opens the connection or keeps it for some more minutes. Meant for
     * every call: only the first one allocates memory and gives the event loop a task.
     *
     * @param member the member's name
     */
    void keep(String member);

    /**
     * Whether a connection that the member has confirmed is open, so that its process has not been seen to end. A host
     * that loses power or its network closes nothing.
     *
     * @param member the member's name
     * @return false for Go nodes, older nodes, this node and unknown names
     */
    boolean isOpen(String member);

    /**
     * Whether there is evidence that the member's process has died: a confirmed connection has ended, a new one has
     * failed, and the member has not answered since.
     *
     * @param member the member's name
     * @return false again when the member answers, and when it has left or been declared dead
     */
    boolean isGone(String member);

    /**
     * Lets a caller keep what it has derived from {@link #isGone}.
     *
     * @return a number that grows whenever that changes for a member
     */
    long version();
}
