package io.gossip.agent.internal;

import jakarta.servlet.Servlet;
import org.springframework.boot.web.server.WebServer;
import org.springframework.boot.web.server.servlet.ServletWebServerFactory;

/** Starts the web servers that the agent runs beside Spring Boot's own. */
public final class WebServers {

    private WebServers() {}

    /** Returns a running server that gives all requests to the servlet. */
    public static WebServer start(ServletWebServerFactory factory, String name, Servlet servlet) {
        WebServer web = factory.getWebServer(
                context -> context.addServlet(name, servlet).addMapping("/"));
        PlainErrorReport.install(web);
        try {
            web.start();
            return web;
        } catch (RuntimeException e) {
            web.destroy(); // Tomcat already has threads, which would keep the JVM from exiting
            throw e;
        }
    }
}
