package bench.verify.plan;

import bench.engine.Engine;
import bench.engine.jepsen.JepsenEngine;

/** One step of a test: what to do, and on which engine. A failure in any step fails the test. */
public record Step(Kind kind, Engine engine) {

    public enum Kind {
        // Planner chooses among these for a test that passes.

        /** The {@link #QUIET_RUN} at the beginning of a level. Only a wrong reply or endless work fails it. */
        EARLY_QUIET_RUN,
        /** Replays the runs in which the same test has failed before in this folder. */
        REMEMBERED_RUNS,
        /** Makes the first few randomized runs before a long official run. */
        EARLY_RUNS,
        /** Makes the run that has exactly the options of the test. */
        OFFICIAL_RUN,
        /** Makes the randomized runs. */
        SEARCH,
        /** Makes runs with Go's race detector. */
        RACE_CHECK,
        /**
         * Sends one request at a time without faults, and compares the replies with the workload's model. If there was
         * an early quiet run, this step reuses its result.
         */
        QUIET_RUN,

        // Transitions adds these after a step that has not passed.

        /** Shrinks and explains the failing run that an earlier step has found. */
        COUNTEREXAMPLE,
        /** Tests the elections of a Raft that does not serve clients yet. */
        ELECTION_CHECK,
        /** Decides whether a run that had to be stopped fails the test for its traffic. */
        TRAFFIC_CHECK,
        /** Repeats the official run in real time, because the simulator gave up. */
        REAL_TIME_RUN
    }

    /** Whether upstream Maelstrom runs this step, and not one of the bench's own engines. */
    public boolean isUpstream() {
        return engine instanceof JepsenEngine;
    }

    /** Returns a step of another kind on the same engine. */
    Step withKind(Kind newKind) {
        return new Step(newKind, engine);
    }
}
