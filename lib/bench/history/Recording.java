package bench.history;

import module java.base;
import bench.history.format.JournalFile;

/**
 * Keeps a run's events so that they can be replayed any number of times. All of them go to the file
 * {@code journal.jsonl}. They also stay in memory up to a limit; beyond it, a replay reads the file.
 */
public final class Recording implements Journal, AutoCloseable {

    /** The most text of a journal that a page shows; a browser opens this much in two or three seconds. */
    public static final int MAX_TEXT_BYTES = 32_000_000;

    /** An event takes about 150 bytes, so these take an eighth of the heap, and at least 300 MB. */
    private static final int MAX_EVENTS = Math.clamp(Runtime.getRuntime().maxMemory() / 1_200, 2_000_000, 20_000_000);
    /** The report of a large run makes about six passes over all events, which is fastest from memory. */
    private static final long MAX_CHARACTERS = Math.max(100_000_000, Runtime.getRuntime().maxMemory() / 10);

    /** A run has some megabytes. Nodes that send large messages as fast as they can write a gigabyte in seconds. */
    private static final long MAX_FILE_CHARACTERS = 2_000_000_000;

    /** What an event costs in the file besides its text. */
    private static final int EVENT_CHARACTERS = 100;

    /** How many events go to the writer at a time. */
    private static final int BATCH = 4_096;

    private final Path file;
    private final BackgroundWriter writer;
    private final int maxEvents;
    private final long maxFileCharacters;
    private final List<Event> events = new ArrayList<>();

    /** The operations that have been spilled. The file has them as JSON, which lacks their keywords and own times. */
    private final List<Event> spilledOperations = new ArrayList<>();

    /** The time of each event. An object for each pair would keep the garbage collector busy. */
    private long[] times = new long[BATCH];
    /** How many of these events the writer has got. */
    private int written;
    private long characters;
    /** The part of these characters that takes no memory, because a message shares its body with the one before. */
    private long sharedCharacters;
    private Body lastBody;
    private long fileCharacters;
    private boolean spilled;
    private boolean isClosed;
    private IOException failure;
    private int replayCount;

    /** @param file the file for events that do not fit in memory, and in the end for all */
    public Recording(Path file) {
        this(file, MAX_EVENTS, MAX_FILE_CHARACTERS);
    }

    /** Events beyond the first limit go to the file, and those beyond the second, about so many, are left out. */
    public Recording(Path file, int maxEvents, long maxFileCharacters) {
        this.file = file;
        this.writer = new BackgroundWriter(file);
        this.maxEvents = maxEvents;
        this.maxFileCharacters = maxFileCharacters;
    }

    @Override
    public synchronized void record(long nanos, Event event) {
        if (failure == null && fileCharacters + characters > maxFileCharacters) {
            spill(); // so that no replay takes the events in memory for the whole run
            failure = new IOException("the journal has more than " + maxFileCharacters + " characters");
        }
        if (failure != null || isClosed) {
            return; // a journal may end too early, but has no gaps
        }
        if (events.size() == times.length) {
            times = Arrays.copyOf(times, 2 * times.length);
        }
        times[events.size()] = nanos;
        events.add(event);
        countCharacters(event);
        if (events.size() >= maxEvents || characters - sharedCharacters >= MAX_CHARACTERS) {
            spill();
        } else if (events.size() >= written + BATCH) {
            write();
        }
    }

    private void countCharacters(Event event) {
        if (event instanceof Event.Send send) {
            characters += send.body().length();
            sharedCharacters += send.body() == lastBody ? lastBody.length() : 0;
            lastBody = send.body();
        } else if (event instanceof Event.Log log) {
            characters += log.line().length();
        }
    }

    private void spill() {
        write();
        awaitWriter();
        fileCharacters += characters + (long) EVENT_CHARACTERS * events.size();
        events.stream().filter(Event.Operation.class::isInstance).forEach(spilledOperations::add);
        events.clear();
        written = 0;
        characters = 0;
        sharedCharacters = 0;
        spilled = true;
    }

    private void write() {
        List<Event> batch = new ArrayList<>(events.subList(written, events.size()));
        long[] batchTimes = Arrays.copyOfRange(times, written, events.size());
        written = events.size();
        writer.append(journal -> pass(batch, batchTimes, journal));
    }

    private static void pass(List<Event> events, long[] times, Journal journal) {
        for (int i = 0; i < events.size(); i++) {
            journal.record(times[i], events.get(i));
        }
    }

    /** A run goes on even if the file cannot be written; see {@link #failure}. */
    private void awaitWriter() {
        writer.await().ifPresent(e -> failure = e);
    }

    /** The file in gzip format once this is closed; empty if it is incomplete, or too much for a page. */
    public synchronized Optional<byte[]> compressed() {
        return writer.compressed();
    }

    /** Why the file is incomplete; empty if it is not. */
    public synchronized Optional<IOException> failure() {
        return Optional.ofNullable(failure);
    }

    /** Replays all events, from the first on; none if only some of them could be kept, which would mislead. */
    public synchronized void replay(Journal journal) {
        replayCount++;
        if (!spilled) {
            pass(events, times, journal);
            return;
        }
        if (!events.isEmpty()) {
            spill();
        }
        if (failure == null) {
            Iterator<Event> operations = spilledOperations.iterator();
            JournalFile.read(file, (nanos, event) ->
                    journal.record(nanos, event instanceof Event.Operation ? operations.next() : event));
        }
    }

    /** How many passes over the events have begun. Each adds seconds to the report of a very large run. */
    public synchronized int replayCount() {
        return replayCount;
    }

    /** Writes the remaining events to the file. If all are in memory, they stay there. */
    @Override
    public synchronized void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        if (spilled) {
            spill();
        } else {
            write();
        }
        writer.close();
        awaitWriter();
    }
}
