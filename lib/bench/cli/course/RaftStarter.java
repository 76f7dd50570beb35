package bench.cli.course;

import module java.base;
import bench.base.io.Resource;

/** What {@code maelstrom new --invariants raft} changes in the starter for lin-kv. */
final class RaftStarter {

    static final String WORKLOAD = "lin-kv";
    static final String FIRST_LEVEL = "7c";

    /** The comments that replace the test line. Only a test that requires safety has chaos runs in its search. */
    static final List<String> HEADER =
            List.of(
                    "Raft's rules: maelstrom help raft",
                    "test 7c: --invariants raft",
                    "test 7d: --invariants raft",
                    "test: -w lin-kv --node-count 3 --concurrency 2n --rate 30 --nemesis partition --require safety "
                            + "--invariants raft");

    private RaftStarter() {}

    /** The parts of the template for Java, with Raft's messages, state and handlers. */
    static Map<String, String> javaParts(Map<String, String> usual) {
        Map<String, String> parts = new HashMap<>(usual);
        Stream.of(Resource.text("bench/cli/course/starters/raft.java.txt").stripTrailing().split("\\R== "))
                .skip(1)
                .map(section -> section.split("\\R", 2))
                .forEach(section -> parts.put(section[0], section[1].replace("{usual}", usual.get(section[0]))));
        parts.put(
                "test",
                "// A hint:       test it once, and then run maelstrom hint "
                        + FIRST_LEVEL
                        + "\n// "
                        + String.join("\n// ", HEADER));
        return parts;
    }
}
