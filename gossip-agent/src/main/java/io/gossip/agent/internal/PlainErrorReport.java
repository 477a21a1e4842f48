package io.gossip.agent.internal;

import java.io.IOException;
import java.io.Writer;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ErrorReportValve;
import org.springframework.boot.tomcat.TomcatWebServer;
import org.springframework.boot.web.server.WebServer;
import org.springframework.http.HttpStatus;

/**
 * Answers a request that Tomcat refuses, or that a servlet fails on, with one line of text. Tomcat's own page tells
 * anyone its version, and shows a stack trace.
 */
public final class PlainErrorReport extends ErrorReportValve {

    private PlainErrorReport() {}

    /** Replaces the error page of a server: the valve that is added last reports first. */
    public static void install(WebServer server) {
        ((TomcatWebServer) server).getTomcat().getHost().getPipeline().addValve(new PlainErrorReport());
    }

    @Override
    protected void report(Request request, Response response, Throwable failure) {
        if (response.getStatus() < 400 || response.getContentWritten() > 0 || !response.setErrorReported()) {
            return;
        }
        HttpStatus status = HttpStatus.resolve(response.getStatus());
        try {
            response.setContentType("text/plain;charset=UTF-8");
            Writer body = response.getReporter();
            if (body != null) {
                body.write((status == null ? "Error" : status.getReasonPhrase()) + "\n");
                response.finishResponse();
            }
        } catch (IOException | IllegalStateException gone) {
            // the client no longer listens
        }
    }
}
