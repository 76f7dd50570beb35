package bench.base.io;

import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_DELETE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_MODIFY;

import module java.base;

/**
 * Lets a loop that polls folders for changes wake up early, when the operating system reports a change.
 *
 * <p>Callers must still poll, because these reports are unreliable. On macOS, Java reports a change only after two
 * seconds. Folders that a virtual machine shares with its host report none. And on Linux, an IDE may have used up the
 * user's inotify watches.
 */
public final class FolderEvents implements AutoCloseable {

    /** Empty if the operating system has refused to create a watch service. */
    private final Optional<WatchService> service = open();

    private static Optional<WatchService> open() {
        try {
            return Optional.of(FileSystems.getDefault().newWatchService());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Begins to watch the entries of a folder, if possible. Its subfolders must be added separately. */
    public void add(Path folder) {
        if (service.isEmpty()) {
            return;
        }
        try {
            folder.register(service.get(), ENTRY_CREATE, ENTRY_DELETE, ENTRY_MODIFY);
        } catch (IOException e) {
            // Polling finds the changes in this folder.
        }
    }

    /** Sleeps until a watched folder reports a change, or until the timeout has passed. */
    public void await(Duration timeout) throws InterruptedException {
        if (service.isEmpty()) {
            Thread.sleep(timeout);
            return;
        }
        WatchKey key = service.get().poll(timeout.toMillis(), TimeUnit.MILLISECONDS);
        if (key != null) {
            key.pollEvents(); // discards the events, because the caller looks for the changes itself
            key.reset();
        }
    }

    @Override
    public void close() {
        if (service.isEmpty()) {
            return;
        }
        try {
            service.get().close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
