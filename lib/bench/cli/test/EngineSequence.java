package bench.cli.test;

import module java.base;
import bench.base.term.TerminalStream;
import bench.check.Status;
import bench.cli.print.SwarmPrinter;
import bench.engine.Engine.Request;
import bench.engine.Engine;
import bench.engine.Engines;
import bench.engine.jepsen.JepsenEngine;
import bench.engine.sim.SimulationProbe;
import bench.node.NodeFailure;
import bench.report.console.Summary;
import bench.report.finding.Finding;
import bench.run.result.Figures;
import bench.run.result.RunResult;
import bench.verify.TestResult;

/**
 * The order of engines and runs in one test: its repetitions, the search, upstream Maelstrom after the search, and the
 * engine that takes over if another one cannot go on.
 *
 * @param search makes the search for a request; empty if the test has none
 */
record EngineSequence(Engines engines, TerminalStream out, Rules rules,
                      Optional<Function<Request, SwarmPhase>> search) {

    /**
     * What the command asks for.
     *
     * @param testCount     how often the test runs, unless it fails
     * @param isEngineFixed whether the options name the engine, or need the simulator
     * @param isGraded      whether a failure in the search fails the test, also where upstream Maelstrom is installed
     * @param isLevel       whether the test is a level's, whose faults upstream Maelstrom may lack
     */
    record Rules(int testCount, boolean isEngineFixed, boolean isGraded, boolean isLevel) {
    }

    /** The result of a test, and how it came about. */
    record Outcome(Request request, Engine engine, Engine.Result result, Optional<TestResult.Search> search) {

        private Outcome decidedBy(Engine other, Engine.Result its) {
            return new Outcome(request, other, its, search);
        }

        private Optional<NodeFailure> failure() {
            return result.checked().map(run -> run.outcome().broken());
        }

        private boolean isValid() {
            return result.ending() == Status.VALID;
        }
    }

    /** Runs the test as often as asked, until a run is not valid. Returns the last outcome. */
    Outcome run(Request request, Engine first) throws IOException, InterruptedException {
        int count = rules.testCount();
        int ran = 0;
        Engine engine = first;
        Outcome last;
        do {
            int offset = search.isPresent() ? count - 1 - ran : ran; // the last run has the seed of the search
            last = runWithFallback(request.withSeed(request.options().seed() + offset), engine, ran == count - 1);
            printClosingLine(last);
            engine = last.engine();
            ran++;
        } while (ran < count && last.isValid());
        if (count > 1) {
            out.printf("Runs        %d of %d ran, %d passed%n", ran, count, last.isValid() ? ran : ran - 1);
        }
        return last;
    }

    /** Upstream Maelstrom prints that line itself, and has none for a test that broke. */
    private void printClosingLine(Outcome outcome) {
        if (outcome.result().ending().isJudged()
                && (outcome.engine() != engines.jepsen() || JepsenEngine.isQuiet(outcome.request()))) {
            out.println("\n" + Summary.lastWord(outcome.result().ending()));
        }
    }

    private Outcome singleRun(Request request, Engine engine) throws IOException, InterruptedException {
        return new Outcome(request, engine, ConclusiveRun.of(request, engine, out), Optional.empty());
    }

    /** Real time takes over if the simulator gives up, and the bench if upstream Maelstrom refuses a level. */
    private Outcome runWithFallback(Request request, Engine engine, boolean isLast)
            throws IOException, InterruptedException {
        Outcome outcome = runOnce(request, engine, isLast);
        if (rules.isGraded()) {
            outcome = withCauseOfOverload(outcome);
        }
        Optional<NodeFailure> runaway = outcome.failure().filter(failure -> failure.kind().isRunaway());
        if (runaway.isPresent() && rules.isGraded()) {
            return outcome.decidedBy(outcome.engine(),
                    outcome.result().refuted(outcome.result().findings().ranked().getFirst()));
        } else if (rules.isEngineFixed()) {
            return outcome;
        } else if (outcome.result().gaveUp() && rules.isLevel()
                && outcome.result().checked().filter(RunResult::hasExhaustedMessageLimit).isPresent()) {
            return failByMessageLimit(outcome);
        } else if (outcome.result().gaveUp() || runaway.isPresent()) { // upstream accepts any amount of traffic
            out.println("\nThe simulator gave up. The test restarts in real time.\n");
            return singleRun(request, engine == engines.jepsen() ? engine
                    : engines.liveBecause(whyGivenUp(outcome.result())));
        } else if (rules.isLevel() && outcome.result().ending() == Status.REFUSED) {
            return runOnce(request, engines.quickest(request), isLast);
        }
        return outcome;
    }

    /** During a fault, leaked timers look like the retries of a correct node. A run without faults tells them apart. */
    private Outcome withCauseOfOverload(Outcome outcome) throws IOException {
        Request request = outcome.request();
        if (request.options().nemesis().isEmpty()
                || outcome.failure().filter(failure -> failure.kind() == NodeFailure.Kind.OVERLOAD).isEmpty()) {
            return outcome;
        }
        ByteArrayOutputStream held = new ByteArrayOutputStream();
        Outcome healthy = outcome.decidedBy(engines.sim(),
                engines.sim().show(request.withOptions(request.options().withoutFaults()), held));
        if (healthy.failure().filter(failure -> failure.kind().isRunaway()).isEmpty()) {
            return outcome;
        }
        out.println("\nThe same run without faults shows the cause.");
        held.writeTo(out);
        return healthy;
    }

    /** In real time, such a flood overloads the machine, and the result would be about the load. */
    private Outcome failByMessageLimit(Outcome flooded) {
        RunResult run = flooded.result().checked().orElseThrow();
        double perOperation = run.outcome().stats().serverMessagesPerOp(Math.max(1, run.operations()));
        String why = "The nodes flooded the network with %s server messages per operation; the limit is %s."
                .formatted(Figures.digits(perOperation), Figures.digits(run.test().limits().maxMsgsPerOp()));
        out.println("\n" + out.bad("✗ " + why));
        out.println("The rest of the run cannot make up for that. To run it to its end, add --engine live.");
        return flooded.decidedBy(flooded.engine(),
                flooded.result().refuted(Finding.error(Finding.Kind.BREAKDOWN, why)));
    }

    /** A scorecard shows this without the output before it. */
    private static String whyGivenUp(Engine.Result result) {
        return "the simulator gave up, because " + result.checked().map(run -> run.outcome().broken())
                .map(broken -> "node " + broken.node() + " " + SimulationProbe.firstClause(broken.reason()))
                .orElse("the script behaves differently as a process");
    }

    /** One run can pass by chance, so the last one comes with the search, if the simulator can run the node. */
    private Outcome runOnce(Request request, Engine engine, boolean isLast) throws IOException, InterruptedException {
        boolean isUpstream = engine == engines.jepsen();
        boolean hasSearch = isLast && search.isPresent()
                && (engine == engines.sim() || isUpstream && engines.canAddSimulatedRuns(request, out));
        if (!hasSearch) {
            return singleRun(request, engine);
        }
        boolean searchDecides = !isUpstream || rules.isGraded() && !rules.isEngineFixed();
        SwarmPhase phase = search.get().apply(request);
        Engine.Result result = phase.run(searchDecides);
        Outcome simulated = new Outcome(request.withSeed(phase.summary().seed()), engines.sim(), result,
                Optional.of(phase.summary()));
        if (!searchDecides) {
            return warnAndRunUpstream(simulated);
        } else if (!simulated.isValid()) {
            return simulated;
        }
        return isUpstream ? confirmUpstream(simulated) : simulated;
    }

    /** Upstream's output and verdict stand, so a failure of the search is a warning. */
    private Outcome warnAndRunUpstream(Outcome simulated) throws IOException, InterruptedException {
        List<Finding> warnings = simulated.isValid() ? simulated.result().findings().problems()
                : List.of(new SwarmPrinter(out).failsBeforeUpstream());
        return simulated.decidedBy(engines.jepsen(),
                ConclusiveRun.of(simulated.request(), engines.jepsen(), out).with(warnings));
    }

    /** If the installed Maelstrom lacks the test's faults, the simulator's verdict stands. */
    private Outcome confirmUpstream(Outcome simulated) throws IOException, InterruptedException {
        out.println();
        Engine.Result result = engines.jepsen().run(simulated.request());
        return result.ending() == Status.REFUSED ? simulated
                : simulated.decidedBy(engines.jepsen(), result.with(simulated.result().findings().problems()));
    }
}
