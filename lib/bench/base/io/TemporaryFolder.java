package bench.base.io;

import module java.base;
import bench.base.os.Children;
import bench.base.os.Platform;
import bench.base.os.ShutdownHook;

/**
 * A temporary folder that only the current user can access. It is deleted when it is closed, or when the JVM ends
 * before that. The shutdown hook is registered before the folder is created, so there is no moment at which a signal
 * such as Ctrl-C would leave the folder behind.
 */
public final class TemporaryFolder implements AutoCloseable {

    /**
     * The maximum number of times that the shutdown hook tries to delete the folder. One try is not enough, because
     * another thread may still be creating a run's files in it.
     */
    private static final int MAX_DELETIONS = 10;

    private final Path path;

    /** Keeps the folder's owner from racing with the shutdown hook. */
    private final Lock lock = new ReentrantLock();

    private final ShutdownHook hook;

    private TemporaryFolder(Path path) {
        this.path = path;
        this.hook = Children.afterKillingAll(this::deleteAtExit); // a child may still be writing to the folder
    }

    /** Creates a folder in the system's temporary directory. */
    public static TemporaryFolder create(String prefix) throws IOException {
        return create(Path.of(System.getProperty("java.io.tmpdir")), prefix);
    }

    /** Creates a folder in {@code parent}. Its name is the prefix and a random part of fixed length. */
    public static TemporaryFolder create(Path parent, String prefix) throws IOException {
        TemporaryFolder folder = new TemporaryFolder(parent.resolve(prefix + UUID.randomUUID()));
        folder.lock.lock();
        try {
            Platform.createPrivateFolder(folder.path);
            return folder;
        } catch (IOException e) {
            folder.hook.close();
            throw e;
        } finally {
            folder.lock.unlock();
        }
    }

    public Path path() {
        return path;
    }

    /**
     * Deletes the folder during the JVM's shutdown. Other threads are still running, and could create the folder again
     * to write their files. So an empty file takes the folder's name until the JVM has ended.
     */
    private void deleteAtExit() {
        lock.lock(); // never unlocked: if the folder does not exist yet, it must not be created any more
        path.toFile().deleteOnExit(); // removes the empty file, after all shutdown hooks have finished
        try {
            for (int attempt = 0; attempt < MAX_DELETIONS; attempt++) {
                FileTree.delete(path);
                boolean isNameBlocked = path.toFile().createNewFile();
                if (isNameBlocked) {
                    return;
                }
            }
        } catch (IOException e) {
            // The parent folder is gone, too.
        }
    }

    @Override
    public void close() {
        if (!lock.tryLock()) {
            return; // the shutdown hook deletes the folder, and the file that then blocks its name must stay
        }
        try {
            FileTree.delete(path);
            hook.close();
        } finally {
            lock.unlock();
        }
    }
}
