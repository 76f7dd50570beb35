package bench.node.jvm.rewrite;

import module java.base;

/** The JDK's sources of randomness, on the current {@link Machine}. */
public final class RandomSubstitutes {

    private RandomSubstitutes() {}

    @Replaces({Math.class, StrictMath.class})
    public static double random() {
        return Machine.current().random().nextDouble();
    }

    @Replaces(UUID.class)
    public static UUID randomUUID() {
        return new UUID(seed() & ~0xF000L | 0x4000L, seed() >>> 2 | Long.MIN_VALUE); // version 4, IETF variant
    }

    /** JDK 26 has it. */
    @Replaces(UUID.class)
    public static UUID ofEpochMillis(long millis) {
        if (millis >>> 48 != 0) {
            throw new IllegalArgumentException("the timestamp " + millis + " does not fit into 48 bits");
        }
        return new UUID(millis << 16 | 0x7000L | seed() & 0xFFFL, seed() >>> 2 | Long.MIN_VALUE); // version 7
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
    public static SecureRandom getInstanceStrong() throws NoSuchAlgorithmException {
        return onNode(SecureRandom.getInstanceStrong());
    }

    @Replaces(SecureRandom.class)
    public static SecureRandom getInstance(String algorithm) throws NoSuchAlgorithmException {
        return onNode(SecureRandom.getInstance(algorithm));
    }

    @Replaces(SecureRandom.class)
    public static SecureRandom getInstance(String algorithm, String provider) throws GeneralSecurityException {
        return onNode(SecureRandom.getInstance(algorithm, provider));
    }

    /** Of the JDK's algorithms, only SHA1PRNG repeats its numbers for a seed. The others mix in entropy. */
    private static SecureRandom onNode(SecureRandom original) {
        NodeSecureRandom random =
                original.getAlgorithm().equalsIgnoreCase("SHA1PRNG")
                        ? new NodeSecureRandom(new Seedable(original), original.getProvider())
                        : new NodeSecureRandom();
        random.original = original;
        return random;
    }

    @Replaces(SecureRandom.class)
    public static byte[] getSeed(int length) {
        if (length < 0) {
            throw new IllegalArgumentException("the number of bytes is negative");
        }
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

    /** A generator that gets a seed from the node, unless the script gives it one before the first use. */
    private static final class Seedable extends SecureRandomSpi {

        private final SecureRandom original;
        private boolean isSeeded;

        Seedable(SecureRandom original) {
            this.original = original;
        }

        @Override
        protected void engineSetSeed(byte[] seed) {
            original.setSeed(seed);
            isSeeded = true;
        }

        @Override
        protected void engineNextBytes(byte[] bytes) {
            if (!isSeeded) {
                engineSetSeed(getSeed(Long.BYTES));
            }
            original.nextBytes(bytes);
        }

        @Override
        protected byte[] engineGenerateSeed(int length) {
            return getSeed(length);
        }
    }

    /** Created and extended in place of its superclass, so it has the same constructors. */
    public static class NodeSecureRandom extends SecureRandom {

        private boolean hasOwnAlgorithm;

        /** The generator that the script has asked for by name, or null. It answers all but requests for numbers. */
        private SecureRandom original;

        public NodeSecureRandom() {}

        public NodeSecureRandom(byte[] seed) {
            super(seed);
        }

        protected NodeSecureRandom(SecureRandomSpi implementation, Provider provider) {
            super(implementation, provider);
            hasOwnAlgorithm = true;
        }

        @Override
        public void nextBytes(byte[] bytes) {
            if (hasOwnAlgorithm) {
                super.nextBytes(bytes);
            } else {
                Machine.current().random().nextBytes(bytes);
            }
        }

        @Override
        public String getAlgorithm() {
            return original == null ? super.getAlgorithm() : original.getAlgorithm();
        }

        @Override
        public void reseed() {
            if (original == null) {
                super.reseed();
            } else {
                original.reseed();
            }
        }

        @Override
        public byte[] generateSeed(int length) {
            return RandomSubstitutes.getSeed(length);
        }
    }
}
