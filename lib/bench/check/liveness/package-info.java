/** Checks that nodes serve their clients. The entry point is {@link bench.check.liveness.LivenessChecker}. */
package bench.check.liveness;
