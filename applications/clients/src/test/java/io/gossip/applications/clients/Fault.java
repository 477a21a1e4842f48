package io.gossip.applications.clients;

import static org.awaitility.Awaitility.await;

import java.time.Duration;

/** How an instance fails. Its member stays in the cluster, so only calls tell a caller about it. */
enum Fault {

    /** Has never accepted a connection. */
    REFUSES {
        @Override
        void inject(Server server, Runnable use) {
            server.close();
        }
    },

    /** Has answered, but the client has no connection to it left. */
    REFUSES_AFTER_ANSWERING {
        @Override
        void inject(Server server, Runnable use) {
            server.behave(Exchange::answerAndDisconnect);
            use.run();
            server.close();
        }
    },

    /** Dies between two calls, while the client has a connection to it in its pool. */
    STALE_CONNECTION {
        @Override
        void inject(Server server, Runnable use) {
            // A client need not put each connection into its pool.
            await("the client keeps a connection")
                    .pollInSameThread()
                    .pollDelay(Duration.ZERO)
                    .until(() -> {
                        use.run();
                        return server.hasConnections();
                    });
            server.close();
        }
    },

    /** Resets a new connection after the first line of the request. */
    DIES_BEFORE_READING {
        @Override
        void inject(Server server, Runnable use) {
            server.behave(exchange -> server.close());
        }
    },

    /** On a connection from the pool, where several clients silently try a second time. */
    DIES_BEFORE_ANSWERING {
        @Override
        void inject(Server server, Runnable use) {
            use.run();
            server.behave(exchange -> {
                exchange.read();
                server.close();
            });
        }
    },

    /** Has done the work while it shuts down, and refuses the client that comes for the result. */
    REDIRECTS_AND_CLOSES {
        @Override
        void inject(Server server, Runnable use) {
            server.behave(exchange -> {
                server.stopListening();
                exchange.redirect(303, server.port());
            });
        }
    };

    /**
     * Makes the server fail, at once or at its next request.
     *
     * @param use makes calls until the server has answered one
     */
    abstract void inject(Server server, Runnable use);
}
