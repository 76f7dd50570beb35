package bench.search;

import module java.base;
import bench.check.Status;
import bench.engine.Engine.Request;
import bench.engine.Engine;
import bench.engine.Engines.SimEngine;
import bench.node.jvm.NodeConsole;
import bench.run.TestOptions;
import bench.search.shrink.CounterexampleSearch;
import bench.search.why.RaceDiagnosis;

/**
 * Shows a run that has failed after the official one, as small as it can be made in time.
 *
 * @param repeat    the command that repeats the run as it was
 * @param wasBeside whether other runs went on at the same time. Nodes may have a fixed file or port, and still be right
 */
public record CounterexamplePrinter(SimEngine engine, Request request, RecordedRun run, String repeat,
                                    boolean wasBeside) {

    private static final Duration SHORTEST_SHRINKING = Duration.ofMillis(500);
    private static final int FEW_CALLS = 5;

    /**
     * Prints the headline and the story. If the run fails only beside others, this prints nothing, and has no result.
     *
     * @param story when somebody expects to read it
     */
    public Optional<Engine.Result> show(String headline, Deadline story) throws IOException {
        Deadline end = story.orAfter(SHORTEST_SHRINKING);
        CounterexampleSearch shrinking = new CounterexampleSearch(run, engine.player(request));
        return isWorthShrinking() && shrinking.failsAgain(end) ? Optional.of(showSmall(headline, shrinking, end))
                : showWhole(headline);
    }

    /** A few operations exceed an average, too, and explain nothing. */
    private boolean isWorthShrinking() {
        return !run.reason().isOnlyLimits() || !run.test().limits().haveAverages();
    }

    private Engine.Result showSmall(String headline, CounterexampleSearch shrinking, Deadline end) throws IOException {
        System.out.println(headline);
        TestOptions small = shrinking.quickly(end);
        boolean isCutShort = end.isOver() && (small.plan() == null || small.plan().calls().size() > FEW_CALLS);
        return finish(small, engine.show(request.withOptions(small), NodeConsole.benchOut()), isCutShort);
    }

    /** A long run is played only once more. Its story is held back until it is known whether it fails again. */
    private Optional<Engine.Result> showWhole(String headline) throws IOException {
        ByteArrayOutputStream held = new ByteArrayOutputStream();
        Engine.Result shown = engine.show(request.withOptions(run.test()),
                new PrintStream(held, true, StandardCharsets.UTF_8));
        boolean failsAgain = run.failsLike(shown);
        if (!failsAgain && wasBeside) {
            return Optional.empty();
        }
        System.out.println(headline);
        if (!failsAgain) {
            System.out.printf("%n" + Investigation.NOT_REPEATED, run.reason(), "different");
        }
        System.out.print(held.toString(StandardCharsets.UTF_8));
        return Optional.of(finish(run.test(), shown, failsAgain && isWorthShrinking()));
    }

    private Engine.Result finish(TestOptions test, Engine.Result shown, boolean mayBeSmaller) {
        RaceDiagnosis.tell(engine, request.withOptions(test));
        System.out.println((test.plan() == null ? "Repeat      " : "Before it was shrunk:  ") + repeat);
        if (mayBeSmaller) {
            System.out.println("With --shrink, that command takes more time to make it smaller.");
        }
        return shown.ending() != Status.VALID ? shown
                : new Engine.Result(Status.INVALID, shown.run(), shown.store(), "");
    }
}
