package io.gossip.sample.storefront;

import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.service.annotation.GetExchange;

/** HTTP client for the inventory. */
interface InventoryClient {

    /** Calls with the same key go to the same inventory, as {@code application-storefront.yml} asks. The others take turns. */
    @GetExchange("/stock/{sku}")
    Stock stock(@PathVariable String sku, @RequestHeader(name = "X-Product", required = false) @Nullable String key);

    /**
     * The part of the response that the storefront uses.
     *
     * @param quantity number of pieces left
     * @param instance id of the instance that answered
     */
    record Stock(int quantity, String instance) {}
}
