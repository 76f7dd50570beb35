package bench.history.format;

import module java.base;

/**
 * Writes a file of very many short lines as UTF-8. Lines are built in place, and encoded many at a time. A lone
 * surrogate, which a node may print, becomes a question mark.
 */
public final class LineWriter implements Closeable, Flushable {

    private static final int CHUNK_LENGTH = 1 << 16;

    private final OutputStream out;
    private StringBuilder chunk = new StringBuilder();

    /** Closes the stream when it is closed itself. */
    public LineWriter(OutputStream out) {
        this.out = out;
    }

    /** Where to append the next line. */
    public StringBuilder line() {
        return chunk;
    }

    public void endLine() throws IOException {
        if (chunk.append('\n').length() >= CHUNK_LENGTH) {
            flush();
        }
    }

    @Override
    public void flush() throws IOException {
        byte[] bytes = chunk.toString().getBytes(StandardCharsets.UTF_8);
        chunk = new StringBuilder(Math.min(chunk.capacity(), 2 * CHUNK_LENGTH));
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
