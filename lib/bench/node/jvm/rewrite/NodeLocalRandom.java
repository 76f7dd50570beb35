package bench.node.jvm.rewrite;

import module java.base;

/**
 * Replaces {@link ThreadLocalRandom} in rewritten code, and draws its numbers from the current node's seeded generator.
 *
 * <p>{@code ThreadLocalRandom} can be neither seeded nor extended, so the rewriter renames all uses of that type to
 * this one. All nodes share the only instance, which has no state that matters: each call asks the current
 * {@link Machine}.
 */
public final class NodeLocalRandom extends Random {

    private static final NodeLocalRandom INSTANCE = new NodeLocalRandom();

    private NodeLocalRandom() {}

    public static NodeLocalRandom current() {
        return INSTANCE;
    }

    @Override
    protected int next(int bits) {
        return Machine.current().random().nextInt() >>> (Integer.SIZE - bits);
    }

    /** Overridden because {@link Random} computes two values at once, and another node would get the second. */
    @Override
    public double nextGaussian() {
        return Machine.current().random().nextGaussian();
    }

    /** Throws, as in {@code ThreadLocalRandom}, except for the one call by the constructor of {@link Random}. */
    @Override
    public void setSeed(long seed) {
        boolean isConstructed = INSTANCE != null;
        if (isConstructed) {
            throw new UnsupportedOperationException();
        }
    }
}
