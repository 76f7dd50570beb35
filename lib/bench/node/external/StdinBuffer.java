package bench.node.external;

import module java.base;

/**
 * Holds the input for a process until the pipe to its stdin has room, so that the simulator never blocks on a write.
 *
 * <p>The simulator and the process take turns, so a blocked write would be a deadlock. Writes to this stream therefore
 * only fill a buffer. Whenever the process has reported that the pipe is empty, {@link #refill} moves the next part
 * into the pipe. The process's side of this is {@code virtual_time/pipes.c}.
 *
 * <p>The held bytes count as unread input, so the size of the real pipe does not affect a run. The limit on unread
 * input is set by {@link StdinWriter}, which writes to this stream.
 */
public final class StdinBuffer extends OutputStream {

    private final OutputStream pipe;
    private final ByteQueue held = new ByteQueue();

    /** How many bytes can certainly be written to the pipe without blocking. */
    private int freeBytes;

    public StdinBuffer(OutputStream pipe) {
        this.pipe = pipe;
    }

    @Override
    public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] source, int offset, int length) {
        held.add(source, offset, length);
    }

    /** Returns how many bytes have been written to this stream, but not yet to the pipe. */
    public int heldBytes() {
        return held.available();
    }

    /**
     * Records the state of the pipe, as the process has reported it. A pipe that is not empty counts as full: Linux may
     * fill its pages only in part, so its free space is not simply the capacity minus the unread bytes.
     */
    public void notePipeState(int unreadBytes, int capacityBytes) {
        freeBytes = unreadBytes == 0 ? capacityBytes : 0;
    }

    /** Moves as many held bytes into the pipe as are known to fit. */
    public void refill() {
        int length = Math.min(freeBytes, heldBytes());
        if (length <= 0) {
            return;
        }
        try {
            pipe.write(held.readNBytes(length));
            pipe.flush();
        } catch (IOException e) {
            // The process has closed its stdin, or has exited.
        }
        freeBytes = 0;
    }
}
