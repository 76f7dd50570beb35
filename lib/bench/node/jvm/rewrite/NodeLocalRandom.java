package bench.node.jvm.rewrite;

import module java.base;

/**
 * Stands in for {@link ThreadLocalRandom}, which can be neither seeded nor extended. The full names of both classes
 * must have the same length, so that one can replace the other in a class file without moving any other byte.
 */
public final class NodeLocalRandom extends Random {

    private static final NodeLocalRandom INSTANCE = new NodeLocalRandom();

    private NodeLocalRandom() {
    }

    /** Renames the type everywhere: in calls, fields, signatures and stack maps. */
    static byte[] substituteIn(byte[] classFile) {
        return new String(classFile, StandardCharsets.ISO_8859_1)
                .replace("java/util/concurrent/ThreadLocalRandom", NodeLocalRandom.class.getName().replace('.', '/'))
                .getBytes(StandardCharsets.ISO_8859_1);
    }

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
}
