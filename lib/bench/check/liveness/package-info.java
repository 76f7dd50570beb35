/**
 * Checks liveness: that nodes keep serving their clients. Several checks, some in other packages, each ask a question
 * of their own:
 *
 * <ul>
 * <li><b>Do nodes recover?</b> {@code run.closing.RecoveryPhase} repeats the failed requests when all faults have
 * ended, and reports a {@link Recovery}. It needs the bench's own clients, and faults that end.
 * <li><b>Do they serve most requests while no fault hinders them?</b> {@link LivenessChecker} counts the requests of
 * each node and kind; transactions that write and those that only read are two kinds. A node fails if its errors reach
 * 5 plus 10 % of its requests, where a timeout counts twice. It also fails if more than 95 % of its requests fail over
 * 5 s, even with errors that are otherwise allowed. With {@code --bulk-input}, one timeout is enough, unless requests
 * can conflict.
 * <li><b>Do they answer the final reads?</b> {@link LivenessChecker}, because the workload's checker needs those.
 * In a randomized run, an error in a final read counts only if the two reads before it failed too.
 * <li><b>Does a node stop serving although there was no fault?</b> The outage rule of {@link LivenessChecker}: the
 * node's last 30 requests fail over 5 s, or it is silent for the last 10 s. The recovery phase alone would pass such a
 * node if it came back.
 * <li><b>Does a majority serve during a partition?</b> {@link MajorityChecker}.
 * <li><b>Does a bare majority or an idle cluster serve right after chaos?</b> {@link ProbeChecker}. No other check in
 * this list judges the tries of a probe.
 * <li><b>Does each kind of request succeed once, and do enough requests succeed overall?</b> {@link bench.check.Stats},
 * as in upstream Maelstrom. With {@code --allow-starvation}, the recovery phase replaces the first of these conditions.
 * With {@code --allow-slow}, it also replaces the counts and the outage rule.
 * <li><b>Is a single request served at all?</b> The quiet run, in {@code workload.model}.
 * <li><b>Does Maelstrom still listen to the node?</b> {@code run.result.RequirementChecker}.
 * </ul>
 *
 * <p>A fault excuses failed requests until 10 s after its end. A longer fault excuses them for as long again as it
 * lasted, except for final reads. In workloads whose requests can conflict, the error codes 0, 11, 14, 20, 21, 22 and
 * 30 are allowed, and so is any failure in the bursts of a stressed run.
 *
 * <p>A run without a recovery phase, as on upstream Maelstrom, has two weaker substitutes: the outage rule also
 * applies after faults, and {@link RareFailures} warns of a key that seems stuck.
 */
package bench.check.liveness;
