package bench.search.shrink;

import module java.base;
import bench.search.RecordedRun;

/**
 * The run of a shrinking candidate that shows the same bug as the original run, with what was recorded during it.
 *
 * @param evidence which of the candidate's calls matter for the failure
 * @param roles what each node did, in the order of the nodes
 */
record Failure(RecordedRun run, Evidence evidence, List<RoleRecorder.Role> roles) {}
