package bench.node.jvm.rewrite;

import module java.base;
import bench.history.KillPoint;
import bench.node.LossyDisk;

/** Tells a {@link LossyDisk} of the syncs of one node's rewritten code. Without such a disk, the hooks do nothing. */
public final class SyncReports {

    /** The options of these calls do not pass through {@link SyncSubstitutes}, and nor do their syncs. */
    private static final Pattern UNFOLLOWED =
            Pattern.compile(
                    "java\\.nio\\.(channels\\.AsynchronousFileChannel#open"
                            + "|file\\.(spi\\.FileSystemProvider|SecureDirectoryStream)#new\\w*(Channel|OutputStream))"
                            + "|java\\.lang\\.foreign\\.Linker#downcallHandle");

    private static final Pattern REFLECTS =
            Pattern.compile("java\\.lang\\.(reflect\\.Method#invoke|invoke\\.MethodHandle#invoke\\w*)");
    private static final List<Class<?>> SYNCABLE =
            List.of(FileChannel.class, FileDescriptor.class, MappedByteBuffer.class);
    private static final ClassDesc SELF = Redirects.describe(SyncReports.class);

    private final LossyDisk disk;

    /** By channel or descriptor. Empty for a folder, or for a file that cannot get onto the disk. */
    private final Map<Object, Optional<Path>> openFiles = new WeakHashMap<>();

    /** The file that the current call opens with SYNC or DSYNC, as the program has named it. */
    private Optional<Object> syncsEachWrite = Optional.empty();

    public SyncReports(LossyDisk disk) {
        this.disk = disk;
    }

    /** The instructions that come before a call which may sync unseen. They leave the operands alone. */
    static Optional<Consumer<CodeBuilder>> guard(ClassDesc owner, String name, MethodTypeDesc type) {
        if (!owner.descriptorString().startsWith("Ljava/")) {
            return Optional.empty();
        }
        String member = owner.packageName() + "." + owner.displayName() + "#" + name;
        if (UNFOLLOWED.matcher(member).matches()) {
            return Optional.of(code -> code.invokestatic(SELF, "distrust", ConstantDescs.MTD_void));
        }
        return !REFLECTS.matcher(member).matches()
                ? Optional.empty()
                : Optional.of(code -> {
                    Operands arguments = Operands.take(code, type.parameterList());
                    code.dup()
                            .invokestatic(
                                    SELF,
                                    "reflects",
                                    MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_Object));
                    arguments.loadAll();
                });
    }

    public static void distrust() {
        Machine.current().syncs().ifPresent(reports -> reports.disk.distrust());
    }

    /** @param callee a method, or a method handle, which has no name */
    public static void reflects(Object callee) {
        Machine.current().syncs().filter(_ -> maySync(callee)).ifPresent(SyncReports::syncUnknownFile);
    }

    private static boolean maySync(Object callee) {
        return switch (callee) {
            case Method method -> method.getName().equals("sync") || method.getName().equals("force");
            case MethodHandle handle -> handle.type().parameterList().stream().anyMatch(SYNCABLE::contains);
            case null, default -> false;
        };
    }

    static void opensWithSync(Object file) {
        Machine.current().syncs().ifPresent(reports -> reports.syncsEachWrite = Optional.ofNullable(file));
    }

    /** @param result a stream or a channel, if the call has left the file open */
    public static void opened(Object result, Object file) throws IOException {
        Optional<SyncReports> reports = Machine.current().syncs();
        if (reports.isPresent()) {
            reports.get().noteOpen(result, file);
        }
    }

    private void noteOpen(Object result, Object file) throws IOException {
        boolean isSyncing = syncsEachWrite.equals(Optional.ofNullable(file));
        syncsEachWrite = Optional.empty();
        List<Object> handles =
                switch (result) {
                    case FileOutputStream stream -> List.of(stream.getFD(), stream.getChannel());
                    case RandomAccessFile access -> List.of(access.getFD(), access.getChannel());
                    case FileChannel channel -> List.of(channel);
                    case null, default -> List.of();
                };
        Optional<File> named = KillHooks.named(file);
        if (named.isPresent() && (isSyncing || !handles.isEmpty())) {
            Optional<Path> pin = disk.find(named.get().toPath());
            handles.forEach(handle -> openFiles.put(handle, pin));
            pin.filter(_ -> isSyncing).ifPresent(disk::syncEachWrite);
            disk.releaseDeletedFiles(Optional.empty());
        }
    }

    /**
     * A kill may come just before a sync, since that is when a power failure does most harm.
     *
     * @param handle a channel, a descriptor or a mapping
     */
    static void sync(Object handle, String call) {
        Machine machine = Machine.current();
        machine.syncs()
                .ifPresent(reports -> {
                    if (machine.hasKillPoints() && machine.diesAt(KillPoint.BEFORE + call)) {
                        machine.halt();
                    }
                    reports.noteSync(handle);
                });
    }

    private void noteSync(Object handle) {
        if (handle instanceof Buffer || !openFiles.containsKey(handle)) { // a buffer's hash code reads all its bytes
            syncUnknownFile();
        } else {
            openFiles.get(handle).ifPresent(disk::sync);
        }
    }

    private void syncUnknownFile() {
        disk.syncUnknownFile();
        disk.releaseDeletedFiles(Optional.empty());
    }
}
