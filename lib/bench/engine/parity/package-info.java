/**
 * Checks that a Java program behaves in-process as it does in a JVM of its own, which is how upstream Maelstrom starts
 * it. For example, a script may read a file from the user's folder. That works in-process, but upstream starts the
 * script in the temporary folder. {@link ParityCheck} starts the node in both ways, sends it the same requests, and
 * compares the outcomes.
 *
 * <p>One start with its outcomes is a {@code Trial}. {@code SimulatedTrial} makes a trial in virtual time, and
 * {@code ProcessTrial} in real time. In both, {@code TrialClient} sends the requests, and {@code TrialRecorder} lists
 * their outcomes. {@code TrialComparison} separates real differences from chance, and {@code ParityCache} stores the
 * result.
 *
 * <p>The check does not cover code that only faults, long runs or concurrent requests reach. The test kit's JUnit
 * clusters run without it.
 */
package bench.engine.parity;
