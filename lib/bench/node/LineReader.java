package bench.node;

import module java.base;
import bench.finding.NodeError.Type;
import bench.net.StdoutLine;

/** Reads lines of UTF-8, long ones in pieces. Another thread can see the start of an unfinished line. */
public final class LineReader {

    /** Far longer than any message of a test, and still harmless to the memory. */
    public static final int LONGEST_LINE = 1 << 24;

    public static final int LONGEST_LOG_LINE = 1 << 16;

    private static final int LONGEST_QUOTE = 200;

    private final InputStream in;
    private final int maxBytes;
    private final byte[] chunk = new byte[1 << 13];
    private int start;
    private int end;

    /** What has come since the last line end. Another thread may look at it. */
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();

    /** Whether the last line was too long, so the next one continues it. */
    private boolean wasCut;

    public LineReader(InputStream in, int maxBytes) {
        this.in = in;
        this.maxBytes = maxBytes;
    }

    /** Reads what a node says. */
    public static LineReader ofStdout(InputStream in) {
        return new LineReader(in, LONGEST_LINE);
    }

    /** Reads what a node logs. */
    public static LineReader ofStderr(InputStream in) {
        return new LineReader(in, LONGEST_LOG_LINE);
    }

    /** The message that a line of stdout is; a line that was cut is none. */
    public StdoutLine parse(String text) {
        return wasCut ? StdoutLine.wrong(text, Type.LONG_LINE.with(maxBytes)) : StdoutLine.parse(text);
    }

    /**
     * The next line without its end, or null after the last one. It is also null if the stream reads no byte because
     * there is none at the moment: a later call goes on there.
     */
    public String next() throws IOException {
        while (true) {
            int begun = line.size();
            int most = Math.min(end, start + maxBytes - begun);
            int stop = start;
            while (stop < most && chunk[stop] != '\n') {
                stop++;
            }
            if (stop < end) {
                String text = begun == 0 ? text(chunk, start, stop) : finish(start, stop);
                wasCut = chunk[stop] != '\n';
                start = wasCut ? stop : stop + 1;
                return text;
            } else if (stop > start) {
                line.write(chunk, start, stop - start);
            }
            start = 0;
            int read = in.read(chunk);
            end = Math.max(0, read);
            if (read == 0) {
                return null;
            } else if (read < 0) {
                wasCut = false;
                return line.size() == 0 ? null : finish(0, 0);
            }
        }
    }

    /** Ends the line that has begun in earlier chunks with this part of the current one. */
    private String finish(int from, int to) {
        line.write(chunk, from, to - from);
        byte[] bytes = line.toByteArray();
        line.reset();
        return text(bytes, 0, bytes.length);
    }

    private static String text(byte[] bytes, int from, int to) {
        boolean endsWithReturn = to > from && bytes[to - 1] == '\r';
        return new String(bytes, from, to - from - (endsWithReturn ? 1 : 0), StandardCharsets.UTF_8);
    }

    /** The start of what has come since the last line end; empty if nothing has. */
    public String unfinished() {
        byte[] bytes = line.toByteArray();
        return new String(bytes, 0, Math.min(bytes.length, LONGEST_QUOTE), StandardCharsets.UTF_8);
    }
}
