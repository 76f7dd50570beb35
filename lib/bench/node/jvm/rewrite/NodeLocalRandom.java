package bench.node.jvm.rewrite;

import module java.base;

/** Stands in for {@link ThreadLocalRandom}, which can be neither seeded nor extended. */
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

    /** Overridden because {@link Random} keeps a second result, which another node would get. */
    @Override
    public double nextGaussian() {
        return Machine.current().random().nextGaussian();
    }

    /** The constructor of {@link Random} calls this once, before there is an instance. */
    @Override
    public void setSeed(long seed) {
        if (INSTANCE != null) {
            throw new UnsupportedOperationException();
        }
    }
}
