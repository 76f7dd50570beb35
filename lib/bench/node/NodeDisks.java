package bench.node;

import module java.base;
import bench.base.io.FileTree;
import bench.base.os.Children;
import bench.base.os.Platform;
import bench.base.os.ShutdownHook;

/**
 * The disks of a run's nodes. Each node has a folder of its own. It is empty at first, and outlives a kill.
 *
 * <p>Nodes see their folders under a temporary name, which has the same length in every run: it is in the memory of
 * programs, and addresses follow it.
 *
 * <p>During any run, the disks lie in the system's temporary folder. A node can tell file systems apart, by the order
 * of a listing or by a rename that fails, so a run and its replay must have the same one.
 */
public final class NodeDisks implements AutoCloseable {

    private static final String PREFIX = "maelstrom-";
    private static final Pattern ROOT = Pattern.compile(PREFIX + "[0-9a-f-]{36}");

    private final Path root = Path.of(System.getProperty("java.io.tmpdir"), PREFIX + UUID.randomUUID());

    /** Gets the folder of all disks before it is deleted. */
    private final Consumer<Path> keeper;

    private final Lock starts = new ReentrantLock();
    private ShutdownHook cleaner;

    private NodeDisks(Consumer<Path> keeper) {
        this.keeper = keeper;
    }

    /** Disks that end with the run. */
    public static NodeDisks temporary() {
        return new NodeDisks(_ -> {});
    }

    /** Disks that move into a run's folder at its end, also after a signal. Empty ones are not kept. */
    public static NodeDisks keptIn(Path run, Consumer<IOException> onFailure) {
        return new NodeDisks(root ->
                FileTree.children(root)
                        .filter(disk -> !disk.endsWith(LossyDisk.BOOKKEEPING))
                        .filter(disk -> FileTree.children(disk).findAny().isPresent())
                        .forEach(disk ->
                                FileTree.move(disk, run.resolve("disks").resolve(disk.getFileName()), onFailure)));
    }

    /** Whether a file lies on the disk of a node, in any run. */
    static boolean contains(File file) {
        return ROOT.matcher(file.getPath()).find();
    }

    /** The folder of a node, which exists from now on. */
    public Path of(String node) {
        starts.lock();
        try {
            if (cleaner == null) {
                cleaner = Children.afterKillingAll(this::end);
                Platform.createPrivateFolder(root);
            }
            return Files.createDirectories(root.resolve(node));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            starts.unlock();
        }
    }

    /** The folder of a node, if it has asked for one. */
    public Optional<Path> ifUsed(String node) {
        return Optional.of(root.resolve(node)).filter(_ -> cleaner != null).filter(Files::isDirectory);
    }

    private void end() {
        starts.lock(); // and never unlocks it: the JVM is ending, and no node starts any more
        remove();
    }

    private void remove() {
        keeper.accept(root);
        FileTree.delete(root);
    }

    @Override
    public void close() {
        starts.lock(); // so that a signal does not end the JVM in the middle of the move
        try {
            if (cleaner != null) {
                remove();
                cleaner.close();
            }
        } finally {
            starts.unlock();
        }
    }
}
