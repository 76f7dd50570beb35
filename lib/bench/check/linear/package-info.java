/** Checks that registers are linearizable. Begin with {@link Linearizable}. */
package bench.check.linear;
