package bench.node.external;

import module java.base;

/**
 * A program's stdout or stderr, with a buffer. Reading never blocks: it returns what had been written at the last
 * call of {@link #goOn}, and then 0.
 */
public final class OutputPipe extends InputStream {

    /** What a program may write in one turn. A backlog of this size must be read before the program goes on. */
    private static final int BACKLOG_BYTES = 1 << 20;

    private final InputStream in;
    private final ByteQueue buffer = new ByteQueue();
    private int readable;
    private long count;

    public OutputPipe(InputStream in) {
        this.in = in;
    }

    public synchronized boolean hasMore() throws IOException {
        return isBuffering() || in.available() > 0;
    }

    public synchronized boolean isBuffering() {
        return buffer.available() > 0;
    }

    public synchronized boolean isBacklogged() {
        return buffer.available() >= BACKLOG_BYTES;
    }

    /** Moves what is in the pipe into the buffer. */
    public synchronized void drain() throws IOException {
        byte[] bytes = new byte[in.available()];
        buffer.add(bytes, 0, in.readNBytes(bytes, 0, bytes.length));
    }

    public synchronized void goOn() throws IOException {
        drain();
        readable = buffer.available();
    }

    /** How many bytes have been read. */
    public long count() {
        return count;
    }

    @Override
    public int read() {
        throw new UnsupportedOperationException("this stream is read in pieces");
    }

    @Override
    public synchronized int read(byte[] to, int from, int most) {
        int read = buffer.read(to, from, Math.min(readable, most));
        readable -= read;
        count += read;
        return read;
    }
}
