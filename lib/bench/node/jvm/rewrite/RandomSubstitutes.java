package bench.node.jvm.rewrite;

import module java.base;

/** The JDK's sources of randomness, on the current {@link Machine}. */
public final class RandomSubstitutes {

    private RandomSubstitutes() {
    }

    @Replaces({Math.class, StrictMath.class})
    public static double random() {
        return Machine.current().random().nextDouble();
    }

    @Replaces(UUID.class)
    public static UUID randomUUID() {
        return new UUID(seed() & ~0xF000L | 0x4000L, seed() >>> 2 | Long.MIN_VALUE); // version 4, IETF variant
    }

    @Replaces(Collections.class)
    public static void shuffle(List<?> list) {
        Collections.shuffle(list, Machine.current().random());
    }

    @Replaces(RandomGenerator.class)
    public static RandomGenerator getDefault() {
        return create(RandomGeneratorFactory.getDefault());
    }

    @Replaces(RandomGenerator.class)
    public static RandomGenerator of(String name) {
        return create(RandomGeneratorFactory.of(name));
    }

    @Replaces(RandomGeneratorFactory.class)
    public static RandomGenerator create(RandomGeneratorFactory<?> factory) {
        return factory.isStochastic() ? new NodeSecureRandom() : factory.create(seed());
    }

    @Replaces(SecureRandom.class)
    public static SecureRandom getInstanceStrong() {
        return new NodeSecureRandom();
    }

    @Replaces(SecureRandom.class)
    public static SecureRandom getInstance(String algorithm) throws NoSuchAlgorithmException {
        SecureRandom.getInstance(algorithm); // throws if there is no such algorithm
        return new NodeSecureRandom();
    }

    @Replaces(SecureRandom.class)
    public static SecureRandom getInstance(String algorithm, String provider) throws GeneralSecurityException {
        SecureRandom.getInstance(algorithm, provider); // throws if either is unknown
        return new NodeSecureRandom();
    }

    @Replaces(SecureRandom.class)
    public static byte[] getSeed(int length) {
        byte[] bytes = new byte[length];
        Machine.current().random().nextBytes(bytes);
        return bytes;
    }

    @Replaces(System.class)
    public static int identityHashCode(Object object) {
        return object == null ? 0 : Machine.current().identityHashCode(object);
    }

    @Replaces(Thread.class)
    public static long threadId(Thread thread) {
        return Machine.current().threadId(thread);
    }

    @Replaces(Thread.class)
    public static long getId(Thread thread) {
        return threadId(thread);
    }

    /** The seed for a generator that was created without one. */
    public static long seed() {
        return Machine.current().random().nextLong();
    }

    /** Created and extended in place of its superclass, so it has the same constructors. */
    public static class NodeSecureRandom extends SecureRandom {

        public NodeSecureRandom() {
        }

        public NodeSecureRandom(byte[] seed) {
            super(seed);
        }

        protected NodeSecureRandom(SecureRandomSpi implementation, Provider provider) {
            super(implementation, provider);
        }

        @Override
        public void nextBytes(byte[] bytes) {
            Machine.current().random().nextBytes(bytes);
        }

        @Override
        public byte[] generateSeed(int length) {
            return RandomSubstitutes.getSeed(length);
        }
    }
}
