package bench.node.jvm.rewrite;

import module java.base;
import bench.history.KillPoint;

/**
 * What rewritten code calls so that a kill can land between its operations on files. A write to any other stream is no
 * {@link KillPoint}, so a further line in a node's log does not change its run. Native code and memory-mapped files
 * have no such points either. As after {@code kill -9}, no {@code finally} block runs, buffered data is lost, and file
 * locks are released.
 */
public final class KillHooks {

    private KillHooks() {}

    /** @param file a path, a name, a stream or a channel */
    public static void before(Object file, String call) {
        changes(file);
        Machine machine = Machine.current();
        if (machine.hasKillPoints() && isFile(file, machine) && machine.diesAt(KillPoint.BEFORE + call)) {
            machine.halt();
        }
    }

    /** Reports a file that a call may change. By itself, as for the target of a move, this is no kill point. */
    public static void changes(Object file) {
        named(file).ifPresent(changed -> Machine.current().changes(changed));
    }

    public static void after(Object file, String call) {
        Machine machine = Machine.current();
        if (machine.hasKillPoints()
                && named(file).filter(KillHooks::isEmptyOrMissing).isPresent()
                && machine.diesAt(KillPoint.AFTER + call)) {
            machine.halt();
        }
    }

    /** For a kill inside the call, this opens the file as the call would have done. */
    public static void beforeRewrite(Object file, String call, OpenOption[] options) {
        before(file, call);
        Machine machine = Machine.current();
        if (machine.hasKillPoints()
                && named(file).orElse(null) instanceof File target
                && (truncates(options) || !target.exists())
                && machine.diesAt(KillPoint.INSIDE + call)) {
            try {
                Files.newOutputStream(target.toPath(), options).close();
            } catch (IOException | RuntimeException _) {
                // The call would have failed as well, and the node dies before it learns that.
            }
            machine.halt();
        }
    }

    /** A copy begins as an empty file, unless its source is a folder or missing. */
    public static void beforeCopy(Object source, Path target, CopyOption[] options) {
        before(target, "Files.copy");
        Machine machine = Machine.current();
        if (machine.hasKillPoints()
                && mayCreateFile(source, target, options)
                && machine.diesAt(KillPoint.INSIDE + "Files.copy")) {
            try {
                copyWithoutContent(source, target, options);
            } catch (IOException | RuntimeException _) {
                // The node dies before it learns that the copy has failed.
            }
            machine.halt();
        }
    }

    private static boolean mayCreateFile(Object source, Path target, CopyOption[] options) {
        boolean hasContent =
                source instanceof InputStream
                        || named(source).filter(File::isFile).isPresent() && !source.equals(target);
        return hasContent
                && named(target).isPresent()
                && (Arrays.asList(options).contains(StandardCopyOption.REPLACE_EXISTING) || !Files.exists(target));
    }

    /**
     * The JDK makes the copy, and so decides what becomes of links. Only a file that it has created is emptied. A hard
     * link to the old target stays intact, and so does the file to which a replaced symbolic link pointed.
     */
    private static void copyWithoutContent(Object source, Path target, CopyOption[] options) throws IOException {
        if (!(source instanceof Path path)) {
            Files.copy(InputStream.nullInputStream(), target, options);
            return;
        }
        Files.copy(path, target, options);
        if (Files.isSymbolicLink(target) || Files.isSameFile(path, target)) {
            return;
        }
        File copy = target.toFile();
        boolean wasReadOnly = !copy.canWrite() && copy.setWritable(true);
        Files.write(target, new byte[0]);
        if (wasReadOnly) {
            copy.setWritable(false);
        }
    }

    /** Without {@code ATOMIC_MOVE}, the JDK deletes the file that it replaces, and only then renames the source. */
    public static void insideMove(Path source, Path target, CopyOption[] options) {
        Machine machine = Machine.current();
        if (machine.hasKillPoints()
                && deletesTarget(source, target, Arrays.asList(options))
                && machine.diesAt(KillPoint.INSIDE_MOVE)) {
            target.toFile().delete(); // if this fails, so would the move
            machine.halt();
        }
    }

    private static boolean deletesTarget(Path source, Path target, List<CopyOption> options) {
        try {
            return options.contains(StandardCopyOption.REPLACE_EXISTING)
                    && !options.contains(StandardCopyOption.ATOMIC_MOVE)
                    && named(target).isPresent()
                    && Files.exists(source)
                    && Files.exists(target)
                    && !Files.isSameFile(source, target);
        } catch (IOException _) {
            return false; // the move fails, too
        }
    }

    /** A call has made this object from that file or stream. */
    public static void made(Object result, Object file) {
        Machine machine = Machine.current();
        if (machine.hasKillPoints() && isStream(result) && isFile(file, machine)) {
            machine.fileStreams.add(result);
        }
    }

    /** Comes before a {@code synchronized} block. Strings, boxed numbers and {@code System.err} belong to no node. */
    public static void locks(Object monitor) {
        if ((monitor instanceof Constable || monitor instanceof PrintStream) && Machine.current().hasKillPoints()) {
            Machine.current().locksShared(monitor);
        }
    }

    private static boolean isFile(Object file, Machine machine) {
        return isStream(file)
                ? machine.fileStreams.contains(file)
                : file instanceof FileChannel || file instanceof RandomAccessFile || named(file).isPresent();
    }

    private static boolean isStream(Object object) {
        return object instanceof OutputStream || object instanceof Writer;
    }

    static Optional<File> named(Object file) {
        return switch (file) {
            case Path path when path.getFileSystem() == FileSystems.getDefault() -> Optional.of(path.toFile());
            case File named -> Optional.of(named);
            case String name -> Optional.of(new File(name));
            case null, default -> Optional.empty();
        };
    }

    /** The length of a folder depends on the file system. */
    private static boolean isEmptyOrMissing(File file) {
        return file.length() == 0 && !file.isDirectory();
    }

    private static boolean truncates(OpenOption[] options) {
        return options.length == 0 || Arrays.asList(options).contains(StandardOpenOption.TRUNCATE_EXISTING);
    }
}
