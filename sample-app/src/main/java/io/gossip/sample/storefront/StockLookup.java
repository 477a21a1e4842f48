package io.gossip.sample.storefront;

import io.gossip.sample.storefront.InventoryClient.Stock;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClientException;

/**
 * Requests the stock from an inventory. If none answers, the storefront still shows its products.
 *
 * <p>Failed calls are repeated on the next instance, as configured in {@code application-storefront.yml}.
 */
@Component
final class StockLookup {

    private static final Logger log = LoggerFactory.getLogger(StockLookup.class);

    private final InventoryClient inventory;
    private volatile boolean answered;

    StockLookup(InventoryClient inventory) {
        this.inventory = inventory;
    }

    Optional<Stock> stockOf(String sku, boolean byProduct) {
        try {
            // The starter takes it for a mistake if none of the first calls has a key, so the very first one has.
            Stock stock = inventory.stock(sku, (byProduct || !answered) ? sku : null);
            answered = true;
            return Optional.of(stock);
        } catch (RestClientException | IllegalStateException | IllegalArgumentException failure) {
            // The load balancer throws the latter two if there is no instance.
            log.debug("No stock for {}", sku, failure);
            return Optional.empty();
        }
    }
}
