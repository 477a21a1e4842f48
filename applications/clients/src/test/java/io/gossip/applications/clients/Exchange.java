package io.gossip.applications.clients;

import java.io.IOException;
import java.util.function.Consumer;

/** A request whose first line has arrived, and what a server can do with it. */
record Exchange(Server server, Connection connection, String line, Consumer<Request> recorder) {

    Request read() throws IOException {
        Request request = connection.readRequest(line);
        recorder.accept(request);
        return request;
    }

    void answer() throws IOException {
        read();
        connection.respond(200, server.name());
    }

    void fail() throws IOException {
        read();
        connection.respond(500, server.name());
    }

    /** Sends the headers of a successful answer, and a part of its body. */
    void beginAnswer() throws IOException {
        read();
        connection.write(
                "HTTP/1.1 200 OK\r\nContent-Type: text/plain\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nsi\r\n");
    }

    void finishAnswer() throws IOException {
        connection.write("2\r\nck\r\n0\r\n\r\n");
    }

    /** Leaves the client no connection for its pool. */
    void answerAndDisconnect() throws IOException {
        read();
        connection.respond(200, server.name(), "Connection: close");
    }

    void redirect(int status, int port) throws IOException {
        read();
        connection.respond(status, "", "Location: http://127.0.0.1:" + port + "/receipt", "Connection: close");
    }
}
