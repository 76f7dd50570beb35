package bench.node;

import module java.base;
import bench.finding.NodeError.Type;
import bench.net.StdoutLine;
import bench.net.StdoutParser;

/**
 * Reads a node's stdout or stderr as lines of UTF-8. As on upstream Maelstrom, a line ends at a line feed,
 * a carriage return, or both.
 *
 * <p>Unlike a {@link BufferedReader}, it returns an overlong line in pieces, so that a node cannot exhaust the memory.
 * It also works on non-blocking streams, and lets another thread see the start of an unfinished line.
 */
public final class LineReader {

    /** The limit for a line of stdout, 16 MiB: far more than any message of a test, but little memory. */
    public static final int LONGEST_LINE = 1 << 24;

    /** The limit for a line of the log, 64 KiB. */
    public static final int LONGEST_LOG_LINE = 1 << 16;

    /** How much of an unfinished line an error message quotes. */
    private static final int MAX_QUOTED_BYTES = 200;

    private static final int BUFFER_BYTES = 1 << 13;

    private final InputStream in;
    private final int maxBytes;
    private final StdoutParser parser = new StdoutParser();

    /** The bytes of the last read. Those from {@link #position} up to {@link #limit} have not been consumed. */
    private final byte[] buffer = new byte[BUFFER_BYTES];

    private int position;
    private int limit;

    /** The start of the current line, as far as it came in earlier reads. Another thread may look at it. */
    private final ByteArrayOutputStream partialLine = new ByteArrayOutputStream();

    /** Whether the last line was too long, so that the next one continues it. */
    private boolean wasTooLong;

    /** Whether the last line has ended with a carriage return. A line feed right behind it ends no further line. */
    private boolean isBehindReturn;

    /** @param maxBytes the length at which a line is split */
    public LineReader(InputStream in, int maxBytes) {
        this.in = in;
        this.maxBytes = maxBytes;
    }

    public static LineReader ofStdout(InputStream in) {
        return new LineReader(in, LONGEST_LINE);
    }

    public static LineReader ofStderr(InputStream in) {
        return new LineReader(in, LONGEST_LOG_LINE);
    }

    /** Parses the line that {@link #next} has just returned as a message. A line that was too long is a node error. */
    public StdoutLine parse(String text) {
        return wasTooLong ? StdoutLine.wrong(text, Type.LONG_LINE.with(maxBytes)) : parser.parse(text);
    }

    /**
     * Returns the next line without its terminator, or null at end of stream. Also returns null if a non-blocking
     * stream has no more bytes at the moment; a later call then continues the same line.
     */
    public String next() throws IOException {
        while (true) {
            skipLineFeedBehindReturn();
            int lineEnd = findLineEnd();
            if (lineEnd < limit) {
                String line = completeLine(position, lineEnd);
                wasTooLong = !isLineEnd(buffer[lineEnd]);
                isBehindReturn = buffer[lineEnd] == '\r';
                position = wasTooLong ? lineEnd : lineEnd + 1;
                return line;
            }

            // The line continues beyond the buffer. Save what there is of it, and read on.
            if (position < limit) {
                partialLine.write(buffer, position, limit - position);
            }
            position = 0;
            int count = in.read(buffer);
            limit = Math.max(0, count);
            if (count == 0) {
                return null;
            }
            if (count < 0) {
                wasTooLong = false;
                return partialLine.size() == 0 ? null : completeLine(0, 0); // the last line may lack a terminator
            }
        }
    }

    private void skipLineFeedBehindReturn() {
        if (isBehindReturn && position < limit) {
            isBehindReturn = false;
            if (buffer[position] == '\n') {
                position++;
            }
        }
    }

    public static boolean isLineEnd(byte character) {
        return character == '\n' || character == '\r';
    }

    /**
     * Returns the index in the buffer of the next line end, or of the first byte that exceeds the maximum length of the
     * line. Returns {@link #limit} if the buffer has neither.
     */
    private int findLineEnd() {
        int searchEnd = Math.min(limit, position + maxBytes - partialLine.size());
        int index = position;
        while (index < searchEnd && !isLineEnd(buffer[index])) {
            index++;
        }
        return index;
    }

    /** Returns the line that consists of {@link #partialLine} and this range of the buffer, and begins a new one. */
    private String completeLine(int from, int to) {
        if (partialLine.size() == 0) {
            return new String(buffer, from, to - from, StandardCharsets.UTF_8);
        }
        partialLine.write(buffer, from, to - from);
        String line = partialLine.toString(StandardCharsets.UTF_8);
        partialLine.reset();
        return line;
    }

    /** Returns the start of the line that still lacks its terminator, or an empty string if there is none. */
    public String unfinished() {
        byte[] bytes = partialLine.toByteArray();
        return new String(bytes, 0, Math.min(bytes.length, MAX_QUOTED_BYTES), StandardCharsets.UTF_8);
    }
}
