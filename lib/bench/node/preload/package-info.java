/**
 * Virtual time through {@code LD_PRELOAD}. The shim, {@code virtual_time.c}, replaces clocks, threads and random
 * numbers. {@link ShimBuild} compiles it, and {@link PreloadProcess} talks to it.
 */
package bench.node.preload;
