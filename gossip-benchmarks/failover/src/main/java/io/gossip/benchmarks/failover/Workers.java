package io.gossip.benchmarks.failover;

import java.util.Random;
import java.util.concurrent.Semaphore;

/** The limited capacity of an instance: calls queue for one of a few workers, which sleep instead of computing. */
final class Workers {

    static final int COUNT = 4;
    static final int MEAN_MILLIS = 100;

    /** Of the logarithm of a call's work. */
    private static final double DEVIATION = 0.5;

    /** How fast the three instances of a service work, where 1 is usual. */
    enum Machines {
        EQUAL(1, 0, 1),
        /** The speeds are 0.8, 1 and 1.2. */
        UNEQUAL(1, 0, 1),
        PAUSING(0, 400, 10_000),
        WITH_NOISY_NEIGHBOURS(0.5, 5_000, 24_000);

        static final int INSTANCES = 3;

        private final double lowSpeed;
        private final int lowMillis;
        private final int periodMillis;

        Machines(double lowSpeed, int lowMillis, int periodMillis) {
            this.lowSpeed = lowSpeed;
            this.lowMillis = lowMillis;
            this.periodMillis = periodMillis;
        }

        /** The instances are slow one after another. The time is that of the machine, so all services agree on it. */
        double speed(int instance, long millis) {
            if (this == UNEQUAL) {
                return 0.8 + 0.2 * instance;
            }
            return (millis + instance * periodMillis / INSTANCES) % periodMillis < lowMillis ? lowSpeed : 1;
        }

        /** The calls that all instances together can answer in a second. */
        double capacity() {
            return INSTANCES * COUNT * 1_000.0 / MEAN_MILLIS * (1 - (1 - lowSpeed) * lowMillis / periodMillis);
        }
    }

    private final Machines machines;
    private final int instance;
    private final Random random;
    private final Semaphore free = new Semaphore(COUNT, true);

    Workers(Machines machines, int instance) {
        this.machines = machines;
        this.instance = instance;
        this.random = new Random(instance);
    }

    void serve() throws InterruptedException {
        double work = MEAN_MILLIS * Math.exp(DEVIATION * random.nextGaussian() - DEVIATION * DEVIATION / 2);
        free.acquire();
        try {
            long end = System.currentTimeMillis();
            while (work >= 1) {
                work -= machines.speed(instance, end++);
            }
            Lab.sleepUntil(end);
        } finally {
            free.release();
        }
    }
}
