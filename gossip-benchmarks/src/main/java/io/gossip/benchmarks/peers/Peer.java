package io.gossip.benchmarks.peers;

/** One library under measurement. */
interface Peer {

    /** Its name on the command line and in the records. */
    String name();

    String version();

    /**
     * Starts a node on the loopback address. It need not have joined when this method returns.
     *
     * @param port where it listens; also tells members apart
     * @param seed port of the node to join through, or 0 if this is the first
     * @param view is told what the node sees of the others
     */
    Node start(int port, int seed, View view) throws Exception;

    /** A running node. */
    interface Node {

        /** Changes a tag. The value must reach {@link View#saw} of every other node. */
        default void update(String value) throws Exception {
            throw new UnsupportedOperationException("The library has no tags");
        }

        /** Sends an event. It must reach {@link View#saw} of every other node. */
        void broadcast(String message) throws Exception;

        /** Tells {@link View#avoids} of every change from now on, if the library shows who is suspected or leaving. */
        default void reportAvoided() {}

        /** Leaves gracefully and stops. */
        void leave() throws Exception;

        /** Stops as fast as the library allows. This is not measured. */
        void stop() throws Exception;
    }
}
