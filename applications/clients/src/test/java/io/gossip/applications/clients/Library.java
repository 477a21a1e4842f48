package io.gossip.applications.clients;

import feign.hc5.ApacheHttp5Client;
import org.eclipse.jetty.client.HttpClient;
import org.eclipse.jetty.io.ByteBufferPool;
import org.springframework.boot.http.client.ClientHttpRequestFactoryBuilder;
import org.springframework.boot.http.client.reactive.ClientHttpConnectorBuilder;
import org.springframework.http.client.ClientHttpRequestFactory;
import org.springframework.http.client.reactive.ClientHttpConnector;

/** The HTTP library below a client, set up as Spring Boot does by default: among other things, it follows redirects. */
enum Library {
    APACHE,
    JDK,
    JETTY,
    OK_HTTP,
    REACTOR,
    URL_CONNECTION;

    ClientHttpRequestFactory requestFactory() {
        return switch (this) {
            case APACHE -> ClientHttpRequestFactoryBuilder.httpComponents().build();
            case JDK -> ClientHttpRequestFactoryBuilder.jdk().build();
            case JETTY ->
                ClientHttpRequestFactoryBuilder.jetty()
                        .withHttpClientCustomizer(Library::shareNoBuffers)
                        .build();
            case REACTOR -> ClientHttpRequestFactoryBuilder.reactor().build();
            case URL_CONNECTION -> ClientHttpRequestFactoryBuilder.simple().build();
            case OK_HTTP -> throw new IllegalStateException("No request factory uses " + this);
        };
    }

    ClientHttpConnector connector() {
        return switch (this) {
            case APACHE -> ClientHttpConnectorBuilder.httpComponents().build();
            case JDK -> ClientHttpConnectorBuilder.jdk().build();
            case JETTY ->
                ClientHttpConnectorBuilder.jetty()
                        .withHttpClientCustomizer(Library::shareNoBuffers)
                        .build();
            case REACTOR -> ClientHttpConnectorBuilder.reactor().build();
            case OK_HTTP, URL_CONNECTION -> throw new IllegalStateException("No connector uses " + this);
        };
    }

    /** With the pooled buffers of Jetty 12.1, an answer that breaks off can spoil a later call to another server, even without the starter. */
    private static void shareNoBuffers(HttpClient jetty) {
        jetty.setByteBufferPool(ByteBufferPool.NON_POOLING);
    }

    @SuppressWarnings("deprecation") // The older line of Spring Cloud has no successor of Client.Default.
    feign.Client feignClient() {
        return switch (this) {
            case APACHE -> new ApacheHttp5Client();
            case JDK -> new JdkFeignClient();
            case OK_HTTP -> new feign.okhttp.OkHttpClient();
            case URL_CONNECTION -> new feign.Client.Default(null, null);
            case JETTY, REACTOR -> throw new IllegalStateException("No client of Feign uses " + this);
        };
    }
}
