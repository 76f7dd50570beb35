package bench.node.jvm.rewrite;

import module java.base;
import bench.history.KillPoint;

/**
 * The hooks that let the simulator kill an in-process node before, inside or after an operation on a file. Rewritten
 * code calls the public methods: see {@link FileCalls}.
 *
 * <p>Each hook asks the node's {@link Machine} whether the node dies at this {@link KillPoint}, and if so never
 * returns. As after {@code kill -9}, no {@code finally} block runs, buffered data is lost, and file locks are released.
 * The JDK's own code has no hooks, so for a kill inside a call, the hook itself does the first half of the call's work.
 *
 * <p>A write to a stream that does not lead to a file is not a kill point, so adding a line to a node's log does not
 * change its run. Native code and memory-mapped files have no kill points either.
 */
public final class KillHooks {

    private KillHooks() {}

    /**
     * Called before a call that may change a file.
     *
     * @param file a {@code Path}, a {@code File}, a file name, a stream or a channel
     * @param call the name of the call, such as {@code Files.move}
     */
    public static void before(Object file, String call) {
        changes(file);
        Machine machine = Machine.current();
        if (machine.hasKillPoints() && leadsToFile(file, machine)) {
            haltIfKilledAt(KillPoint.BEFORE + call, machine);
        }
    }

    /** Reports a file that a call may change, such as the target of a move. This is not a kill point. */
    public static void changes(Object file) {
        asFile(file).ifPresent(changed -> Machine.current().changes(changed));
    }

    /** Called after a call that may have changed a file. This is a kill point only if the file is empty or missing. */
    public static void after(Object file, String call) {
        Machine machine = Machine.current();
        if (!machine.hasKillPoints()) {
            return;
        }
        Optional<File> changed = asFile(file);
        if (changed.isPresent() && isEmptyOrMissing(changed.get())) {
            haltIfKilledAt(KillPoint.AFTER + call, machine);
        }
    }

    /** Reports a kill point to the machine, and never returns if the node is killed there. */
    static void haltIfKilledAt(String place, Machine machine) {
        if (machine.diesAt(place)) {
            machine.halt();
        }
    }

    /** Whether a file is empty or missing. A folder never counts, because its length depends on the file system. */
    private static boolean isEmptyOrMissing(File file) {
        return file.length() == 0 && !file.isDirectory();
    }

    // ---- kills inside a call ----

    /**
     * Called before a call that writes a whole file, such as {@code Files.write}. A kill inside the call leaves the
     * file empty: it has been created or truncated, but not written.
     */
    public static void beforeRewrite(Object file, String call, OpenOption[] options) {
        before(file, call);
        Machine machine = Machine.current();
        if (!machine.hasKillPoints()) {
            return;
        }
        Optional<File> target = asFile(file);
        if (target.isEmpty() || !isEmptyOnceOpened(target.get(), options)) {
            return;
        }

        if (machine.diesAt(KillPoint.INSIDE + call)) {
            try {
                Files.newOutputStream(target.get().toPath(), options).close();
            } catch (IOException | RuntimeException _) {
                // The call would have failed as well, and the node dies before it learns that.
            }
            machine.halt();
        }
    }

    /** Whether opening a file with these options truncates it, or would have to create it. */
    private static boolean isEmptyOnceOpened(File file, OpenOption[] options) {
        boolean truncatesByDefault = options.length == 0;
        boolean truncates = truncatesByDefault || Arrays.asList(options).contains(StandardOpenOption.TRUNCATE_EXISTING);
        return truncates || !file.exists();
    }

    /**
     * Called before {@code Files.copy}. A kill inside the call leaves the copy empty.
     *
     * @param source a {@code Path} or an {@code InputStream}
     */
    public static void beforeCopy(Object source, Path target, CopyOption[] options) {
        before(target, "Files.copy");
        Machine machine = Machine.current();
        if (!machine.hasKillPoints() || !copyMayCreateFile(source, target, options)) {
            return;
        }

        if (machine.diesAt(KillPoint.INSIDE + "Files.copy")) {
            try {
                copyWithoutContent(source, target, options);
            } catch (IOException | RuntimeException _) {
                // The node dies before it learns that the copy has failed.
            }
            machine.halt();
        }
    }

