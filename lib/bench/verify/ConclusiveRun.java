package bench.verify;

import module java.base;
import bench.check.Status;
import bench.engine.Engine.Request;
import bench.engine.Engine;
import bench.report.finding.Finding;
import bench.verify.TestEvent.Notice;

/** Repeats the official run of a level until it has tested what the level is about, or has failed. */
final class ConclusiveRun {

    /** On two nodes, half of all partitions separate nothing. So many such runs in a row are one in a million. */
    private static final int MAX_RUNS = 20;

    private ConclusiveRun() {
    }

    /** Each further run has the next seed. A test without requirements gets one run, as on upstream Maelstrom. */
    static Engine.Result of(Request request, Engine engine, TestListener listener)
            throws IOException, InterruptedException {
        Engine.Result result = engine.run(request);
        for (int runs = 1; isInconclusive(result, request); runs++) {
            if (runs == MAX_RUNS) {
                Finding why = Finding.error(Finding.Kind.UNTESTED,
                        "None of %d runs has tested what the options ask for.".formatted(runs));
                listener.on(new TestEvent.Untested(why));
                return new Engine.Result(Status.UNKNOWN, result.run(), result.store(),
                        result.findings().and(List.of(why)));
            }
            listener.on(Notice.RUN_INCONCLUSIVE);
            result = engine.run(request.withSeed(request.options().seed() + runs));
        }
        return result;
    }

    private static boolean isInconclusive(Engine.Result result, Request request) {
        return !request.options().required().isEmpty() && !result.ending().isFailure()
                && result.findings().has(Finding.Kind.UNTESTED);
    }
}
