package bench.search.swarm;

import module java.base;
import bench.finding.Code;
import bench.run.result.RunResult;
import bench.workload.file.Reach;
import bench.workload.larger.Sizes;

/**
 * What valid randomized runs have tested.
 *
 * @param sizes the largest size that any of them had, in each dimension
 * @param succeededTypes the types of request that have succeeded in any of them
 * @param hasTestedTornWrites whether a run with {@code --power-loss} has tested torn writes
 * @param reach what a workload file has reached in them
 */
public record Coverage(Sizes sizes, Set<String> succeededTypes, boolean hasTestedTornWrites, Reach reach) {

    static final Coverage NONE = new Coverage(Sizes.NONE, Set.of(), false, Reach.NONE);

    /** @param sizes those of the run's sizes that it has really tested */
    static Coverage of(RunResult run, Sizes sizes) {
        // A run with power failures that has not tested torn writes has a note on them.
        boolean hasTestedTornWrites =
                run.test().losesPower() && run.findings().stream().noneMatch(note -> note.is(Code.TORN_WRITES));
        return new Coverage(sizes, run.succeededTypes(), hasTestedTornWrites, run.reach());
    }

    Coverage plus(Coverage other) {
        Set<String> allTypes = new TreeSet<>(succeededTypes);
        allTypes.addAll(other.succeededTypes);
        boolean hasTornWrites = hasTestedTornWrites || other.hasTestedTornWrites;
        return new Coverage(sizes.max(other.sizes), allTypes, hasTornWrites, reach.plus(other.reach));
    }
}
