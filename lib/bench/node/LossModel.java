package bench.node;

import module java.base;
import bench.net.nemesis.Fates.Dice;

/**
 * Decides how many of a disk's unsynced bytes survive a power failure.
 *
 * <p>The fraction that is drawn for a file depends only on the seed and the file's name. It depends neither on the time
 * nor on the number of the kill, so that a shrunk run loses what the original run has lost.
 */
public record LossModel(long seed, Sparing sparing) {

    /**
     * The upper bound when drawing the fraction of unsynced bytes that a file keeps. It exceeds 1 so that some files
     * keep everything, which lets one file be ahead of another after a power failure.
     */
    private static final double MAX_KEPT_FRACTION = 1.25;

    /** When a file with a <i>spared</i> name, whose drawn fraction is 1 or more, keeps all its unsynced bytes. */
    public enum Sparing {
        /** It always keeps them, so a power failure may lose nothing. */
        ALWAYS,
        /** It keeps them if another file loses something. If all files are spared, one loses all its unsynced bytes. */
        IF_ANOTHER_FILE_LOSES,
        /** It loses all of them. */
        NEVER
    }

    /**
     * A file that has grown since its last sync.
     *
     * @param path relative to the disk
     */
    record UnsyncedFile(Path path, long syncedLength, long length) {

        String name() {
            return path.toString();
        }
    }

    /**
     * Returns the length of a file after a power failure. A file of 100 bytes, of which 60 were synced, keeps between
     * 60 and 100.
     *
     * @param mustLose the result of {@link #fileThatMustLose} for this power failure
     */
    long survivingLength(UnsyncedFile file, Optional<UnsyncedFile> mustLose) {
        if (!isSpared(file)) {
            long unsyncedBytes = file.length - file.syncedLength;
            return file.syncedLength + (long) (drawnFraction(file) * unsyncedBytes); // rounds down, so a byte is lost
        }
        boolean losesAll = sparing == Sparing.NEVER || mustLose.equals(Optional.of(file));
        return losesAll ? file.syncedLength : file.length;
    }

    /**
     * Returns the spared file that loses its unsynced bytes because the power failure would otherwise lose nothing.
     * It is the file with the lowest draw, so it stays the same when shrinking removes other spared files.
     *
     * @param files all files of the disk that have unsynced bytes
     */
    Optional<UnsyncedFile> fileThatMustLose(Collection<UnsyncedFile> files) {
        boolean areAllSpared = files.stream().allMatch(this::isSpared);
        if (sparing != Sparing.IF_ANOTHER_FILE_LOSES || !areAllSpared) {
            return Optional.empty();
        }
        return files.stream().min(Comparator.comparingDouble(this::drawnFraction));
    }

    private boolean isSpared(UnsyncedFile file) {
        return drawnFraction(file) >= 1;
    }

    /** Returns the fraction of its unsynced bytes that the draw leaves to a file; 1 or more means all. */
    private double drawnFraction(UnsyncedFile file) {
        Dice dice = Dice.of(seed, "disk " + file.name());
        boolean losesAll = dice.nextBoolean();
        return losesAll ? 0 : dice.nextDouble(MAX_KEPT_FRACTION);
    }
}
