/**
 * Checks that nodes serve their clients. Each check asks a question of its own:
 *
 * <ul>
 * <li><b>Do nodes recover?</b> {@code run.RecoveryPhase} repeats the failed requests when all faults have ended, and
 * reports a {@link Recovery}. It needs the bench's own clients, and faults that end.
 * <li><b>Do they serve most requests while no fault hinders them?</b> {@link LivenessChecker} counts the requests of
 * each node and kind; transactions that write and those that only read are two kinds. A node fails if its errors reach
 * 5 plus 10 % of its requests, where silence counts twice, or if more than 95 % of them fail over 5 s, even lawfully.
 * <li><b>Do they answer the final reads?</b> {@link LivenessChecker} again, because the workload's checker needs those.
 * In a randomized run, a failed final read counts only if the two reads before it failed too.
 * <li><b>Does a node stop serving although there was no fault?</b> The outage rule of {@link LivenessChecker}: its last
 * 30 requests fail over 5 s, or it is silent for the last 10 s. The recovery phase would pass it, if it came back.
 * <li><b>Does a majority serve during a partition?</b> {@link MajorityChecker}.
 * <li><b>Is each kind of request served once, and enough of all?</b> {@link bench.check.Stats}, as in upstream
 * Maelstrom. {@code --allow-starvation} leaves the first part to the recovery phase, and {@code --allow-slow} leaves
 * that, the counts and the outage rule to it.
 * <li><b>Is a single request served at all?</b> The quiet run, in {@code workload.model}.
 * <li><b>Does Maelstrom still listen to the node?</b> {@code run.result.RequirementChecker}.
 * </ul>
 *
 * <p>A fault excuses the requests of the next 10 s. After a longer fault, those other than final reads are excused for
 * as long as it lasted. Where requests can conflict, the errors 0, 11, 14, 20, 21, 22 and 30 are lawful, and so is any
 * failure in the bursts of a stressed run.
 *
 * <p>A run without a recovery phase, as on upstream Maelstrom or in versions 1 to 4 of the simulator, has two weaker
 * substitutes: the outage rule also applies after faults, and {@link RareFailures} warns of a key that seems stuck.
 */
package bench.check.liveness;
