package bench.node.external;

import module java.base;

/**
 * Holds a program's input until the pipe to its stdin has room for it, so that the simulator never blocks on a write.
 * The other side is {@code virtual_time/pipes.c}.
 */
public final class StdinBuffer extends OutputStream {

    private final OutputStream pipe;
    private final ByteQueue held = new ByteQueue();

    /** How many bytes can be written to the pipe without blocking. */
    private int room;

    public StdinBuffer(OutputStream pipe) {
        this.pipe = pipe;
    }

    @Override
    public void write(int single) {
        write(new byte[] {(byte) single}, 0, 1);
    }

    @Override
    public void write(byte[] from, int at, int size) {
        held.add(from, at, size);
    }

    public int heldBytes() {
        return held.available();
    }

    /** Notes what the program reports of the pipe. Only an empty one has a known room: Linux fills pages in part. */
    public void notePipe(int unreadBytes, int capacityBytes) {
        room = unreadBytes == 0 ? capacityBytes : 0;
    }

    /** Moves as much as fits into the pipe. */
    public void refill() {
        if (room > 0 && heldBytes() > 0) {
            try {
                pipe.write(held.readNBytes(Math.min(room, heldBytes())));
                pipe.flush();
            } catch (IOException e) {
                // The program has closed its stdin, or has ended.
            }
            room = 0;
        }
    }
}
