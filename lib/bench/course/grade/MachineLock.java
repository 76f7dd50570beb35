package bench.course.grade;

import module java.base;

/**
 * Lets tests share the machine, until one of them needs the machine for itself. It works like a fair read-write lock
 * whose read lock can be exchanged for the write lock.
 */
final class MachineLock {

    private static final int ALL_PERMITS = Integer.MAX_VALUE;

    /** A share holds one permit, or all of them once it is exclusive. */
    private final Semaphore permits = new Semaphore(ALL_PERMITS, true);

    /** Returns a share of the machine. Waits while another share is exclusive, or is waiting to become so. */
    Share acquireShare() throws InterruptedException {
        permits.acquire();
        return new Share();
    }

    /** The right to use the machine. Its holder must release it exactly once. */
    final class Share {

        private final AtomicInteger heldPermits = new AtomicInteger(1);

        /**
         * Waits until nobody else uses the machine. The share first gives up its own permit: if two tests each kept
         * theirs and waited for all the others, they would deadlock.
         */
        void becomeExclusive() {
            int heldBefore = heldPermits.getAndSet(ALL_PERMITS);
            permits.release(heldBefore);
            permits.acquireUninterruptibly(ALL_PERMITS);
        }

        void release() {
            permits.release(heldPermits.get());
        }
    }
}
