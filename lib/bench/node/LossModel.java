package bench.node;

import bench.net.nemesis.Fates.Dice;

/**
 * Decides how many of a file's unsynced bytes survive a power failure.
 *
 * <p>The surviving fraction depends only on the seed and the file's name. It depends neither on the time nor on the
 * number of the kill, so that a shrunk run loses what the original run has lost.
 *
 * @param mayKeepAllUnsynced whether a file may keep all its unsynced bytes. If false, such a file loses them all
 */
record LossModel(long seed, boolean mayKeepAllUnsynced) {

    /**
     * The upper bound when drawing the fraction of unsynced bytes that a file keeps. It exceeds 1 so that some files
     * keep everything, which lets one file be ahead of another after a power failure.
     */
    private static final double MAX_KEPT_FRACTION = 1.25;

    /**
     * Returns the length of a file after a power failure. A file of 100 bytes, of which 60 were synced, keeps between
     * 60 and 100.
     */
    long survivingLength(String file, long syncedLength, long length) {
        long keptUnsynced = (long) (keptFraction(file) * (length - syncedLength));
        return Math.min(length, syncedLength + keptUnsynced);
    }

    /** Returns the fraction of its unsynced bytes that a file keeps; 1 or more means all. */
    private double keptFraction(String file) {
        Dice dice = Dice.of(seed, "disk " + file);
        boolean losesAll = dice.nextBoolean();
        if (losesAll) {
            return 0;
        }
        double fraction = dice.nextDouble(MAX_KEPT_FRACTION);
        boolean keepsAll = fraction >= 1;
        return keepsAll && !mayKeepAllUnsynced ? 0 : fraction;
    }
}
