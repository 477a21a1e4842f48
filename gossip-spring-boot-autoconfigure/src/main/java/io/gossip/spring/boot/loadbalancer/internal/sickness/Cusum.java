package io.gossip.spring.boot.loadbalancer.internal.sickness;

/**
 * Tests whether an instance has more bad calls of one kind than its peers.
 *
 * <p>This is Page's CUSUM test. Each call adds the logarithm of a likelihood ratio: how much better its result fits an
 * instance with half as many good calls as the peers than one that is like them. So a bad call weighs less the more of
 * them the peers have, and no fixed threshold punishes a service whose calls often fail.
 */
final class Cusum {

    /** Even perfect peers count as having this share of bad calls, so that a few bad calls prove nothing. */
    static final double NEGLIGIBLE = 0.02;

    /** So many bad calls in a row are a proof if the peers have none. */
    static final int CALLS_OF_PROOF = 5;

    /** Less than their weight, and more than that of one call fewer. */
    private static final double PROOF = 14;

    /** So much more confirms a proof, and so much less ends it: one such bad call, or five good ones. */
    private static final double STEP = 3;

    private static final double GOOD = Math.log(0.5);

    final RecentResults results = new RecentResults();
    private double sum;
    private volatile boolean proven;

    void addGood() {
        results.add(false);
        add(GOOD);
    }

    /**
     * Returns whether the call completes or confirms a proof. What is bad everywhere speaks for the instance.
     *
     * @param rateOfPeers NaN if there is none, which neither builds a proof nor ends one
     */
    boolean addBad(double rateOfPeers) {
        results.add(true);
        if (rateOfPeers < 1) {
            double rate = Math.max(rateOfPeers, NEGLIGIBLE);
            return add(Math.log((1 + rate) / 2 / rate));
        }
        return add((proven && Double.isNaN(rateOfPeers)) ? STEP : GOOD);
    }

    /** Completes the proof from another source. */
    void prove() {
        add(PROOF);
    }

    void forget() {
        add(-sum);
    }

    boolean isProven() {
        return proven;
    }

    boolean isSuspicious() {
        return sum > STEP / 2;
    }

    /** Whether a few more bad calls would probably complete the proof. */
    boolean isGrowing() {
        return !proven && sum > 0 && results.badAmongLast(2) == 2;
    }

    /** What is left when a proof ends makes a relapse quick to prove. */
    private boolean add(double weight) {
        sum = Math.max(0, sum + weight);
        boolean complete = sum >= (proven ? PROOF + STEP : PROOF);
        if (complete) {
            sum = PROOF;
            proven = true;
        } else if (proven && sum < PROOF - STEP) {
            proven = false;
        }
        return complete;
    }
}
