package bench.node;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Printable;
import bench.finding.Code;
import bench.finding.Finding;

/**
 * Records what the simulated power failures of one run did to the nodes' disks, so that a passing run can tell the user
 * what it has not tested.
 *
 * <p>For example, a run says nothing about recovery from torn writes unless some file was <i>torn</i>: it kept only a
 * part of its unsynced bytes.
 */
public final class PowerLossCoverage {

    private final SortedSet<String> sparedFiles = new TreeSet<>();
    private boolean hasAssumedSync;
    private boolean hasSyncOfEachWrite;
    private boolean hasSyncOfProcess;
    private boolean hasTornFile;
    private boolean hasTornSyncedFile;

    /** Records that files were assumed to be synced, although the node may not have synced them. */
    void noteAssumedSync() {
        hasAssumedSync = true;
    }

    /** Records that a file was opened with {@code O_SYNC} or {@code O_DSYNC}. */
    void noteSyncOfEachWrite() {
        hasSyncOfEachWrite = true;
    }

    /** Records that a node which runs as a separate process has synced a file. */
    void noteSyncOfProcess() {
        hasSyncOfProcess = true;
    }

    /** Records that a file had unsynced bytes at a power failure, and has kept all of them. */
    void noteSparedFile(String name) {
        sparedFiles.add(name);
    }

    /**
     * Records that a file has kept some of its unsynced bytes, and lost the others.
     *
     * @param wasEverSynced whether the node has synced this file since its start
     */
    void noteTornFile(boolean wasEverSynced) {
        hasTornFile = true;
        hasTornSyncedFile |= wasEverSynced;
    }

    /** Returns a finding for each thing that the run has not tested. */
    public List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        if (!sparedFiles.isEmpty()) {
            List<String> names = sparedFiles.stream().map(Printable::brief).toList();
            findings.add(Finding.of(Code.NOTHING_LOST).with("files", Nouns.list(names)));
        }
        if (hasAssumedSync) {
            findings.add(Finding.of(Code.SYNCS_GUESSED));
        }
        Optional<String> why = whyNoTornWrites();
        if (why.isPresent()) {
            findings.add(Finding.of(Code.TORN_WRITES).with("why", why.get()));
        }
        return findings;
    }

    /**
     * Returns why the run has not tested torn writes, or empty if it has. The files that matter are those that the
     * node syncs. If they could not be torn, then tearing another file, such as a debug log, proves nothing.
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
