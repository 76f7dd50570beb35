package bench.history.format;

import module java.base;

/**
 * Writes very many short lines in UTF-8, with little copying. The caller appends a line directly to the buffer that
 * {@link #line} returns, and then calls {@link #endLine}. The buffer is encoded and written many lines at a time.
 *
 * <p>A node may print a lone surrogate, which UTF-8 cannot encode. It becomes a question mark.
 */
public final class LineWriter implements Closeable, Flushable {

    /** The buffer is written once it holds this many characters. More would mean fewer writes, but more memory. */
    private static final int FLUSH_LENGTH = 1 << 16;

    /** A new buffer is as large as the last one, up to this capacity, so that one huge line does not tie up memory. */
    private static final int MAX_INITIAL_CAPACITY = 2 * FLUSH_LENGTH;

    private final OutputStream out;
    private StringBuilder buffer = new StringBuilder();

    /** @param out is closed when this writer is closed */
    public LineWriter(OutputStream out) {
        this.out = out;
    }

    /** Returns the buffer to which to append the next line. It is valid until the next {@link #endLine} or flush. */
    public StringBuilder line() {
        return buffer;
    }

    public void endLine() throws IOException {
        buffer.append('\n');
        if (buffer.length() >= FLUSH_LENGTH) {
            flush();
        }
    }

    @Override
    public void flush() throws IOException {
        byte[] bytes = buffer.toString().getBytes(StandardCharsets.UTF_8);
        buffer = new StringBuilder(Math.min(buffer.capacity(), MAX_INITIAL_CAPACITY));
        out.write(bytes, 0, bytes.length);
        out.flush();
    }

    @Override
    public void close() throws IOException {
        try (out) {
            flush();
        }
    }
}
