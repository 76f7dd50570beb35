package bench.node;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;

import module java.base;
import bench.base.Context;
import bench.base.io.FileTree;
import bench.base.os.Children;
import bench.base.os.Platform;
import bench.base.os.ShutdownHook;

/**
 * Creates and removes the disks of a run's nodes. A node's disk is a folder of its own, which is empty at first and
 * survives a kill.
 *
 * <p>A run and its replay must behave alike, which restricts where the disks can be:
 *
 * <ul>
 *   <li>Their paths have the same length in every run. A program keeps the path in its memory, so another length would
 *       shift its addresses.
 *   <li>They always lie in the system's temporary folder during the run, even if they are kept afterwards. A node can
 *       tell file systems apart, by the order of a listing or by a rename that fails.
 * </ul>
 *
 * <p>If the temporary folder is full, a node fails through no fault of its own. So {@link #close} then throws, and the
 * run gets no verdict.
 */
public final class NodeDisks implements AutoCloseable {

    private static final String ROOT_PREFIX = "maelstrom-";

    /** Matches the name of any run's {@link #root}: the prefix and a UUID. */
    private static final Pattern ROOT_NAME = Pattern.compile(ROOT_PREFIX + "[0-9a-f-]{36}");

    /** With less room than this, the folder counts as full. A node may have freed a little since its write failed. */
    private static final int MIN_FREE_BYTES = 256 * 1_024;

    /** The folder that contains all disks of this run. It is created together with the first disk. */
    private final Path root = Path.of(System.getProperty("java.io.tmpdir"), ROOT_PREFIX + UUID.randomUUID());

    /** Is called with {@link #root} just before that is deleted. */
    private final Consumer<Path> beforeDeletion;

    /** Keeps the shutdown hook from running while a disk is being created, moved or deleted. */
    private final Lock lock = new ReentrantLock();

    /** Removes the disks if a signal ends the JVM. Null until the first disk is created. */
    private ShutdownHook shutdownHook;

    private NodeDisks(Consumer<Path> beforeDeletion) {
        this.beforeDeletion = beforeDeletion;
    }

    /** Returns disks that are deleted when the run ends. */
    public static NodeDisks temporary() {
        return new NodeDisks(_ -> {});
    }

    /** Returns disks that move into the run's folder when the run ends, even by a signal. Empty ones are deleted. */
    public static NodeDisks keptIn(Path run, Consumer<IOException> onFailure) {
        return new NodeDisks(root -> moveDisks(root, run.resolve("disks"), onFailure));
    }

    private static void moveDisks(Path root, Path target, Consumer<IOException> onFailure) {
        FileTree.children(root)
                .filter(NodeDisks::isNonEmptyDisk)
                .forEach(disk -> FileTree.move(disk, target.resolve(disk.getFileName()), onFailure));
    }

    private static boolean isNonEmptyDisk(Path folder) {
        return !folder.endsWith(LossyDisk.BOOKKEEPING_FOLDER) && FileTree.children(folder).findAny().isPresent();
    }

    /** Whether a file lies on the disk of a node, in any run. */
    static boolean isOnAnyDisk(File file) {
        return ROOT_NAME.matcher(file.getPath()).find();
    }

    /** Returns all regular files on a disk, in the order of the file system. */
    public static List<Path> regularFiles(Path disk) throws IOException {
        try (Stream<Path> paths = Files.walk(disk)) {
            return paths.filter(path -> Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)).toList();
        }
    }

    /** Returns the disk of a node, creating it if necessary. */
    public Path of(String node) {
        lock.lock();
        try {
            if (shutdownHook == null) {
                shutdownHook = Children.afterKillingAll(this::removeAtShutdown);
                Platform.createPrivateFolder(root);
            }
            return Files.createDirectories(root.resolve(node));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            lock.unlock();
        }
    }

    /** Returns the disk of a node, or empty if the node has never asked for one. */
    public Optional<Path> existingDisk(String node) {
        Path disk = root.resolve(node);
        boolean exists = shutdownHook != null && Files.isDirectory(disk);
        return exists ? Optional.of(disk) : Optional.empty();
    }

    private void removeAtShutdown() {
        lock.lock(); // Never unlocked: the JVM is exiting, and no node may start any more.
        remove();
    }

    private void remove() {
        beforeDeletion.accept(root);
        FileTree.delete(root);
    }

    /**
     * Throws unless the temporary folder takes another file. Asking for the free space would miss a quota, a lack of
     * inodes, and a folder that is missing or read-only.
     */
    private void requireRoom() {
        Path probe = root.resolveSibling(root.getFileName() + ".probe");
        try {
            Files.write(probe, new byte[MIN_FREE_BYTES], CREATE_NEW, DELETE_ON_CLOSE);
        } catch (IOException e) {
            String message =
                    "the test was aborted, because the nodes' disks in %s cannot be written (%s). "
                            + "Make room there, or choose another folder with %s=-Djava.io.tmpdir=FOLDER";
            throw new UncheckedIOException(
                    new IOException(message.formatted(root.getParent(), reason(e), Context.JAVA_OPTIONS), e));
        }
    }

    /** Returns the system's reason for an error, without the name of the file. */
    private static String reason(IOException error) {
        return switch (error) {
            case NoSuchFileException _ -> "No such folder";
            case AccessDeniedException _ -> "Permission denied";
            case FileSystemException other -> other.getReason();
            default -> error.getMessage();
        };
    }

    /**
     * Removes the disks.
     *
     * @throws UncheckedIOException if a node has asked for its disk, and the temporary folder is full
     */
    @Override
    public void close() {
        lock.lock(); // so that a signal does not end the JVM in the middle of moving the disks
        try {
            if (shutdownHook != null) {
                checkAndRemove();
            }
        } finally {
            lock.unlock();
        }
    }

    private void checkAndRemove() {
        try {
            requireRoom(); // before the removal makes room
        } finally {
            remove();
            shutdownHook.close();
        }
    }
}
