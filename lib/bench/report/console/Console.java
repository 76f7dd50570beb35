package bench.report.console;

import module java.base;
import bench.base.Context;
import bench.base.os.ShutdownHook;
import bench.base.term.Printable;
import bench.base.term.StatusLine;
import bench.base.term.TerminalStream;
import bench.net.Cluster;
import bench.node.NodeFailure;
import bench.program.Program;
import bench.report.explain.Story;
import bench.report.explain.log.CrashExplainer;
import bench.report.explain.log.LastWords;
import bench.report.explain.log.LoggedMistakes;
import bench.run.TestRun;

/** Prints the progress of a test while it runs, and the reason if it breaks. {@link Summary} prints the result. */
public final class Console implements TestRun.Observer {

    private static final long SECOND_NANOS = 1_000_000_000;
    private static final int QUIET_SECONDS_IN_A_PIPE = 10;

    private final Context context;
    private final TerminalStream out;
    private final StatusLine line;
    private long nextProgressNanos = System.nanoTime() + SECOND_NANOS; // a short test needs no progress
    private final Set<String> warned = new HashSet<>();

    public Console(Context context) {
        this.context = context;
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

    @Override
    public void warning(Cluster.Warning warning) {
        endLine();
        if (!warned.add(warning.kind())) {
            out.printf("!!! Node %s is deaf too (%.3f s).%n", warning.node(), warning.nanos() / 1e9);
            return;
        }
        out.printf("%n%s%n!!! Maelstrom never reads its output again; the test goes on without it.%n%n",
                out.doubtful("!!! Node %s is deaf from now on (%.3f s): ".formatted(warning.node(),
                        warning.nanos() / 1e9)) + Printable.lines(warning.text()));
    }

    /** Ends the line of progress, before anything else is printed. */
    public void endLine() {
        line.clear();
    }

    /**
     * Reports a test that broke because of a node, what else went wrong, and what {@code --bin} names.
     *
     * @param log the end of the node's log
     */
    public void broken(TestRun.Outcome outcome, Story story, String log, List<String> faults, Path folder,
                       Path program) {
        endLine();
        Summary summary = new Summary(context);
        NodeFailure broken = outcome.broken();
        out.printf("%n%s%s%n", out.bad("The test broke: ") + "node %s %s".formatted(broken.node(),
                Printable.lines(broken.reason())), summary.log(folder, broken.node()));
        LastWords.of(log).forEach(line -> out.println("    | " + Printable.brief(line)));
        Program.whyNotHere(program, context).or(() -> LoggedMistakes.cause(log)).ifPresent(cause -> out.println("    "
                + cause));
        CrashExplainer.lastMessage(story).ifPresent(message -> out.println("    " + Printable.lines(message)));
        new SourcePrinter(out).print(story.clues().source());
        outcome.misconduct().forEach(kind -> out.println("\n" + Printable.lines(kind.describe())));
        out.print(faults.isEmpty() ? "" : "\n");
        faults.forEach(fault -> out.println("Fault       " + fault));
        out.printf("%n%s", summary.where(folder));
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
