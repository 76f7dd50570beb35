/**
 * Checks that registers are linearizable: each read, write and compare-and-set appears to take effect at one instant
 * between its request and its reply. Begin with {@link Linearizable}. Its {@link OrderSearch} also serves the models of
 * users' workloads.
 */
package bench.check.linear;
