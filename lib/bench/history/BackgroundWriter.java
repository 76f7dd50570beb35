package bench.history;

import module java.base;
import bench.base.io.FastGzip;
import bench.history.format.JournalFile;

/**
 * Writes the events of a run to {@code journal.jsonl} on a background thread, so that the run need not wait for the
 * disk. It also keeps a compressed copy of the file in memory, for the HTML report.
 *
 * <p>After an I/O error it writes nothing more. So the file may end too early, but it never has a gap.
 */
final class BackgroundWriter {

    private final Path file;
    private final ExecutorService executor =
            Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("journal").factory());

    /**
     * The task that was submitted last. Only the background thread changes the fields below, and waiting for this task
     * makes their values visible to another thread.
     */
    private CompletableFuture<?> lastTask;

    /** Null until the first events are written. */
    private JournalFile.Writer writer;

    /** The error that has stopped the writing, or null. */
    private IOException failure;

    /** The file's contents in gzip format. Null once the journal is too long for a report. */
    private ByteArrayOutputStream compressed = new ByteArrayOutputStream();

    private interface IoTask {
        void run() throws IOException;
    }

    BackgroundWriter(Path file) {
        this.file = file;
        // An empty task starts the background thread now. Started later by the simulator's thread, which is pinned to
        // one processor, the background thread would inherit that processor.
        this.lastTask = CompletableFuture.runAsync(() -> {}, executor);
    }

    /**
     * Queues a batch of events, and returns at once. Batches are written in the order of the calls.
     *
     * @param batch is called on the background thread, and records its events in the journal that it receives
     */
    void append(Consumer<Journal> batch) {
        submit(() -> write(batch));
    }

    private void write(Consumer<Journal> batch) throws IOException {
        if (failure != null) {
            return;
        }
        if (writer == null) {
            writer = new JournalFile.Writer(new CopyingStream(Files.newOutputStream(file)));
        }
        batch.accept(writer);
        writer.flush();
    }

    /** Waits until all queued events are written. Returns the error, if one has kept events out of the file. */
    Optional<IOException> await() {
        lastTask.join();
        return Optional.ofNullable(failure);
    }

    /** Closes the file after the queued events, and then ends the background thread. Returns at once. */
    void close() {
        submit(() -> {
            if (writer != null) {
                writer.close();
            }
        });
        lastTask.whenComplete((_, _) -> executor.shutdown());
    }

    /**
     * Returns the file in gzip format. Call this after {@link #close}. Empty if the file is incomplete, or too long for
     * a report.
     */
    Optional<byte[]> compressed() {
        Optional<IOException> error = await();
        if (error.isPresent() || compressed == null) {
            return Optional.empty();
        }
        return Optional.of(compressed.toByteArray());
    }

    private void submit(IoTask task) {
        lastTask = lastTask.thenRunAsync(() -> runAndKeepFailure(task), executor);
    }

    private void runAndKeepFailure(IoTask task) {
        try {
            task.run();
        } catch (IOException e) {
            failure = e;
        } catch (UncheckedIOException e) {
            failure = e.getCause();
        }
    }

    /** Writes to the file, and to the compressed copy for as long as the journal is short enough for a report. */
    private final class CopyingStream extends FilterOutputStream {

        private final OutputStream copy = new FastGzip(compressed);
        private long writtenBytes;

        CopyingStream(OutputStream fileStream) throws IOException {
            super(fileStream);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            out.write(bytes, offset, length);
            writtenBytes += length;
            if (writtenBytes <= Recording.MAX_TEXT_BYTES) {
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
