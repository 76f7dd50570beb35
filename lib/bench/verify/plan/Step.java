package bench.verify.plan;

import bench.engine.Engine;
import bench.engine.jepsen.JepsenEngine;

/**
 * One step of a test. {@link Planner} plans those of a test that passes, and {@link Transitions} adds the others.
 *
 * @param decides whether its failure fails the test. If not, that is a warning
 */
public record Step(Kind kind, Engine engine, boolean decides) {

    public enum Kind {
        /** The quiet run with which a level begins. Only a wrong reply or traffic without end fails it. */
        EARLY_QUIET_RUN,
        /** The runs in which the same test has failed before in this folder. */
        REMEMBERED_RUNS,
        /** The first few runs of the search, if the official run is long. */
        EARLY_RUNS,
        /** The run with the options of the test. */
        OFFICIAL_RUN,
        /** The randomized runs. */
        SEARCH,
        /** Runs with Go's race detector. */
        RACE_CHECK,
        /** Reports what the remembered and the randomized runs have shown. */
        SUMMARY,
        /** One request at a time and no faults, compared with the workload's model. It reuses an early quiet run. */
        QUIET_RUN,

        /** Shrinks and explains the failing run that the steps before it have found. */
        COUNTEREXAMPLE,
        /** Tests the elections of a Raft that does not serve clients yet. */
        ELECTION_CHECK,
        /** Decides whether a run that had to be stopped fails the test for its traffic. */
        TRAFFIC_CHECK,
        /** The official run again, because the simulator gave up. */
        REAL_TIME_RUN
    }

    public boolean isUpstream() {
        return engine instanceof JepsenEngine;
    }

    /** Another step on the same engine, whose verdict counts as much. */
    Step then(Kind other) {
        return new Step(other, engine, decides);
    }
}
