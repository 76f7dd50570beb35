package bench.search.pool;

import module java.base;
import bench.run.Simulator;

/**
 * Adds carriers to the JVM for as long as a pool needs them. A <i>carrier</i> is a platform thread on which virtual
 * threads run.
 *
 * <p>The virtual threads of one simulation take turns, so a simulation keeps exactly one carrier busy. With too few
 * carriers, simulations wait for each other. With too many, idle carriers take threads from busy ones. So the number
 * of carriers follows the number of simulations.
 *
 * <p>This class is thread-safe, because each of a pool's threads calls {@link #acquire} before each task.
 */
final class CarrierReservation {

    private final int count;
    private boolean isHeld;

    CarrierReservation(int count) {
        this.count = count;
    }

    /** Adds the carriers, unless they have been added already. */
    synchronized void acquire() {
        if (!isHeld && count > 0) {
            isHeld = true;
            changeCarrierCountBy(count);
        }
    }

    /** Removes the carriers, if they have been added. */
    synchronized void release() {
        if (isHeld) {
            changeCarrierCountBy(-count);
            isHeld = false;
        }
    }

    private static void changeCarrierCountBy(int difference) {
        Simulator.reserveCarriers(difference); // adds its argument to the JVM's count, and accepts a negative one
    }
}
