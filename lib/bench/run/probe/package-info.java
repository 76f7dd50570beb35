/**
 * Asks a cluster whether it makes progress in the middle of a run, before later writes can repair its state.
 *
 * <p>A <i>probe</i> is a read or a write that the {@link Prober} repeats until it is served, while no other client
 * works and no fault changes. {@code bench.run.ProbeRounds} places probes between periods of chaos, and a scenario
 * marks them with {@code :probe?}. {@code bench.check.liveness.ProbeChecker} reports a probe that was never served.
 */
package bench.run.probe;
