/**
 * Virtual time through {@code LD_PRELOAD}. The shim, {@code virtual_time.c}, replaces clocks, threads and random
 * numbers. {@link ShimBuild} compiles it, and {@link PreloadProcess} talks to it.
 *
 * <p>The shim lets one thread run at a time. When all threads wait, it tells the simulator when the first one will wake
 * up, and the simulator moves on to the next event.
 */
package bench.node.preload;
