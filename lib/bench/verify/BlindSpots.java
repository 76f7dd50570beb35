package bench.verify;

import module java.base;
import bench.check.Requirement;
import bench.finding.Code;
import bench.finding.Finding;
import bench.report.RunReport;
import bench.run.TestOptions;
import bench.search.swarm.ChaosRuns;

/** Tells which kinds of bugs a test that has passed could not have found. */
final class BlindSpots {

    /** A bug that shows in one run of ten survives fewer runs in more than one search of ten. */
    private static final int FEW_RUNS = 20;

    private BlindSpots() {
    }

    static List<Finding> of(TestRuns runs, TestState passed) {
        SearchResult search = passed.search();
        TestSpec spec = runs.test.spec();
        TestOptions test = spec.options();
        List<Finding> found = new ArrayList<>();
        if (test.hasPlan()) {
            return found; // a scenario claims nothing beyond its own steps
        }
        if (search.swarm().isEmpty() && !search.showsBug()) {
            found.add(Finding.of(Code.NO_SEARCH));
        } else if (!search.showsBug() && search.swarm().get().valid() < FEW_RUNS && spec.randomizedRuns().isEmpty()) {
            found.add(Finding.of(Code.FEW_RUNS).with("runs", search.swarm().get().valid()));
        }
        found.addAll(runs.test.omissions(Finding.Kind.UNCHECKED));
        if (runs.test.has(Step.Kind.QUIET_RUN) && passed.quietRun().filter(BlindSpots::isComplete).isEmpty()) {
            found.add(Finding.of(Code.NO_QUIET_RUN));
        }
        passed.result().run().ifPresent(run -> found.addAll(run.findings(Finding.Kind.UNCHECKED)));
        if (ChaosRuns.needsConsensus(test) && test.required().contains(Requirement.NO_SERVICES)
                && runs.engines.sim().invariants().isEmpty()) {
            found.add(Finding.of(Code.NO_INVARIANTS));
        }
        return found;
    }

    private static boolean isComplete(RunReport quiet) {
        return quiet.run().failure().isEmpty() && !quiet.run().advice().containsKey(Requirement.LIVENESS.toString());
    }
}
