package bench.run;

import module java.base;
import bench.base.UsageException;

/** How many clients a test has. As in jepsen.cli, {@code 3n} means three for each node. */
public record Concurrency(int count, boolean isPerNode) {

    static Concurrency parse(String flag, String text) {
        UsageException.require(
                text.matches("[1-9][0-9]{0,5}n?"), flag, text, "Must be an integer, optionally followed by n.");
        return new Concurrency(Integer.parseInt(text.replace("n", "")), text.endsWith("n"));
    }

    int total(int nodes) {
        return isPerNode ? Math.multiplyExact(count, nodes) : count;
    }

    @Override
    public String toString() {
        return count + (isPerNode ? "n" : "");
    }
}
