package io.gossip.sample;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.env.Environment;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;

/**
 * Calls this application once before it is ready, and so before it offers its service. The first call loads many
 * classes in the client and in the server, which on a busy machine takes longer than the storefront's timeout.
 */
final class WarmUp implements ApplicationListener<ApplicationStartedEvent> {

    private static final Logger log = LoggerFactory.getLogger(WarmUp.class);

    @Override
    public void onApplicationEvent(ApplicationStartedEvent started) {
        Environment environment = started.getApplicationContext().getEnvironment();
        JdkClientHttpRequestFactory requests = new JdkClientHttpRequestFactory();
        requests.setReadTimeout(Duration.ofSeconds(30));
        try {
            RestClient.builder()
                    .requestFactory(requests)
                    .build()
                    .get()
                    .uri(environment.resolvePlaceholders("http://127.0.0.1:${local.server.port}${sample.warm-up-path}"))
                    .retrieve()
                    .body(Answer.class);
        } catch (RestClientException failure) {
            // The server may listen on another address, or use TLS.
            log.debug("The application cannot call itself, so its first call will be slow", failure);
        }
    }

    /** Makes Jackson load what it needs to read a record. */
    record Answer(@Nullable String instance) {}
}
