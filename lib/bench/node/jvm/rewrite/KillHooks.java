package bench.node.jvm.rewrite;

import module java.base;
import bench.history.KillPoint;

/**
 * The hooks that let the simulator kill an in-process node before or after an operation on a file. Rewritten code
 * calls the public methods: see {@code FileCalls}. For kills inside an operation, see {@link MidCallKillHooks}.
 *
 * <p>Each hook asks the node's {@link Machine} whether the node dies at this {@link KillPoint}, and if so never
 * returns. As after {@code kill -9}, no {@code finally} block runs, buffered data is lost, and file locks are released.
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
        reportChange(file);
        Machine machine = Machine.current();
        if (machine.hasKillPoints() && leadsToFile(file, machine)) {
            haltIfKilledAt(KillPoint.BEFORE + call, machine);
        }
    }

    /** Reports a file that a call may change, such as the target of a move. This is not a kill point. */
    public static void reportChange(Object file) {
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

    // ---- what the kill points need to know ----

    /**
     * Called after a call has opened a file or wrapped a stream. Remembers the result if it is a stream that leads to a
     * file, so that writes to it become kill points.
     *
     * @param file the file that the call has opened, or the stream that it has wrapped
     */
    public static void trackStream(Object result, Object file) {
        Machine machine = Machine.current();
        if (machine.hasKillPoints() && isStream(result) && leadsToFile(file, machine)) {
            machine.fileStreams.add(result);
        }
    }

    /**
     * Called before a {@code synchronized} block. Reports a monitor that other nodes in this JVM may use too, such as
     * a string, a boxed number, a class or {@code System.err}. A node that halted inside the block would block them.
     */
    public static void beforeMonitorEnter(Object monitor) {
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
