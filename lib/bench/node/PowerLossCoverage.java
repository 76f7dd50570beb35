package bench.node;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Printable;
import bench.finding.Code;
import bench.finding.Finding;

/** Records what the power failures of one run did to the nodes' disks, so that a pass can say what they left out. */
public final class PowerLossCoverage {

    private final SortedSet<String> sparedFiles = new TreeSet<>();
    private boolean hasGuessed;
    private boolean hasSyncOfEachWrite;
    private boolean hasSyncOfProcess;
    private boolean hasTornFile;
    private boolean hasTornSyncedFile;

    /** Files have counted as synced that may not have been. */
    void noteGuess() {
        hasGuessed = true;
    }

    /** A file was opened with {@code O_SYNC} or {@code O_DSYNC}. */
    void noteSyncOfEachWrite() {
        hasSyncOfEachWrite = true;
    }

    /** A node that runs as a process has synced a file. */
    void noteSyncOfProcess() {
        hasSyncOfProcess = true;
    }

    /** A file had unsynced bytes at a power failure, and has kept all of them. */
    void noteSparedFile(String name) {
        sparedFiles.add(name);
    }

    /**
     * A file has kept some of its unsynced bytes, and lost the others.
     *
     * @param wasEverSynced whether the node has synced this file since its start
     */
    void noteTornFile(boolean wasEverSynced) {
        hasTornFile = true;
        hasTornSyncedFile |= wasEverSynced;
    }

    /** The notes on what the run has not tested. */
    public List<Finding> findings() {
        List<Finding> found = new ArrayList<>();
        if (!sparedFiles.isEmpty()) {
            List<String> names = sparedFiles.stream().map(Printable::brief).toList();
            found.add(Finding.of(Code.NOTHING_LOST).with("files", Nouns.list(names)));
        }
        if (hasGuessed) {
            found.add(Finding.of(Code.SYNCS_GUESSED));
        }
        whyNoTornWrites().ifPresent(why -> found.add(Finding.of(Code.TORN_WRITES).with("why", why)));
        return found;
    }

    /**
     * Returns why the run has not tested torn writes, or empty if it has. A node syncs the files that matter. If those
     * could not be torn, it proves nothing that another file was, such as a debug log.
     */
    private Optional<String> whyNoTornWrites() {
        if (hasSyncOfEachWrite) {
            return Optional.of("a file that is opened with SYNC or DSYNC is never torn");
        }
        if (hasSyncOfProcess && !hasTornSyncedFile) {
            return Optional.of("no process was killed between a write and its sync");
        }
        if (!hasTornFile) {
            return Optional.of("no kill left only a part of a file's unsynced data");
        }
        return Optional.empty();
    }
}
