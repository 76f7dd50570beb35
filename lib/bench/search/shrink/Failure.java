package bench.search.shrink;

import module java.base;
import bench.net.nemesis.Fates.Mishap;
import bench.run.result.RunResult;

/**
 * The run of a candidate that fails as the original run does.
 *
 * @param mishaps those that happened, with the numbers that the messages had in this run
 * @param roles   one for each node, in the order of the nodes
 */
record Failure(RunResult run, Evidence evidence, List<Mishap> mishaps, List<RoleRecorder.Role> roles) {}
