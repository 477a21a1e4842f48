package io.gossip.spring.boot.loadbalancer.internal;

import java.util.Arrays;

/** The results of the instances with which one instance is compared. */
final class Others {

    /** Up to this share of bad calls, an instance counts as having none. */
    private static final double NEGLIGIBLE = 0.05;

    /** From this share on, an instance is taken to be sick too, provided that half of all have no bad calls. */
    private static final double SICK_TOO = 0.4;

    private final int count;
    private final int calls;
    private final double rate;
    private final boolean allBad;

    /**
     * @param rates the share of bad calls of each instance; sorted by this constructor
     * @param calls how many results each of them has at least
     */
    Others(double[] rates, int calls) {
        Arrays.sort(rates);
        this.count = rates.length;
        this.calls = calls;
        this.allBad = count == 0 || rates[0] == 1;
        int well = count;
        while (well > 0 && rates[(count - 1) / 2] <= NEGLIGIBLE && rates[well - 1] >= SICK_TOO) {
            well--;
        }
        // The upper quartile, so that an instance is not compared with the luckiest ones.
        this.rate = well == 0 ? 0 : rates[well * 3 / 4];
    }

    int count() {
        return count;
    }

    /** The share of bad calls that a healthy instance has. */
    double rate() {
        return rate;
    }

    boolean haveBadCalls() {
        return rate > NEGLIGIBLE;
    }

    /** Whether the last few calls of each were bad, which also holds if there is none. */
    boolean areAllBad() {
        return allBad;
    }

    /** The {@linkplain Results evidence} that an instance is worse than these, over the calls that all have results for. */
    double evidenceAgainst(Results own) {
        // If some calls are bad wherever they go, those that one instance gets by chance are missing from the others.
        double ofAll = (rate * count + (double) own.badAmongLast(own.size()) / own.size()) / (count + 1);
        return count == 0 ? 0 : own.evidence(haveBadCalls() ? Math.max(rate, ofAll) : rate, calls + 1);
    }
}
