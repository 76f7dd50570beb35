package bench.base.io;

import module java.base;

/** Compresses as fast as possible. A journal is so repetitive that thorough compression would gain little. */
public final class FastGzip extends GZIPOutputStream {

    private static final int BUFFER_BYTES = 1 << 16;

    public FastGzip(OutputStream out) throws IOException {
        super(out, BUFFER_BYTES);
        def.setLevel(Deflater.BEST_SPEED);
    }
}
