package bench.node.jvm.rewrite;

import module java.base;
import bench.node.LossyDisk;

/**
 * Works out which file an in-process node syncs, and tells the node's {@link LossyDisk}.
 *
 * <p>Java syncs a file through a <i>handle</i>, such as a channel or a file descriptor, which does not know the file's
 * path. So this class remembers which file each handle was opened for. In case of doubt it assumes that all files were
 * synced, so that a correct node does not lose data.
 */
public final class SyncTracker {

    private final LossyDisk disk;

    /**
     * Maps each handle to the hard link by which the disk {@linkplain LossyDisk#trackFile tracks} its file. The value
     * is empty for a folder, and for a file that cannot get onto the disk.
     */
    private final Map<Object, Optional<Path>> linksByHandle = new WeakHashMap<>();

    /**
     * The file that is being opened with SYNC or DSYNC, between {@link #beginOpenWithSync} and {@link #finishOpen}.
     *
     * <p>Opening takes two hooks, with the node's own call between them. In {@code FileChannel.open(log, CREATE, WRITE,
     * DSYNC)}, the first hook removes DSYNC, but the file may not exist yet. The second hook finds the file, but no
     * longer sees the option.
     */
    private Optional<Object> fileOpeningWithSync = Optional.empty();

    public SyncTracker(LossyDisk disk) {
        this.disk = disk;
    }

    /** Records that the node's next call opens this file with SYNC or DSYNC. */
    void beginOpenWithSync(Object file) {
        fileOpeningWithSync = Optional.ofNullable(file);
    }

    /**
     * Begins to track a file that the node has just opened, if the node can sync it.
     *
     * @param result what the call has returned: a stream or a channel, if it has left the file open
     * @param file   the call's argument that stands for the file
     */
    void finishOpen(Object result, Object file) throws IOException {
        boolean syncsEachWrite = fileOpeningWithSync.equals(Optional.ofNullable(file));
        fileOpeningWithSync = Optional.empty();

        List<Object> handles = handlesOf(result);
        Optional<File> opened = KillHooks.asFile(file);
        if (opened.isEmpty()) {
            return; // The call has wrapped another stream, or opened a file in another file system.
        }
        if (handles.isEmpty() && !syncsEachWrite) {
            return; // As after Files.writeString(path, text), the node has nothing to sync the file with.
        }

        Optional<Path> link = disk.trackFile(opened.get().toPath());
        for (Object handle : handles) {
            linksByHandle.put(handle, link);
        }
        if (syncsEachWrite && link.isPresent()) {
            disk.syncEachWrite(link.get());
        }
        releaseDeletedFiles();
    }

    /** Returns the objects through which the node can sync the file behind a stream or a channel. */
    private static List<Object> handlesOf(Object result) throws IOException {
        return switch (result) {
            case FileOutputStream stream -> List.of(stream.getFD(), stream.getChannel());
            case RandomAccessFile file -> List.of(file.getFD(), file.getChannel());
            case FileChannel channel -> List.of(channel);
            case null, default -> List.of();
        };
    }

    /** Syncs the file behind a channel, a descriptor or a memory mapping, or all files if the handle is unknown. */
    void sync(Object handle) {
        // A buffer is never in the map. It is not even looked up, because its hash code reads all its bytes.
        boolean isKnownHandle = !(handle instanceof Buffer) && linksByHandle.containsKey(handle);
        if (isKnownHandle) {
            linksByHandle.get(handle).ifPresent(disk::sync);
        } else {
            syncAllFiles();
        }
    }

    /** Syncs all files, because the node may have synced any of them just now. */
    void syncAllFiles() {
        disk.assumeAllFilesSynced();
        releaseDeletedFiles();
    }

    /** Records that the node can sync without a report from now on, so its next kill must not lose anything. */
    void expectUnreportedSyncs() {
        disk.expectUnreportedSyncs();
    }

    private void releaseDeletedFiles() {
        Optional<ProcessHandle> noProcess = Optional.empty();
        disk.releaseDeletedFiles(noProcess);
    }
}
