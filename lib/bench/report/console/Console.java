package bench.report.console;

import module java.base;
import bench.base.Context;
import bench.base.os.ShutdownHook;
import bench.base.term.StatusLine;
import bench.base.term.TerminalStream;
import bench.run.TestRun;

/** Prints the progress of a test while it runs. {@link Summary} prints the result. */
public final class Console implements TestRun.Observer {

    private static final long SECOND_NANOS = 1_000_000_000;
    private static final int QUIET_SECONDS_IN_A_PIPE = 10;

    private final TerminalStream out;
    private final StatusLine line;
    private long nextProgressNanos = System.nanoTime() + SECOND_NANOS; // a short test needs no progress

    public Console(Context context) {
        this.out = context.out();
        this.line = new StatusLine(out);
    }

    @Override
    public void progress(String phase, long seconds, int operations) {
        if (System.nanoTime() >= nextProgressNanos) {
            nextProgressNanos = System.nanoTime() + (out.isTerminal() ? 1 : QUIET_SECONDS_IN_A_PIPE) * SECOND_NANOS;
            String text = "%4d s  %s".formatted(seconds, phase);
            if (out.isTerminal()) {
                line.show(() -> text);
            } else {
                out.println(text);
            }
        }
    }

    /** Ends the line of progress, before anything else is printed. */
    public void endLine() {
        line.clear();
    }

    /**
     * A stream on {@code out} for one test, until Ctrl-C or another signal ends it. Then one line says so, and nothing
     * comes after it: the nodes are dying, too, and the test would blame them for it. Closing the stream leaves
     * {@code out} open.
     */
    public static OutputStream untilInterrupted(TerminalStream out) {
        return new Interruptible(out);
    }

    private static final class Interruptible extends FilterOutputStream {

        private final ShutdownHook hook = ShutdownHook.onSignal(this::interrupt);
        private boolean interrupted;

        private Interruptible(TerminalStream out) {
            super(out);
        }

        private synchronized void interrupt() {
            interrupted = true;
            TerminalStream terminal = (TerminalStream) out;
            new StatusLine(terminal).clear();
            terminal.println("Interrupted. The nodes have been killed; there is no verdict.");
        }

        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public synchronized void write(byte[] bytes, int offset, int length) throws IOException {
            if (!interrupted) {
                out.write(bytes, offset, length);
            }
        }

        @Override
        public void close() throws IOException {
            out.flush();
            hook.close();
        }
    }
}
