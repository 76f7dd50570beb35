package bench.history;

import module java.base;
import bench.history.format.JournalFile;

/**
 * Keeps a run's events so that they can be replayed any number of times. Events stay in memory up to a limit, and then
 * move to the file {@code journal.jsonl}, which has all of them in the end.
 */
public final class Recording implements Journal, AutoCloseable {

    /** The most text of a journal that a page shows; a browser opens this much in two or three seconds. */
    public static final int MAX_TEXT_BYTES = 32_000_000;

    /** The events of about twenty runs of 3d's command, or 200 MB of memory. */
    private static final int MAX_EVENTS = 2_000_000;
    private static final long MAX_CHARACTERS = 100_000_000;

    /** A run has some megabytes. Nodes that send large messages as fast as they can write a gigabyte in seconds. */
    private static final long MAX_FILE_CHARACTERS = 2_000_000_000;

    /** What an event costs in the file besides its text. */
    private static final int EVENT_CHARACTERS = 100;

    private final Path file;
    private final int maxEvents;
    private final long maxFileCharacters;
    private final List<Timed> events = new ArrayList<>();
    /** What the file has; null once that is too much. */
    private ByteArrayOutputStream text = new ByteArrayOutputStream();
    private long characters;
    private long fileCharacters;
    private JournalFile.Writer writer;
    private boolean spilled;
    private boolean isClosed;
    private IOException failure;

    private record Timed(long nanos, Event event) {
    }

    /** @param file the file for events that do not fit in memory, and in the end for all */
    public Recording(Path file) {
        this(file, MAX_EVENTS, MAX_FILE_CHARACTERS);
    }

    /** Events beyond the first limit go to the file, and those beyond the second, about so many, are left out. */
    public Recording(Path file, int maxEvents, long maxFileCharacters) {
        this.file = file;
        this.maxEvents = maxEvents;
        this.maxFileCharacters = maxFileCharacters;
    }

    @Override
    public synchronized void record(long nanos, Event event) {
        if (failure == null && fileCharacters + characters > maxFileCharacters) {
            failure = new IOException("the journal has more than " + maxFileCharacters + " characters");
        }
        if (failure != null) {
            return; // a journal may end too early, but has no gaps
        }
        events.add(new Timed(nanos, event));
        characters += switch (event) {
            case Event.Send send -> send.body().length();
            case Event.Log log -> log.line().length();
            default -> 0;
        };
        if (events.size() >= maxEvents || characters >= MAX_CHARACTERS) {
            spill();
        }
    }

    private void spill() {
        write();
        fileCharacters += characters + (long) EVENT_CHARACTERS * events.size();
        events.clear();
        characters = 0;
        spilled = true;
    }

    /** Writes to the file. A run goes on even if that fails; see {@link #failure}. */
    private void write() {
        try {
            if (writer == null) {
                writer = new JournalFile.Writer(copying(Files.newOutputStream(file)));
            }
            events.forEach(each -> writer.record(each.nanos, each.event));
            writer.flush();
        } catch (IOException e) {
            failure = e;
        } catch (UncheckedIOException e) {
            failure = e.getCause();
        }
    }

    private OutputStream copying(OutputStream toFile) {
        return new FilterOutputStream(toFile) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                out.write(bytes, offset, length);
                text = text == null || text.size() + length > MAX_TEXT_BYTES ? null : text;
                if (text != null) {
                    text.write(bytes, offset, length);
                }
            }
        };
    }

    /** What the file has once this is closed; empty if that is too much for a page. */
    public synchronized Optional<byte[]> text() {
        return Optional.ofNullable(text).map(ByteArrayOutputStream::toByteArray);
    }

    /** Why the file is incomplete; empty if it is not. */
    public synchronized Optional<IOException> failure() {
        return Optional.ofNullable(failure);
    }

    /** Replays all events, from the first on; none if only some of them could be kept, which would mislead. */
    public synchronized void replay(Journal journal) {
        if (spilled && failure != null) {
            return;
        }
        if (spilled) {
            JournalFile.read(file, journal);
        }
        events.forEach(each -> journal.record(each.nanos, each.event));
    }

    /** Writes the remaining events to the file. If all are in memory, they stay there. */
    @Override
    public synchronized void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        if (spilled) {
            spill(); // otherwise a replay would have the last events twice
        } else {
            write();
        }
        try {
            if (writer != null) { // after a failure, too
                writer.close();
            }
        } catch (IOException e) {
            failure = e;
        }
    }
}
