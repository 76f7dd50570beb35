package bench.node.external;

/** A first-in, first-out buffer of bytes that grows as needed. Reading never blocks. It is not thread-safe. */
public final class ByteQueue {

    private static final int INITIAL_CAPACITY_BYTES = 1 << 10;

    /** The queued bytes are those from {@code begin}, inclusive, to {@code end}, exclusive. */
    private byte[] bytes = new byte[INITIAL_CAPACITY_BYTES];

    private int begin;
    private int end;

    /** Appends {@code length} bytes of the source, starting at {@code offset}. */
    public void add(byte[] source, int offset, int length) {
        if (end + length > bytes.length) {
            makeRoomFor(length);
        }
        System.arraycopy(source, offset, bytes, end, length);
        end += length;
    }

    /** Moves the queued bytes to the front of the array, or into a larger array if that would not free enough room. */
    private void makeRoomFor(int length) {
        int queued = end - begin;
        int needed = queued + length;
        byte[] target = needed > bytes.length ? new byte[2 * needed] : bytes;
        System.arraycopy(bytes, begin, target, 0, queued);
        bytes = target;
        begin = 0;
        end = queued;
    }

    public int size() {
        return end - begin;
    }

    /** Moves up to {@code maxLength} bytes from the front of the queue into the target. Returns their number. */
    public int take(byte[] target, int offset, int maxLength) {
        int length = Math.min(maxLength, end - begin);
        System.arraycopy(bytes, begin, target, offset, length);
        begin += length;
        return length;
    }
}
