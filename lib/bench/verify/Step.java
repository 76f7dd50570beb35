package bench.verify;

import bench.engine.Engine;
import bench.engine.jepsen.JepsenEngine;

/**
 * One step of a {@link TestPlan}.
 *
 * @param decides whether its failure fails the test. If not, that is a warning
 */
public record Step(Kind kind, Engine engine, boolean decides) {

    public enum Kind {
        /** The run in which the same test last failed in this folder. */
        REMEMBERED_RUN,
        /** One request at a time and no faults, compared with the workload's model. */
        QUIET_RUN,
        /** The first few runs of the search, if the official run is long. */
        EARLY_RUNS,
        /** The run with the options of the test. */
        OFFICIAL_RUN,
        /** The randomized runs. */
        SEARCH,
        /** Runs with Go's race detector. */
        RACE_CHECK
    }

    public boolean isUpstream() {
        return engine instanceof JepsenEngine;
    }
}
