package bench.base.io;

import module java.base;

/**
 * A gzip stream at the fastest compression level. The journal of a run's events is so repetitive that a higher level
 * would gain little.
 */
public final class FastGzip extends GZIPOutputStream {

    private static final int BUFFER_BYTES = 1 << 16;

    public FastGzip(OutputStream out) throws IOException {
        super(out, BUFFER_BYTES);
        def.setLevel(Deflater.BEST_SPEED);
    }
}
