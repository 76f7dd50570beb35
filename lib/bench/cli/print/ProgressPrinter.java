package bench.cli.print;

import module java.base;
import bench.base.Context;
import bench.base.term.StatusLine;
import bench.base.term.TerminalStream;
import bench.base.term.WaitNotice;
import bench.base.text.Nouns;
import bench.run.result.RunResult;
import bench.verify.TestEvent;
import bench.verify.TestListener;

/** Shows the step of a test that is under way: in a status line, or now and then in a pipe. */
public final class ProgressPrinter implements TestListener {

    private static final long SECOND_NANOS = 1_000_000_000;
    private static final int QUIET_SECONDS_IN_A_PIPE = 10;

    private final Context context;
    private final TerminalStream out;
    private final StatusLine line;
    private final BooleanSupplier isOutputHeld;
    private VerdictSoFar verdictSoFar = VerdictSoFar.BEFORE_OFFICIAL_RUN;
    private OptionalLong nextLineNanos = OptionalLong.empty();

    /** Stands in for the status line while no run ends, and in a pipe. */
    private Optional<WaitNotice> notice = Optional.empty();

    public ProgressPrinter(Context context) {
        this(context, () -> false);
    }

    /** @param isOutputHeld whether a line on stdout would overtake others. Then a pipe gets it on stderr */
    ProgressPrinter(Context context, BooleanSupplier isOutputHeld) {
        this.isOutputHeld = isOutputHeld;
        this.context = context;
        this.out = context.out();
        this.line = new StatusLine(out);
    }

    @Override
    public void on(TestEvent event) {
        verdictSoFar = verdictSoFar.after(event);
        switch (event) {
            case TestEvent.Running running -> running(running);
            case TestEvent.Profiling _ ->
                    show(verdictSoFar.and("profiling the run"), verdictSoFar.and("profiling the run"));
            case TestEvent.Searching(long runs) -> searching(Nouns.count(runs, "randomized run"));
            case TestEvent.Shrinking(RunResult original, long operations, int runs) ->
                    shrinking(VerdictSoFar.describe(original), Nouns.count(operations, "operation"), runs);
            case TestEvent.Idle _ -> clear();
            default -> {}
        }
    }

    /** There is no total, because a node that sends much gets fewer runs than were planned. */
    private void searching(String runs) {
        show(verdictSoFar.and("searching: " + runs + " done"), verdictSoFar.and("the search has completed " + runs));
    }

    private void shrinking(String failure, String operations, int runs) {
        show(
                "Failed: %s. Shrinking: %s left, %s".formatted(failure, operations, Nouns.count(runs, "run")),
                "a run has failed (%s); shrinking is at run %d, and the smallest failure has %s"
                        .formatted(failure, runs, operations));
    }

    private void show(String status, String activity) {
        notice = notice.or(() -> Optional.of(WaitNotice.of(context.err(), activity)));
        notice.get().postpone(activity);
        line.show(() -> status);
    }

    private void running(TestEvent.Running running) {
        long now = System.nanoTime();
        if (nextLineNanos.isEmpty()) {
            nextLineNanos = OptionalLong.of(now + SECOND_NANOS); // a short run needs no progress
        } else if (now >= nextLineNanos.getAsLong()) {
            nextLineNanos = OptionalLong.of(now + (out.isTerminal() ? 1 : QUIET_SECONDS_IN_A_PIPE) * SECOND_NANOS);
            String text = context.err().timed(running.phase());
            if (out.isTerminal()) {
                line.show(() -> text);
            } else {
                (isOutputHeld.getAsBoolean() ? context.err() : out).println(text);
            }
        }
    }

    VerdictSoFar verdictSoFar() {
        return verdictSoFar;
    }

    void clear() {
        notice.ifPresent(WaitNotice::close);
        notice = Optional.empty();
        nextLineNanos = OptionalLong.empty();
        line.clear();
    }
}
