package bench.node.external;

import module java.base;

/**
 * Buffers the stdout or stderr of a process in virtual time, so that the simulator can read it without blocking.
 *
 * <p>Bytes pass through two steps. {@link #drain} moves them from the pipe into the buffer, which keeps the process
 * from blocking on a full pipe. A background thread may do that at any time. {@link #makeReadable} then makes the
 * buffered bytes readable. A read returns only what had been written by the last call of {@code makeReadable}, and
 * after that 0 bytes.
 */
public final class OutputPipe extends InputStream {

    /**
     * The size from which the buffer counts as {@linkplain #isBacklogged backlogged}. This class enforces no limit. Its
     * callers stop draining and end the process's turn, so that an endless writer cannot fill the memory.
     */
    private static final int BACKLOG_THRESHOLD_BYTES = 1 << 20;

    private final InputStream pipe;
    private final ByteQueue buffer = new ByteQueue();

    /** How many bytes at the front of the buffer {@link #makeReadable} has made readable. */
    private int readableBytes;

    private long totalBytesRead;

    public OutputPipe(InputStream pipe) {
        this.pipe = pipe;
    }

    /** Creates a buffer without a real pipe behind it, which is filled through {@link #add}. */
    public OutputPipe() {
        this(InputStream.nullInputStream());
    }

    /** Appends the first {@code length} bytes to the buffer, without making them readable. */
    public synchronized void add(byte[] bytes, int length) {
        buffer.add(bytes, 0, length);
    }

    /** Whether any output is waiting, in the buffer or still in the pipe. */
    public synchronized boolean hasUnreadBytes() throws IOException {
        return hasBufferedBytes() || pipe.available() > 0;
    }

    public synchronized boolean hasBufferedBytes() {
        return buffer.size() > 0;
    }

    /** Whether the buffer is so large that it must be read before the process continues. */
    public synchronized boolean isBacklogged() {
        return buffer.size() >= BACKLOG_THRESHOLD_BYTES;
    }

    /** Moves what is in the pipe into the buffer, without making it readable. */
    public synchronized void drain() throws IOException {
        byte[] bytes = new byte[pipe.available()];
        int length = pipe.readNBytes(bytes, 0, bytes.length);
        add(bytes, length);
    }

    /** Makes everything readable that the process has written so far. */
    public synchronized void makeReadable() throws IOException {
        drain();
        readableBytes = buffer.size();
    }

    public long totalBytesRead() {
        return totalBytesRead;
    }

    /** Not supported, because this method has no way to say that no byte is available yet. */
    @Override
    public int read() {
        throw new UnsupportedOperationException("this stream is read in pieces");
    }

    /** Reads up to {@code maxLength} bytes. Returns 0 if none are readable, and never -1. */
    @Override
    public synchronized int read(byte[] target, int offset, int maxLength) {
        int length = buffer.take(target, offset, Math.min(readableBytes, maxLength));
        readableBytes -= length;
        totalBytesRead += length;
        return length;
    }
}
