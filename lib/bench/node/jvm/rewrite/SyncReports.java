package bench.node.jvm.rewrite;

import module java.base;
import bench.history.KillPoint;
import bench.node.LossyDisk;

/**
 * Tells a node's {@link LossyDisk} which files the node's rewritten code syncs, so that they survive a power failure.
 *
 * <p>Java syncs a file through a <i>handle</i>, such as a channel or a file descriptor, which does not know the file's
 * path. So this class remembers which file each handle was opened for. In case of doubt it assumes that a file was
 * synced, so that a correct node does not lose data.
 *
 * <p>The static methods act on the instance of the current {@link Machine}. Without {@code --power-loss} there is no
 * instance, and they do nothing.
 */
public final class SyncReports {

    /**
     * Matches the calls after which a node can sync without a report. They open a file in a way that bypasses
     * {@link SyncSubstitutes}, or give access to native functions such as {@code fsync}.
     */
    private static final Pattern UNTRACKED_CALL =
            Pattern.compile(
                    "java\\.nio\\.(channels\\.AsynchronousFileChannel#open"
                            + "|file\\.(spi\\.FileSystemProvider|SecureDirectoryStream)#new\\w*(Channel|OutputStream))"
                            + "|java\\.lang\\.foreign\\.Linker#downcallHandle");

    /** Matches {@code Method.invoke} and the {@code invoke} methods of a {@code MethodHandle}. */
    private static final Pattern REFLECTIVE_CALL =
            Pattern.compile("java\\.lang\\.(reflect\\.Method#invoke|invoke\\.MethodHandle#invoke\\w*)");

    /** Classes that have a method {@code force} or {@code sync}. */
    private static final List<Class<?>> SYNCABLE_TYPES =
            List.of(FileChannel.class, FileDescriptor.class, MappedByteBuffer.class);

    private static final ClassDesc SELF = Redirects.describe(SyncReports.class);

    private final LossyDisk disk;

    /**
     * Maps each handle to its file's <i>pin</i>: the name by which the disk {@linkplain LossyDisk#find tracks} the
     * file. The value is empty for a folder, and for a file that cannot get onto the disk.
     */
    private final Map<Object, Optional<Path>> openFiles = new WeakHashMap<>();

    /** The file that the current call opens with SYNC or DSYNC, as the program has passed it to the call. */
    private Optional<Object> fileOpeningWithSync = Optional.empty();

    public SyncReports(LossyDisk disk) {
        this.disk = disk;
    }

    // ---- while a class is rewritten ----

    /**
     * Returns the instructions to insert before a call that may lead to an unreported sync, or empty for any other
     * call. The instructions leave the operands as they are.
     */
    static Optional<Consumer<CodeBuilder>> guard(ClassDesc owner, String name, MethodTypeDesc type) {
        if (!owner.descriptorString().startsWith("Ljava/")) {
            return Optional.empty();
        }
        String member = owner.packageName() + "." + owner.displayName() + "#" + name;
        if (UNTRACKED_CALL.matcher(member).matches()) {
            return Optional.of(code -> code.invokestatic(SELF, "distrust", ConstantDescs.MTD_void));
        }
        if (REFLECTIVE_CALL.matcher(member).matches()) {
            return Optional.of(code -> emitReportOfReflection(code, type));
        }
        return Optional.empty();
    }

    /** Emits a call of {@link #reflects} with the receiver of a call, which lies below the arguments on the stack. */
    private static void emitReportOfReflection(CodeBuilder code, MethodTypeDesc type) {
        Operands arguments = Operands.take(code, type.parameterList());
        code.dup();
        code.invokestatic(SELF, "reflects", MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_Object));
        arguments.loadAll();
    }

    // ---- while the node runs ----

    /** Called by rewritten code before a call after which the node can sync without a report. */
    public static void distrust() {
        Machine.current().syncs().ifPresent(reports -> reports.disk.distrust());
    }

    /**
     * Called by rewritten code before a reflective call. If that may be a sync, all files count as synced.
     *
     * @param callee a {@code Method} or a {@code MethodHandle}
     */
    public static void reflects(Object callee) {
        Optional<SyncReports> reports = Machine.current().syncs();
        if (reports.isPresent() && maySync(callee)) {
            reports.get().syncUnknownFile();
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

    /** Records that the node is about to open a file with SYNC or DSYNC. That takes effect in {@link #opened}. */
    static void opensWithSync(Object file) {
        Optional<SyncReports> reports = Machine.current().syncs();
        if (reports.isPresent()) {
            reports.get().fileOpeningWithSync = Optional.ofNullable(file);
        }
    }

    /**
     * Called by rewritten code after a call that may have opened a file.
     *
     * @param result what the call has returned: a stream or a channel, if it has left the file open
     * @param file   the call's argument that stands for the file
     */
    public static void opened(Object result, Object file) throws IOException {
        Optional<SyncReports> reports = Machine.current().syncs();
        if (reports.isPresent()) {
            reports.get().noteOpen(result, file);
        }
    }

    private void noteOpen(Object result, Object file) throws IOException {
        boolean syncsEachWrite = fileOpeningWithSync.equals(Optional.ofNullable(file));
        fileOpeningWithSync = Optional.empty();
        List<Object> handles = handlesOf(result);
        Optional<File> opened = KillHooks.asFile(file);
        boolean canBeSynced = syncsEachWrite || !handles.isEmpty();
        if (opened.isEmpty() || !canBeSynced) {
            return;
        }

        Optional<Path> pin = disk.find(opened.get().toPath());
        for (Object handle : handles) {
            openFiles.put(handle, pin);
        }
        if (syncsEachWrite && pin.isPresent()) {
            disk.syncEachWrite(pin.get());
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

    /**
     * Reports a sync. The node may be killed just before it, since that is when a power failure does most harm.
     *
     * @param handle a channel, a file descriptor or a memory mapping
     * @param call   the name of the call for the kill point, such as {@code FileChannel.force}
     */
    static void sync(Object handle, String call) {
        Machine machine = Machine.current();
        Optional<SyncReports> reports = machine.syncs();
        if (reports.isEmpty()) {
            return;
        }
        if (machine.hasKillPoints()) {
            KillHooks.haltIfKilledAt(KillPoint.BEFORE + call, machine);
        }
        reports.get().noteSync(handle);
    }

    private void noteSync(Object handle) {
        // A buffer is never in the map. It is not even looked up, because its hash code reads all its bytes.
        boolean isKnownHandle = !(handle instanceof Buffer) && openFiles.containsKey(handle);
        if (isKnownHandle) {
            openFiles.get(handle).ifPresent(disk::sync);
        } else {
            syncUnknownFile();
        }
    }

    private void syncUnknownFile() {
        disk.syncUnknownFile();
        releaseDeletedFiles();
    }

    private void releaseDeletedFiles() {
        Optional<ProcessHandle> noProcess = Optional.empty();
        disk.releaseDeletedFiles(noProcess);
    }
}
