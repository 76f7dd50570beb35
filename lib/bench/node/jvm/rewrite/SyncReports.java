package bench.node.jvm.rewrite;

import module java.base;
import bench.history.KillPoint;

/**
 * The hooks through which rewritten code reports which files it opens and syncs, so that synced data survives a
 * simulated power failure. {@code FileCalls} and {@code UnreportedSyncGuard} insert calls of the public hooks, and
 * {@link SyncSubstitutes} calls the others.
 *
 * <p>Each hook forwards to the {@link SyncTracker} of the current thread's node. Without {@code --power-loss} a node
 * has no tracker, and the hooks do nothing.
 */
public final class SyncReports {

    /** Classes that have a method {@code force} or {@code sync}. */
    private static final List<Class<?>> SYNCABLE_TYPES =
            List.of(FileChannel.class, FileDescriptor.class, MappedByteBuffer.class);

    private SyncReports() {}

    /** Called before a call after which the node can sync without a report, such as the linking of native code. */
    public static void beforeBypassingCall() {
        Machine.current().syncs().ifPresent(SyncTracker::expectUnreportedSyncs);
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
        Optional<SyncTracker> tracker = Machine.current().syncs();
        if (tracker.isPresent()) {
            tracker.get().beginOpenWithSync(file);
        }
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
}
