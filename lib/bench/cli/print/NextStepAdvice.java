package bench.cli.print;

import module java.base;
import bench.check.Status;
import bench.engine.EngineKind;
import bench.node.NodeFailure;
import bench.report.explain.trace.Trace;
import bench.run.result.Judge;
import bench.run.result.RunResult;
import bench.verify.TestResult;
import bench.verify.TestSpec;

/** Chooses the commands that the last line of a failed test suggests, such as {@code maelstrom why}. */
final class NextStepAdvice {

    private NextStepAdvice() {}

    /** Returns up to two suggestions: how to see more of the failure, and how to get a hint for the level. */
    static List<String> suggestions(TestSpec spec, TestResult result) {
        List<String> suggestions = new ArrayList<>();

        Trace trace = result.findings().firstTrace();
        boolean hasTrace = result.ending() == Status.INVALID && !trace.steps().isEmpty();
        boolean endsWithTrace = hasTrace && !spec.asksForShrink(); // --shrink prints another run after the trace
        if (failsByCost(result)) {
            suggestions.add("maelstrom report has the whole profile");
        } else if (endsWithTrace && trace.extent() == Trace.Extent.WHOLE) {
            suggestions.add("maelstrom report draws these steps");
        } else if (endsWithTrace) {
            String command = result.ranOn(EngineKind.SIM) ? "why" : "report"; // why needs the simulator
            suggestions.add("maelstrom " + command + " shows more steps");
        }

        if (spec.level().isPresent() && !result.hasFailedToStart()) {
            suggestions.add("maelstrom hint " + spec.level().get() + " gives a hint");
        }
        return suggestions;
    }

    /** Whether the test has failed by an exceeded limit or by too many messages, and not by a wrong answer. */
    private static boolean failsByCost(TestResult result) {
        Optional<NodeFailure> nodeFailure = result.run().flatMap(RunResult::failure);
        boolean sendsTooMuch = nodeFailure.isPresent() && nodeFailure.get().isExcessiveTraffic();
        return Judge.exceedsOnlyLimits(result.results()) || sendsTooMuch;
    }
}