    /** Whether a copy begins as an empty file. It does not if its source is a folder or missing, or if it must fail. */
    private static boolean copyMayCreateFile(Object source, Path target, CopyOption[] options) {
        boolean hasContent = source instanceof InputStream || (isRegularFile(source) && !source.equals(target));
        if (!hasContent || asFile(target).isEmpty()) {
            return false;
        }
        return Arrays.asList(options).contains(StandardCopyOption.REPLACE_EXISTING) || !Files.exists(target);
    }

    private static boolean isRegularFile(Object file) {
        return asFile(file).filter(File::isFile).isPresent();
    }

    /**
     * Creates the target of a copy as an empty file.
     *
     * <p>The JDK first makes the real copy, and so decides what becomes of links. Only a file that it has created is
     * then emptied. A hard link to the old target stays intact, and so does the file to which a replaced symbolic link
     * pointed.
     */
    private static void copyWithoutContent(Object source, Path target, CopyOption[] options) throws IOException {
        if (!(source instanceof Path path)) {
            Files.copy(InputStream.nullInputStream(), target, options);
            return;
        }
        Files.copy(path, target, options);
        boolean hasCreatedFile = !Files.isSymbolicLink(target) && !Files.isSameFile(path, target);
        if (hasCreatedFile) {
            truncate(target);
        }
    }

    /** Empties a file even if it is read-only. */
    private static void truncate(Path path) throws IOException {
        File file = path.toFile();
        boolean wasMadeWritable = false;
        if (!file.canWrite()) {
            wasMadeWritable = file.setWritable(true);
        }
        Files.write(path, new byte[0]);
        if (wasMadeWritable) {
            file.setWritable(false);
        }
    }

    /**
     * Called before {@code Files.move}. Without {@code ATOMIC_MOVE}, the JDK first deletes the file that it replaces,
     * and then renames the source. A kill inside the call comes between those steps.
     */
    public static void insideMove(Path source, Path target, CopyOption[] options) {
        Machine machine = Machine.current();
        if (!machine.hasKillPoints() || !moveDeletesTarget(source, target, Arrays.asList(options))) {
            return;
        }

        if (machine.diesAt(KillPoint.INSIDE_MOVE)) {
            target.toFile().delete(); // If this fails, so would the move.
            machine.halt();
        }
    }

    private static boolean moveDeletesTarget(Path source, Path target, List<CopyOption> options) {
        boolean replaces = options.contains(StandardCopyOption.REPLACE_EXISTING);
        boolean isAtomic = options.contains(StandardCopyOption.ATOMIC_MOVE);
        if (!replaces || isAtomic || asFile(target).isEmpty()) {
            return false;
        }
        try {
            return Files.exists(source) && Files.exists(target) && !Files.isSameFile(source, target);
        } catch (IOException _) {
            return false; // The move fails, too.
        }
    }

    // ---- what the kill points need to know ----

    /**
     * Called after a call has opened a file or wrapped a stream. Remembers the result if it is a stream that leads to a
     * file, so that writes to it become kill points.
     *
     * @param file the file that the call has opened, or the stream that it has wrapped
     */
    public static void made(Object result, Object file) {
        Machine machine = Machine.current();
        if (machine.hasKillPoints() && isStream(result) && leadsToFile(file, machine)) {
            machine.fileStreams.add(result);
        }
    }

    /**
     * Called before a {@code synchronized} block. Reports a monitor that other nodes in this JVM may use too, such as
     * a string, a boxed number, a class or {@code System.err}. A node that halted inside the block would block them.
     */
    public static void locks(Object monitor) {
        boolean mayBeShared = monitor instanceof Constable || monitor instanceof PrintStream;
        if (mayBeShared && Machine.current().hasKillPoints()) {
            Machine.current().locksShared(monitor);
        }
    }

    /** Whether an object names a file, or is a stream or a channel that writes to one. */
    private static boolean leadsToFile(Object object, Machine machine) {
        if (isStream(object)) {
            return machine.fileStreams.contains(object);
        }
        return object instanceof FileChannel || object instanceof RandomAccessFile || asFile(object).isPresent();
    }

    private static boolean isStream(Object object) {
        return object instanceof OutputStream || object instanceof Writer;
    }

    /**
     * Returns the file that a {@code Path}, a {@code File} or a string names. Returns empty for other objects, and for
     * a path in another file system, such as a ZIP file.
     */
    static Optional<File> asFile(Object object) {
        return switch (object) {
            case Path path when path.getFileSystem() == FileSystems.getDefault() -> Optional.of(path.toFile());
            case File file -> Optional.of(file);
            case String name -> Optional.of(new File(name));
            case null, default -> Optional.empty();
        };
    }
}
