package bench.run;

import static bench.base.UsageException.require;

import module java.base;

/**
 * The value of {@code --concurrency}: how many clients a test has. As in jepsen.cli, {@code 3} means three clients in
 * all, and {@code 3n} means three for each node.
 */
public record Concurrency(int count, boolean isPerNode) {

    /** The most clients in one test. */
    static final int MAX_CLIENTS = 100_000;

    static final String LIMIT_RULE = "There can be at most " + MAX_CLIENTS + " workers";

    private static final Pattern SYNTAX = Pattern.compile("-?[0-9]+n?");

    static Concurrency parse(String flag, String text) {
        require(SYNTAX.matcher(text).matches(), flag, text, "Must be an integer, optionally followed by n.");
        BigInteger count = new BigInteger(text.replace("n", ""));
        require(count.signum() > 0, flag, text, "Must be at least 1");
        require(count.compareTo(BigInteger.valueOf(MAX_CLIENTS)) <= 0, flag, text, LIMIT_RULE);
        return new Concurrency(count.intValue(), text.endsWith("n"));
    }

    /** Returns the number of clients in a cluster of this many nodes. */
    int total(int nodes) {
        return isPerNode ? Math.multiplyExact(count, nodes) : count;
    }

    @Override
    public String toString() {
        return count + (isPerNode ? "n" : "");
    }
}
