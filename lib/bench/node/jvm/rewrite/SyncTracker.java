package bench.node.jvm.rewrite;

import module java.base;
import bench.history.KillPoint;
import bench.node.LossyDisk;

/**
 * Works out which files an in-process node syncs, and tells the node's {@link LossyDisk}, so that synced data survives
 * a simulated power failure.
 *
 * <p>Java syncs a file through a <i>handle</i>, such as a channel or a file descriptor, which does not know the file's
 * path. So this class remembers which file each handle was opened for. In case of doubt it assumes that all files were
 * synced, so that a correct node does not lose data.
 *
 * <p>The static methods are hooks, which act on the tracker of the current thread's node. {@code FileCalls} and
 * {@code UnreportedSyncGuard} insert calls of the public ones, and {@link SyncSubstitutes} calls the others. Without
 * {@code --power-loss} a node has no tracker, and the hooks do nothing.
 */
public final class SyncTracker {

    /** Classes that have a method {@code force} or {@code sync}. */
    private static final List<Class<?>> SYNCABLE_TYPES =
            List.of(FileChannel.class, FileDescriptor.class, MappedByteBuffer.class);

    private final LossyDisk disk;

    /**
     * Maps each handle to the hard link by which the disk {@linkplain LossyDisk#trackFile tracks} its file. The value
     * is empty for a folder, and for a file that cannot get onto the disk.
     */
    private final Map<Object, Optional<Path>> linksByHandle = new WeakHashMap<>();

    /**
     * The file that is being opened with SYNC or DSYNC, between {@link #beforeOpenWithSync} and {@link #afterOpen}.
     *
     * <p>Opening takes two hooks, with the node's own call between them. In {@code FileChannel.open(log, CREATE, WRITE,
     * DSYNC)}, the first hook removes DSYNC, but the file may not exist yet. The second hook finds the file, but no
     * longer sees the option.
     */
    private Optional<Object> fileOpeningWithSync = Optional.empty();

    public SyncTracker(LossyDisk disk) {
        this.disk = disk;
    }

    // ---- Hooks ----

    /** Called before a call after which the node can sync without a report, such as the linking of native code. */
    public static void beforeBypassingCall() {
        Machine.current().syncs().ifPresent(tracker -> tracker.disk.expectUnreportedSyncs());
    }

    /**
     * Called before a reflective call. If that may be a sync, all files count as synced.
     *
     * @param callee a {@code Method} or a {@code MethodHandle}
     */
    public static void beforeReflectiveCall(Object callee) {
        Optional<SyncTracker> tracker = Machine.current().syncs();
        if (tracker.isPresent() && maySync(callee)) {
            tracker.get().syncAllFiles();
        }
    }

    /** Judges a method by its name. A method handle has no name, and is judged by the types of its parameters. */
    private static boolean maySync(Object callee) {
        return switch (callee) {
            case Method method -> method.getName().equals("sync") || method.getName().equals("force");
            case MethodHandle handle -> handle.type().parameterList().stream().anyMatch(SYNCABLE_TYPES::contains);
            case null, default -> false;
        };
    }

    /** Called before a call that opens a file with SYNC or DSYNC. */
    static void beforeOpenWithSync(Object file) {
        Machine.current().syncs().ifPresent(tracker -> tracker.fileOpeningWithSync = Optional.ofNullable(file));
    }

    /**
     * Called after a call that may have opened a file.
     *
     * @param result what the call has returned: a stream or a channel, if it has left the file open
     * @param file   the call's argument that stands for the file
     */
    public static void afterOpen(Object result, Object file) throws IOException {
        Optional<SyncTracker> tracker = Machine.current().syncs();
        if (tracker.isPresent()) {
            tracker.get().finishOpen(result, file);
        }
    }

    /**
     * Reports a sync. The node may be killed just before it, since that is when a power failure does most harm.
     *
     * @param handle a channel, a file descriptor or a memory mapping
     * @param call   the name of the call for the kill point, such as {@code FileChannel.force}
     */
    static void sync(Object handle, String call) {
        Machine machine = Machine.current();
        Optional<SyncTracker> tracker = machine.syncs();
        if (tracker.isEmpty()) {
            return;
        }
        if (machine.hasKillPoints()) {
            KillHooks.haltIfKilledAt(KillPoint.BEFORE + call, machine);
        }
        tracker.get().sync(handle);
    }

    // ---- Tracking ----

    /** Begins to track a file that the node has just opened, if the node can sync it. */
    private void finishOpen(Object result, Object file) throws IOException {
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
        disk.releaseDeletedFiles(Optional.empty());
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
    private void sync(Object handle) {
        // A buffer is never in the map. It is not even looked up, because its hash code reads all its bytes.
        boolean isKnownHandle = !(handle instanceof Buffer) && linksByHandle.containsKey(handle);
        if (isKnownHandle) {
            linksByHandle.get(handle).ifPresent(disk::sync);
        } else {
            syncAllFiles();
        }
    }

    /** Syncs all files, because the node may have synced any of them just now. */
    private void syncAllFiles() {
        disk.assumeAllFilesSynced();
        disk.releaseDeletedFiles(Optional.empty());
    }
}
