package bench.search.shrink;

import module java.base;
import bench.net.nemesis.Fates.Mishap;
import bench.run.result.RunResult;

/**
 * The run of a shrinking candidate that shows the same bug as the original run, with what was recorded during it.
 *
 * @param evidence which of the candidate's calls matter for the failure
 * @param numberedMessageFaults the messages that were lost, duplicated or delayed, by the numbers that they had in this
 *     run. A stored scenario needs this form
 * @param roles what each node did, in the order of the nodes
 */
record Failure(RunResult run, Evidence evidence, List<Mishap> numberedMessageFaults, List<RoleRecorder.Role> roles) {}
