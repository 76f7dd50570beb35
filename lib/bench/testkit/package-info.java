/**
 * The API with which users test their own nodes in JUnit. {@link bench.testkit.Cluster} runs simulated nodes step by
 * step, {@link bench.testkit.Levels} asserts that a program passes a level, and {@link bench.testkit.Invariant} adds
 * checks to either. See lib/docs/junit.md.
 */
package bench.testkit;
