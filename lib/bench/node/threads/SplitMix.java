package bench.node.threads;

/**
 * Hashes a number with SplitMix64.
 *
 * <p>The scheduler and the stall strategies derive their choices from hashes of the seed, the time and the place in the
 * program. Unlike a draw from a random generator, such a choice does not depend on how many choices came before it. So
 * it mostly stays the same when shrinking removes other requests from a run.
 */
public final class SplitMix {

    private SplitMix() {}

    /** Returns a hash that is never negative. Similar values have unrelated hashes. */
    public static long mix(long value) {
        // The constants and shifts are those of the published algorithm (splitmix64.c by Sebastiano Vigna).
        long bits = value + 0x9e3779b97f4a7c15L;
        bits = (bits ^ (bits >>> 30)) * 0xbf58476d1ce4e5b9L;
        bits = (bits ^ (bits >>> 27)) * 0x94d049bb133111ebL;
        bits = bits ^ (bits >>> 31);
        return bits >>> 1; // clears the sign bit
    }
}
