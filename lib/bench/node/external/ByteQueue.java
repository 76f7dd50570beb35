package bench.node.external;

import module java.base;

/** A first-in, first-out buffer of bytes that grows as needed. Reading never blocks. It is not thread-safe. */
public final class ByteQueue extends InputStream {

    private byte[] bytes = new byte[1 << 10];
    private int begin;
    private int end;

    public void add(byte[] from, int at, int size) {
        if (end + size > bytes.length) {
            int kept = end - begin;
            byte[] larger = kept + size > bytes.length ? new byte[2 * (kept + size)] : bytes;
            System.arraycopy(bytes, begin, larger, 0, kept);
            bytes = larger;
            begin = 0;
            end = kept;
        }
        System.arraycopy(from, at, bytes, end, size);
        end += size;
    }

    @Override
    public int available() {
        return end - begin;
    }

    @Override
    public int read() {
        return begin == end ? -1 : bytes[begin++] & 0xff;
    }

    @Override
    public int read(byte[] to, int at, int most) {
        int size = Math.min(most, end - begin);
        System.arraycopy(bytes, begin, to, at, size);
        begin += size;
        return size;
    }
}
