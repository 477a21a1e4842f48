package io.gossip.sample.inventory;

/** How an inventory treats its calls. The demo changes it, to show how callers avoid a sick instance. */
public enum Condition {
    /** Answers at once. */
    WELL,
    /** Answers with status 500. */
    FAILING,
    /** Answers only after the storefront has given up. */
    HANGING,
    /** Answers after 300 ms. */
    SLOW
}
