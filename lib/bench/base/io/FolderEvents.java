package bench.base.io;

import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_DELETE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_MODIFY;

import module java.base;

/**
 * A sleep that ends early when the operating system reports a change in a folder. Callers must still poll: on macOS,
 * Java reports changes after two seconds, folders that a virtual machine shares with its host report none, and an IDE
 * may have used up the user's inotify watches.
 */
public final class FolderEvents implements AutoCloseable {

    private final Optional<WatchService> service = open();

    private static Optional<WatchService> open() {
        try {
            return Optional.of(FileSystems.getDefault().newWatchService());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    public void add(Path folder) {
        try {
            if (service.isPresent()) {
                folder.register(service.get(), ENTRY_CREATE, ENTRY_DELETE, ENTRY_MODIFY);
            }
        } catch (IOException e) {
            // Polling finds the changes in this folder.
        }
    }

    public void await(Duration timeout) throws InterruptedException {
        if (service.isEmpty()) {
            Thread.sleep(timeout);
        } else if (service.get().poll(timeout.toMillis(), TimeUnit.MILLISECONDS) instanceof WatchKey key) {
            key.pollEvents();
            key.reset();
        }
    }

    @Override
    public void close() {
        try {
            if (service.isPresent()) {
                service.get().close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
