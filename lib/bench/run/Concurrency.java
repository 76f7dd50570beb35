package bench.run;

import module java.base;
import bench.base.UsageException;

/**
 * The value of {@code --concurrency}: how many clients a test has. As in jepsen.cli, {@code 3} means three clients in
 * all, and {@code 3n} means three for each node.
 */
public record Concurrency(int count, boolean isPerNode) {

    /** A positive number of at most six digits, optionally followed by {@code n}. */
    private static final Pattern SYNTAX = Pattern.compile("[1-9][0-9]{0,5}n?");

    static Concurrency parse(String flag, String text) {
        boolean isValid = SYNTAX.matcher(text).matches();
        UsageException.require(isValid, flag, text, "Must be an integer, optionally followed by n.");
        return new Concurrency(Integer.parseInt(text.replace("n", "")), text.endsWith("n"));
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
