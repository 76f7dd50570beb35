package bench.node.go;

import module java.base;
import bench.node.NodeClock;

/**
 * The next answer to a Go program with the patched runtime, which starts the program's next turn. It consists of the
 * struct {@code virtualAnswer} in {@code virtual_time.go}, followed by the bytes that the program will see on stdin.
 *
 * <p>What is written to this stream becomes those bytes. One buffer serves all turns.
 */
final class GoAnswer extends OutputStream {

    // The layout of the struct virtualAnswer.
    private static final int NOW_OFFSET = 0;
    private static final int SEED_OFFSET = 8;
    private static final int INPUT_SIZE_OFFSET = 16;
    private static final int STALLS_OFFSET = 24;
    private static final int WALL_CLOCK_OFFSET = 32;
    private static final int HEADER_BYTES = 40;

    /** The header, and behind it the input so far. The position is at the end of the input. */
    private final ByteBuffer buffer;

    private final Stalls stalls;

    /** Who decides where goroutines stall, in the order of the numbers in the struct. */
    enum Stalls {
        NONE,
        SEEDED,
        /** The runtime asks a {@link StallDirector}. That needs trace events. */
        DIRECTED
    }

    GoAnswer(int maxInputBytes, Stalls stalls) {
        this.buffer = ByteBuffer.allocate(HEADER_BYTES + maxInputBytes).order(ByteOrder.nativeOrder());
        this.stalls = stalls;
        clearInput();
    }

    @Override
    public void write(int value) {
        buffer.put((byte) value);
    }

    @Override
    public void write(byte[] source, int offset, int length) {
        buffer.put(source, offset, length);
    }

    /**
     * Fills in the header, once the input is complete.
     *
     * @param nanos        what the node's clock shows
     * @param wallLagNanos how far the node's wall clock is behind
     */
    void fillHeader(long nanos, long seed, long wallLagNanos) {
        buffer.putLong(NOW_OFFSET, nanos)
                .putLong(SEED_OFFSET, seed)
                .putLong(INPUT_SIZE_OFFSET, buffer.position() - HEADER_BYTES)
                .putLong(STALLS_OFFSET, stalls.ordinal())
                .putLong(WALL_CLOCK_OFFSET, NodeClock.WALL_EPOCH_NANOS - wallLagNanos);
    }

    /** Writes the header and the input to the program's real stdin, and flushes that. */
    void sendTo(OutputStream program) throws IOException {
        program.write(buffer.array(), 0, buffer.position());
        program.flush();
    }

    void clearInput() {
        buffer.position(HEADER_BYTES);
    }
}
