package bench.base.io;

import module java.base;
import bench.base.os.Children;
import bench.base.os.Platform;
import bench.base.os.ShutdownHook;

/**
 * A private folder that is deleted when it is closed, or when the JVM ends before that. The clean-up is registered
 * before the folder exists, so there is no moment at which a signal leaves it behind.
 */
public final class TemporaryFolder implements AutoCloseable {

    /** Enough to outlast a thread that is setting up the files of a run. */
    private static final int MAX_DELETIONS = 10;

    private final Path path;
    private final Lock creation = new ReentrantLock();
    private final ShutdownHook hook;

    private TemporaryFolder(Path path) {
        this.path = path;
        this.hook = Children.afterKillingAll(this::deleteAtExit); // a child may still be writing to the folder
    }

    /** Creates one in the system's temporary directory. */
    public static TemporaryFolder create(String prefix) throws IOException {
        return create(Path.of(System.getProperty("java.io.tmpdir")), prefix);
    }

    /** Creates one in {@code parent}. Its name is the prefix and a random part of fixed length. */
    public static TemporaryFolder create(Path parent, String prefix) throws IOException {
        TemporaryFolder folder = new TemporaryFolder(parent.resolve(prefix + UUID.randomUUID()));
        folder.creation.lock();
        try {
            Platform.createPrivateFolder(folder.path);
            return folder;
        } catch (IOException e) {
            folder.hook.close();
            throw e;
        } finally {
            folder.creation.unlock();
        }
    }

    public Path path() {
        return path;
    }

    /** Other threads still run, and may create the folder again with their files. So a file holds its name. */
    private void deleteAtExit() {
        creation.lock(); // never unlocked: a folder that does not exist yet must not be created any more
        path.toFile().deleteOnExit(); // which happens after all shutdown hooks
        try {
            int tries = 0;
            do {
                FileTree.delete(path);
            } while (!path.toFile().createNewFile() && ++tries < MAX_DELETIONS);
        } catch (IOException e) {
            // The folder around it is gone, too.
        }
    }

    @Override
    public void close() {
        FileTree.delete(path);
        hook.close();
    }
}
