/**
 * The API with which users test their own nodes in JUnit. {@link bench.testkit.Cluster} runs simulated nodes step by
 * step, {@link bench.testkit.Levels} asserts that a program passes a level, {@link bench.testkit.Tests} that it passes
 * any other test, and {@link bench.testkit.Invariant} adds checks to each of them. See lib/docs/junit.md.
 */
package bench.testkit;
