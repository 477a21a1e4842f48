package io.gossip.applications.clients;

import org.springframework.http.HttpStatusCode;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;
import reactor.core.publisher.Mono;

/** What a gateway answers itself, instead of passing the call on. */
@RestController
class OwnAnswers {

    @GetMapping("/own/status/{status}")
    ResponseEntity<String> status(@PathVariable int status) {
        return ResponseEntity.status(status).build();
    }

    @GetMapping("/own/rejects/{status}")
    String reject(@PathVariable int status) {
        throw new ResponseStatusException(HttpStatusCode.valueOf(status));
    }

    @GetMapping("/own/throws")
    String fail() {
        throw new IllegalStateException("on purpose");
    }

    @GetMapping("/own/throws-later")
    Mono<String> failLater() {
        return Mono.fromCallable(this::fail);
    }
}
