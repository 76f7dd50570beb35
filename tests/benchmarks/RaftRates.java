//JAVA 25+
//DEPS org.junit.jupiter:junit-jupiter:6.1.3
//SOURCES ../support/RaftBug.java ../../lib/examples/RaftSafety.java

import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.testkit.Invariant;
import bench.testkit.Levels;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

// With how many of 20 search seeds a level detects each classic bug of Raft, by itself and with invariants.
//
//     lib/bin/maelstrom junit tests/benchmarks/RaftRates.java
class RaftRates {

    private static final int SEEDS = 20;

    @Test
    void measure(@TempDir Path folder) throws IOException {
        IO.println("| bug | level | seeds that detect it | with invariants |");
        IO.println("| --- | --- | ---: | ---: |");
        for (RaftBug bug : RaftBug.values()) {
            String script = bug.writeTo(folder, Path.of(""));
            int withInvariants = failures(bug.level, script, RaftSafety.all());
            int without = withInvariants == 0 ? 0 : failures(bug.level, script); // invariants change no run
            IO.println("| %s | %s | %d | %d |".formatted(bug, bug.level, without, withInvariants));
            assertEquals(bug == RaftBug.NONE, withInvariants == 0, bug::toString);
        }
    }

    private static int failures(String level, String script, Invariant... invariants) {
        int failures = 0;
        for (int seed = 1; seed <= SEEDS; seed++) {
            try {
                Levels.assertPasses(level, script, seed, invariants);
            } catch (AssertionError e) {
                failures++;
            }
        }
        return failures;
    }
}
