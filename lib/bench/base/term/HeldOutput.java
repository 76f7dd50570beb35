package bench.base.term;

import module java.base;

/**
 * An output stream that can hold output back until it is known whether the user needs to see it. It writes straight
 * through at first. After {@link #hold}, it buffers everything until {@link #release} or {@link #discard}.
 */
public final class HeldOutput extends OutputStream {

    private final PrintStream out;
    private final ByteArrayOutputStream held = new ByteArrayOutputStream();
    private boolean isHolding;

    public HeldOutput(PrintStream out) {
        this.out = out;
    }

    public synchronized void hold() {
        isHolding = true;
    }

    public synchronized boolean isHolding() {
        return isHolding;
    }

    /** Prints what was held, and stops holding. */
    public synchronized void release() {
        out.writeBytes(held.toByteArray());
        discard();
    }

    /** Drops what was held, and stops holding. */
    public synchronized void discard() {
        held.reset();
        isHolding = false;
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b});
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) throws IOException {
        OutputStream target = isHolding ? held : out;
        target.write(bytes, offset, length);
    }
}
