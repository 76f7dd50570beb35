package bench.course;

import module java.base;
import bench.base.io.Resource;

/**
 * Turns the starter for the workload lin-kv into a starter for Raft, for {@code maelstrom new --invariants raft}. A
 * starter is the skeleton of a node, which the user fills in.
 */
public final class RaftStarter {

    public static final String WORKLOAD = "lin-kv";

    /** The level with which the user begins to test a Raft node. */
    public static final String FIRST_LEVEL = "7c";

    /**
     * The comment lines at the top of the starter, in place of its usual {@code // test:} line. The last one has {@code
     * --require safety}, because only then does the test's search include chaos runs.
     */
    static final List<String> HEADER =
            List.of(
                    "Raft's rules: maelstrom help raft",
                    "test 7c: --invariants raft",
                    "test 7d: --invariants raft",
                    "test: -w lin-kv --node-count 3 --concurrency 2n --rate 30 --nemesis partition --require safety "
                            + "--invariants raft");

    /**
     * Raft's parts of the Java template. After an introductory line, each part begins with a line {@code == name}. In a
     * part, {@code {usual}} stands for what the starter for lin-kv has there.
     */
    private static final String PARTS_FILE = "bench/course/starters/raft.java.txt";

    private RaftStarter() {}

    /**
     * Returns the parts of the Java template by name, with Raft's messages, state and handlers.
     *
     * @param usualParts the parts of the starter for lin-kv
     */
    static Map<String, String> javaParts(Map<String, String> usualParts) {
        Map<String, String> parts = new HashMap<>(usualParts);

        String[] sections = Resource.text(PARTS_FILE).stripTrailing().split("\\R== ");
        for (int i = 1; i < sections.length; i++) { // section 0 is the introduction
            String[] nameAndText = sections[i].split("\\R", 2);
            String name = nameAndText[0];
            parts.put(name, nameAndText[1].replace("{usual}", usualParts.get(name)));
        }

        String hintLine = "// A hint:       test it once, and then run maelstrom hint " + FIRST_LEVEL;
        parts.put("test", hintLine + "\n// " + String.join("\n// ", HEADER));
        return parts;
    }
}
