package bench.net.nemesis;

import module java.base;

/** Two common random choices. */
final class Draws {

    private Draws() {}

    /** Returns one of the choices, each with the same probability. */
    static <T> T oneOf(List<T> choices, RandomGenerator random) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Returns true with a probability of {@code 1 / n}. */
    static boolean oneIn(int n, RandomGenerator random) {
        return random.nextInt(n) == 0;
    }
}
