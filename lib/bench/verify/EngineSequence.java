package bench.verify;

import module java.base;
import bench.check.Status;
import bench.engine.Engine.Request;
import bench.engine.Engine;
import bench.engine.Engines;
import bench.node.NodeFailure;
import bench.report.finding.Finding;
import bench.run.result.Figures;
import bench.run.result.RunResult;
import bench.verify.TestEvent.Notice;
import bench.verify.TestSpec.Rule;

/**
 * The order of engines and runs in one test: its repetitions, the search, upstream Maelstrom after the search, and the
 * engine that takes over if another one cannot go on.
 */
record EngineSequence(Engines engines, TestSpec spec, TestListener listener) {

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
        int count = spec.testCount();
        int ran = 0;
        Engine engine = first;
        Outcome last;
        do {
            int offset = spec.has(Rule.ONCE) ? ran : count - 1 - ran; // the last run has the seed of the search
            last = runWithFallback(request.withSeed(request.options().seed() + offset), engine, ran == count - 1);
            if (last.result().ending().isJudged() && !last.engine().printsClosingLine(request)) {
                listener.on(new TestEvent.Judged(last.result().ending()));
            }
            engine = last.engine();
            ran++;
        } while (ran < count && last.isValid());
        if (count > 1) {
            listener.on(new TestEvent.Repeated(count, ran, last.isValid() ? ran : ran - 1));
        }
        return last;
    }

    private Outcome singleRun(Request request, Engine engine) throws IOException, InterruptedException {
        return new Outcome(request, engine, ConclusiveRun.of(request, engine, listener), Optional.empty());
    }

    /** Real time takes over if the simulator gives up, and the bench if upstream Maelstrom refuses a level. */
    private Outcome runWithFallback(Request request, Engine engine, boolean isLast)
            throws IOException, InterruptedException {
        Outcome outcome = runOnce(request, engine, isLast);
        if (spec.has(Rule.GRADED)) {
            outcome = withCauseOfOverload(outcome);
        }
        Optional<NodeFailure> runaway = outcome.failure().filter(failure -> failure.kind().isRunaway());
        if (runaway.isPresent() && spec.has(Rule.GRADED)) {
            return outcome.decidedBy(outcome.engine(),
                    outcome.result().refuted(outcome.result().findings().ranked().getFirst()));
        } else if (spec.engine().isPresent()) {
            return outcome;
        } else if (outcome.result().gaveUp() && spec.level().isPresent()
                && outcome.result().checked().filter(RunResult::hasExhaustedMessageLimit).isPresent()) {
            return failByMessageLimit(outcome);
        } else if (outcome.result().gaveUp() || runaway.isPresent()) { // upstream accepts any amount of traffic
            listener.on(Notice.RESTARTING_IN_REAL_TIME);
            Outcome restarted = singleRun(request,
                    engine.isRepeatable() ? engines.liveBecause(whyGivenUp(outcome.result())) : engine);
            List<Finding> warnings = runaway.isEmpty() ? List.of()
                    : outcome.result().findings().withErrorsAsWarnings().problems();
            return restarted.decidedBy(restarted.engine(), restarted.result().with(warnings));
        } else if (spec.level().isPresent() && outcome.result().ending() == Status.REFUSED) {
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
        listener.on(Notice.OVERLOAD_EXPLAINED);
        held.writeTo(engines.context().out());
        return healthy;
    }

    /** In real time, such a flood overloads the machine, and the result would be about the load. */
    private Outcome failByMessageLimit(Outcome flooded) {
        RunResult run = flooded.result().checked().orElseThrow();
        double perOperation = run.outcome().stats().serverMessagesPerOp(Math.max(1, run.operations()));
        String why = "The nodes flooded the network with %s server messages per operation; the limit is %s."
                .formatted(Figures.digits(perOperation), Figures.digits(run.test().limits().maxMsgsPerOp()));
        Finding error = Finding.error(Finding.Kind.BREAKDOWN, why);
        listener.on(new TestEvent.Flooded(error));
        return flooded.decidedBy(flooded.engine(), flooded.result().refuted(error));
    }

    /** A scorecard shows this without the output before it. */
    private static String whyGivenUp(Engine.Result result) {
        return "the simulator gave up, because " + result.checked().map(run -> run.outcome().broken())
                .map(broken -> "node " + broken.node() + " " + broken.headline())
                .orElse("the script behaves differently as a process");
    }

    /** One run can pass by chance, so the last one comes with the search, if the simulator can run the node. */
    private Outcome runOnce(Request request, Engine engine, boolean isLast) throws IOException, InterruptedException {
        boolean isUpstream = engine.hasOwnCheckers();
        boolean hasSearch = isLast && !spec.has(Rule.ONCE)
                && (engine.isRepeatable() || isUpstream && engines.canAddSimulatedRuns(request));
        if (!hasSearch) {
            return singleRun(request, engine);
        }
        boolean searchDecides = !isUpstream || spec.has(Rule.GRADED) && spec.engine().isEmpty();
        SwarmPhase phase = new SwarmPhase(new FailureDisplay(engines, spec, request, listener));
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
        List<Finding> warnings = simulated.result().findings().problems();
        if (!simulated.isValid()) {
            listener.on(Notice.FAILED_BEFORE_UPSTREAM);
            warnings = List.of(Finding.warning(Finding.Kind.SEARCH, "fails in simulated runs"));
        }
        return simulated.decidedBy(engines.jepsen(),
                ConclusiveRun.of(simulated.request(), engines.jepsen(), listener).with(warnings));
    }

    /** If the installed Maelstrom lacks the test's faults, the simulator's verdict stands. */
    private Outcome confirmUpstream(Outcome simulated) throws IOException, InterruptedException {
        listener.on(Notice.PASSED_BEFORE_UPSTREAM);
        Engine.Result result = engines.jepsen().run(simulated.request());
        return result.ending() == Status.REFUSED ? simulated
                : simulated.decidedBy(engines.jepsen(), result.with(simulated.result().findings().problems()));
    }
}
