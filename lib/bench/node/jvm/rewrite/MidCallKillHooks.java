package bench.node.jvm.rewrite;

import module java.base;
import bench.history.KillPoint;

/**
 * The hooks that let the simulator kill an in-process node in the middle of a JDK call that changes a file in two
 * steps. Rewritten code calls them: see {@code FileCalls}.
 *
 * <p>For example, {@code Files.writeString(state, json)} first truncates the file, and then writes it. A node that is
 * killed in between finds an empty file when it restarts. The JDK's own code has no hooks, so a hook runs before the
 * call. If the node is to die inside the call, the hook does the first step itself, and then halts the node.
 */
public final class MidCallKillHooks {

    private MidCallKillHooks() {}

    /**
     * Called before a call that writes a whole file, such as {@code Files.write}. A kill inside the call leaves the
     * file empty: it has been created or truncated, but not written.
     */
    public static void beforeWholeFileWrite(Object file, String call, OpenOption[] options) {
        KillHooks.before(file, call);
        Machine machine = Machine.current();
        if (!machine.hasKillPoints()) {
            return;
        }
        Optional<File> target = KillHooks.asFile(file);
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
        KillHooks.before(target, "Files.copy");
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
        if (!hasContent || KillHooks.asFile(target).isEmpty()) {
            return false;
        }
        return Arrays.asList(options).contains(StandardCopyOption.REPLACE_EXISTING) || !Files.exists(target);
    }

    private static boolean isRegularFile(Object file) {
        return KillHooks.asFile(file).filter(File::isFile).isPresent();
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
    public static void beforeMove(Path source, Path target, CopyOption[] options) {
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
        if (!replaces || isAtomic || KillHooks.asFile(target).isEmpty()) {
            return false;
        }
        try {
            return Files.exists(source) && Files.exists(target) && !Files.isSameFile(source, target);
        } catch (IOException _) {
            return false; // The move fails, too.
        }
    }
}
