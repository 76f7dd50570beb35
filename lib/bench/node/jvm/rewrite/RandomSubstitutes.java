package bench.node.jvm.rewrite;

import module java.base;

/**
 * Substitutes for the JDK's sources of randomness, and for other values that differ from run to run, such as identity
 * hash codes and thread ids. They ask the current {@link Machine}, so the seed of a run decides their results.
 */
public final class RandomSubstitutes {

    // Fields in the upper 64 bits of a UUID; see RFC 9562.
    private static final long UUID_VERSION_MASK = 0xF000L;
    private static final long UUID_VERSION_4 = 0x4000L;
    private static final long UUID_VERSION_7 = 0x7000L;
    private static final long UUID_V7_RANDOM_MASK = 0xFFFL;
    private static final int UUID_V7_TIMESTAMP_BITS = 48;

    // The lower 64 bits of a UUID begin with the variant, binary 10.
    private static final long UUID_VARIANT_IETF = Long.MIN_VALUE;
    private static final int UUID_VARIANT_BITS = 2;

    private RandomSubstitutes() {}

    @Replaces({Math.class, StrictMath.class})
    public static double random() {
        return Machine.current().random().nextDouble();
    }

    @Replaces(UUID.class)
    public static UUID randomUUID() {
        long upperBits = (seed() & ~UUID_VERSION_MASK) | UUID_VERSION_4;
        return new UUID(upperBits, randomLowerBitsOfUuid());
    }

    /** Returns a version 7 UUID. The method that this replaces was added in JDK 26. */
    @Replaces(UUID.class)
    public static UUID ofEpochMillis(long millis) {
        if (millis >>> UUID_V7_TIMESTAMP_BITS != 0) {
            throw new IllegalArgumentException("the timestamp " + millis + " does not fit into 48 bits");
        }
        long timestamp = millis << (Long.SIZE - UUID_V7_TIMESTAMP_BITS);
        long upperBits = timestamp | UUID_VERSION_7 | (seed() & UUID_V7_RANDOM_MASK);
        return new UUID(upperBits, randomLowerBitsOfUuid());
    }

    private static long randomLowerBitsOfUuid() {
        return UUID_VARIANT_IETF | (seed() >>> UUID_VARIANT_BITS);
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

    /** Returns a seeded generator. A stochastic algorithm, which would use real entropy, is replaced altogether. */
    @Replaces(RandomGeneratorFactory.class)
    public static RandomGenerator create(RandomGeneratorFactory<?> factory) {
        return factory.isStochastic() ? new NodeSecureRandom() : factory.create(seed());
    }

    @Replaces(SecureRandom.class)
    public static SecureRandom getInstanceStrong() throws NoSuchAlgorithmException {
        return makeRepeatable(SecureRandom.getInstanceStrong());
    }

    @Replaces(SecureRandom.class)
    public static SecureRandom getInstance(String algorithm) throws NoSuchAlgorithmException {
        return makeRepeatable(SecureRandom.getInstance(algorithm));
    }

    @Replaces(SecureRandom.class)
    public static SecureRandom getInstance(String algorithm, String provider) throws GeneralSecurityException {
        return makeRepeatable(SecureRandom.getInstance(algorithm, provider));
    }

    /**
     * Returns a repeatable stand-in for a generator that the program has asked for by name. SHA1PRNG keeps its
     * algorithm, because a program may seed it and expect certain numbers. The JDK's other algorithms mix in entropy
     * even if they are seeded, so any numbers will do for them.
     */
    private static SecureRandom makeRepeatable(SecureRandom original) {
        boolean repeatsForSeed = original.getAlgorithm().equalsIgnoreCase("SHA1PRNG");
        NodeSecureRandom random =
                repeatsForSeed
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

    /** Returns the node's next random number. Rewritten code passes it to generators that have no seed. */
    public static long seed() {
        return Machine.current().random().nextLong();
    }

    /** Wraps a SHA1PRNG, and seeds it from the node unless the program has seeded it before its first use. */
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

    /**
     * A {@link SecureRandom} that draws from the node's seeded generator. Rewritten code instantiates and extends this
     * class in place of its superclass, so it has the same constructors.
     */
    public static class NodeSecureRandom extends SecureRandom {

        /** Whether a {@link SecureRandomSpi} was passed to the constructor, and supplies the numbers instead. */
        private boolean hasOwnAlgorithm;

        /** The JDK's generator that this one stands in for, or null. It supplies the name, and handles reseeding. */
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
