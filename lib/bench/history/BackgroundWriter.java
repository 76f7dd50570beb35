package bench.history;

import module java.base;
import bench.base.io.FastGzip;
import bench.history.format.JournalFile;

/**
 * Writes {@code journal.jsonl} on a thread of its own while the run goes on, and keeps a compressed copy for the
 * report. After an error it writes nothing more, so the file may end too early but has no gaps.
 */
final class BackgroundWriter {

    private final Path file;
    private final ExecutorService thread =
            Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("journal").factory());

    /** The last task. Waiting for it makes the fields below visible to other threads. */
    private CompletableFuture<?> last;

    private JournalFile.Writer writer;
    private IOException failure;

    /** Null once the journal is too long for a report. */
    private ByteArrayOutputStream compressed = new ByteArrayOutputStream();

    private interface Task {
        void run() throws IOException;
    }

    BackgroundWriter(Path file) {
        this.file = file;
        // Starts the thread now. Started by a simulator, it would inherit that thread's CPU affinity.
        this.last = CompletableFuture.runAsync(() -> {}, thread);
    }

    /** Returns at once. The events are written later, in the order of the calls. */
    void append(Consumer<Journal> events) {
        submit(() -> {
            if (failure == null) {
                writer = writer != null ? writer : new JournalFile.Writer(new Copying(Files.newOutputStream(file)));
                events.accept(writer);
                writer.flush();
            }
        });
    }

    /** Waits until all events are written. Returns why some are missing, if they are. */
    Optional<IOException> await() {
        last.join();
        return Optional.ofNullable(failure);
    }

    /** Closes the file after the last events. */
    void close() {
        submit(() -> {
            if (writer != null) {
                writer.close();
            }
        });
        last.whenComplete((_, _) -> thread.shutdown());
    }

    /** The closed file in gzip format; empty if it is incomplete, or too long for a report. */
    Optional<byte[]> compressed() {
        return await().isPresent()
                ? Optional.empty()
                : Optional.ofNullable(compressed).map(ByteArrayOutputStream::toByteArray);
    }

    private void submit(Task task) {
        last =
                last.thenRunAsync(
                        () -> {
                            try {
                                task.run();
                            } catch (IOException e) {
                                failure = e;
                            } catch (UncheckedIOException e) {
                                failure = e.getCause();
                            }
                        },
                        thread);
    }

    private final class Copying extends FilterOutputStream {

        private final OutputStream copy = new FastGzip(compressed);
        private long size;

        Copying(OutputStream toFile) throws IOException {
            super(toFile);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            out.write(bytes, offset, length);
            size += length;
            if (size <= Recording.MAX_TEXT_BYTES) {
                copy.write(bytes, offset, length);
            } else {
                compressed = null;
            }
        }

        @Override
        public void close() throws IOException {
            try (copy) {
                out.close();
            }
        }
    }
}
