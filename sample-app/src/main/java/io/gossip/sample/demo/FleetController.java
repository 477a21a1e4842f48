package io.gossip.sample.demo;

import io.gossip.sample.inventory.Condition;
import io.gossip.sample.storefront.OwnProcesses.OwnProcess;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.web.ErrorResponseException;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Starts, stops, kills and sickens inventories. Available only in the demo, and only to requests from this machine. */
@RestController
@RequestMapping("/api/demo/inventories")
final class FleetController {

    private final Fleet fleet;

    FleetController(Fleet fleet) {
        this.fleet = fleet;
    }

    @PostMapping
    @ResponseStatus(HttpStatus.CREATED)
    OwnProcess start() {
        return fleet.startOne()
                .orElseThrow(() ->
                        problem(HttpStatus.CONFLICT, Fleet.MAX_INSTANCES + " inventories are enough for one machine"));
    }

    /** Stops an inventory gracefully, or kills it with {@code ?kill=true}. */
    @DeleteMapping("/{name}")
    @ResponseStatus(HttpStatus.ACCEPTED)
    void end(@PathVariable String name, @RequestParam(defaultValue = "false") boolean kill) {
        requireKnown(name, kill ? fleet.kill(name) : fleet.stop(name));
    }

    /** Makes an inventory sick or well. */
    @PutMapping("/{name}")
    @ResponseStatus(HttpStatus.ACCEPTED)
    void change(@PathVariable String name, @RequestParam Condition condition) {
        requireKnown(name, fleet.change(name, condition));
    }

    private static void requireKnown(String name, boolean known) {
        if (!known) {
            throw problem(HttpStatus.NOT_FOUND, "'" + name + "' was not started here, or has ended");
        }
    }

    private static ErrorResponseException problem(HttpStatus status, String detail) {
        return new ErrorResponseException(status, ProblemDetail.forStatusAndDetail(status, detail), null);
    }
}
