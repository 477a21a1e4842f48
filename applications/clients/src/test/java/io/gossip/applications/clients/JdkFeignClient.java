package io.gossip.applications.clients;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;

/** Feign on the JDK's {@code HttpClient}. It also stands for any client that the starter has never heard of. */
final class JdkFeignClient implements feign.Client {

    private final HttpClient client =
            HttpClient.newBuilder().followRedirects(HttpClient.Redirect.NORMAL).build();

    @Override
    public feign.Response execute(feign.Request request, feign.Request.Options options) throws IOException {
        HttpRequest.Builder converted = HttpRequest.newBuilder(URI.create(request.url()))
                .method(
                        request.httpMethod().name(),
                        request.body() == null
                                ? HttpRequest.BodyPublishers.noBody()
                                : HttpRequest.BodyPublishers.ofByteArray(request.body()));
        request.headers().forEach((name, values) -> {
            if (!name.equalsIgnoreCase("content-length")) {
                values.forEach(value -> converted.header(name, value));
            }
        });
        try {
            HttpResponse<byte[]> response = client.send(converted.build(), HttpResponse.BodyHandlers.ofByteArray());
            return feign.Response.builder()
                    .request(request)
                    .status(response.statusCode())
                    .headers(Map.copyOf(response.headers().map()))
                    .body(response.body())
                    .build();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }
}
