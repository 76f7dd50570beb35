package bench.history;

import module java.base;
import bench.history.format.JournalFile;

/**
 * Replays the events that a {@link Recording} has moved from memory to its file, without parsing most of that file.
 *
 * <p>Parsing a line takes longer than all that a report then does with its event, and a report makes many passes. So
 * the <em>outline</em> of each event stays in memory: the event without its text. A replay copies a message's body from
 * the end of its line, where it stands verbatim, and skips the rest. Only log lines are parsed, because their text has
 * escapes.
 *
 * <p>The outlines add little to the memory that a report needs. Its index of the run shares their names and causes,
 * and would otherwise hold the parser's copies of them for each message.
 */
final class SpilledEvents {

    /** In {@link #bodyBytes}, marks a body that equals the body of the previous message, and so need not be read. */
    private static final int REPEATED_BODY = -1;

    /** Large enough that the system calls take little time. */
    private static final int BUFFER_BYTES = 64 * 1024;

    private final Path file;
    private final int maxOutlines;

    /** The outline of the event in each line of the file, up to {@link #maxOutlines}. Null for a log line. */
    private final List<Event> outlines = new ArrayList<>();

    // The following arrays have the same indices. An object for each event would keep the garbage collector busy.

    private long[] times = new long[0];

    /** For a message, the size of its body in the file, or {@link #REPEATED_BODY}. */
    private int[] bodyBytes = new int[0];

    /** The offset in the file of each line's newline. It is filled in by the first replay. */
    private long[] lineEnds = new long[0];

    /** @param maxOutlines bounds the memory; the lines of all later events are parsed in each replay */
    SpilledEvents(Path file, int maxOutlines) {
        this.file = file;
        this.maxOutlines = maxOutlines;
    }

    /** Keeps the outlines of the next events of the file. {@code eventTimes} has their times at the same indices. */
    void add(List<Event> events, long[] eventTimes) {
        int first = outlines.size();
        int count = Math.min(events.size(), maxOutlines - first);
        if (count == 0) {
            return;
        }
        times = Arrays.copyOf(times, first + count);
        bodyBytes = Arrays.copyOf(bodyBytes, first + count);

        String previousBody = null;
        for (int i = 0; i < count; i++) {
            Event event = events.get(i);
            outlines.add(outlineOf(event));
            times[first + i] = eventTimes[i];
            if (event instanceof Event.Send send) {
                bodyBytes[first + i] = send.body().equals(previousBody) ? REPEATED_BODY : send.bodyBytes();
                previousBody = send.body();
            }
        }
    }

    private static Event outlineOf(Event event) {
        return switch (event) {
            case Event.Send send -> send.withBody("");
            case Event.Log _ -> null;
            default -> event; // the value of an operation may be large, but the run's history holds it anyway
        };
    }

    /** Replays all events of the file, which must be complete. */
    void replay(Journal journal) {
        try (ForwardReader text = new ForwardReader(file)) {
            if (lineEnds.length < outlines.size()) {
                lineEnds = findLineEnds(outlines.size());
            }
            replayOutlines(text, journal);

            BufferedReader laterLines = text.linesFrom(lineStart(outlines.size()));
            for (String line = laterLines.readLine(); line != null; line = laterLines.readLine()) {
                JournalFile.readOwnLine(line, journal);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Replays the events that have outlines. A repeated body is the same instance, which {@link BodyMemo} needs. */
    private void replayOutlines(ForwardReader text, Journal journal) throws IOException {
        String body = null;
        for (int i = 0; i < outlines.size(); i++) {
            Event outline = outlines.get(i);
            if (outline == null) {
                JournalFile.readOwnLine(text.read(lineStart(i), lineEnds[i]), journal);
            } else if (outline instanceof Event.Send send) {
                if (bodyBytes[i] != REPEATED_BODY) {
                    long bodyEnd = lineEnds[i] - 1; // only the line's closing brace follows
                    body = text.read(bodyEnd - bodyBytes[i], bodyEnd);
                }
                journal.record(times[i], send.withBody(body));
            } else {
                journal.record(times[i], outline);
            }
        }
    }

    private long lineStart(int line) {
        return line == 0 ? 0 : lineEnds[line - 1] + 1;
    }

    /** Returns the offsets of the first newlines in the file. */
    private long[] findLineEnds(int count) throws IOException {
        long[] ends = new long[count];
        int found = 0;
        byte[] buffer = new byte[BUFFER_BYTES];
        try (InputStream in = Files.newInputStream(file)) {
            for (long offset = 0; found < count; offset += buffer.length) {
                int length = in.readNBytes(buffer, 0, buffer.length);
                if (length == 0) {
                    throw new EOFException(file + " has lost some of its lines");
                }
                for (int i = 0; i < length && found < count; i++) {
                    if (buffer[i] == '\n') {
                        ends[found++] = offset + i;
                    }
                }
            }
        }
        return ends;
    }

    /** Reads parts of a UTF-8 file by their byte offsets, which must ascend. */
    private static final class ForwardReader implements Closeable {

        private final InputStream in;
        private long offset;

        ForwardReader(Path file) throws IOException {
            this.in = new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES);
        }

        String read(long start, long end) throws IOException {
            in.skipNBytes(start - offset);
            offset = end;
            return new String(in.readNBytes(Math.toIntExact(end - start)), StandardCharsets.UTF_8);
        }

        /** Returns a reader of the rest of the file. Nothing else may be read afterwards. */
        BufferedReader linesFrom(long start) throws IOException {
            in.skipNBytes(start - offset);
            return new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
        }

        @Override
        public void close() throws IOException {
            in.close();
        }
    }
}
