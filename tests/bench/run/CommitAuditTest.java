import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.finding.Code;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which runs end with an audit of commits, and how long it waits. UncheckedRepliesTest has what it accepts. */
class CommitAuditTest {

    private static Scripts scripts;

    /** The clients work for 2 s, and their final polls come 10 s later. */
    @BeforeAll
    static void compile(@TempDir Path folder) throws IOException {
        Path script =
                Files.writeString(
                        folder.resolve("script.java"),
"""
void main(String[] args) {
    Maelstrom.serve(node -> new Logs(node) {
        final long start = node.now();
        {
            if (args[0].equals("forgets")) node.after(8_000, committed::clear);
        }
        void commit(Map<String, Long> offsets) {
            long lag = args.length > 1 ? 1_000 * Long.parseLong(args[1]) : 0;
            node.after(lag, () -> offsets.forEach((key, it) -> committed.merge(key, it, Math::max)));
        }
        Map<String, Long> list(List<String> keys) {
            if (args[0].equals("refuses") && node.now() - start > 20_000) {
                throw new Maelstrom.RpcError(Maelstrom.Code.TEMPORARILY_UNAVAILABLE, "busy");
            }
            if (args[0].equals("crawls") && node.now() - start > 10_000) node.sleep(700L * keys.size());
            return super.list(keys);
        }
    });
}
""");
        scripts = Scripts.compile(List.of(script, Shell.home().resolve("tests/broken/Logs.java")), folder);
    }

    /** A test without requirements waits as long as a node makes progress. */
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    lags 25;    --require safety;              valid
                    lags 35;    --require safety;              invalid: lost-commit
                    lags 35;    --require safety --allow-slow; valid
                    lags 999;   --require safety --allow-slow; invalid: lost-commit
                    lags 999;   --seed 1;                      invalid: lost-commit
                    lags 25;    --seed 1;                      valid
                    refuses 25; --require safety;              valid
                    crawls;     --require safety;              valid
                    crawls 999; --require safety;              invalid: lost-commit
                    forgets;    --require safety --stress;     invalid: lost-commit
                    """)
    void aNodeMayLagButNotLoseACommit(String behaviour, String options, String expected) {
        String test = "-w kafka --node-count 1 --concurrency 2n --rate 200 --time-limit 2 " + options;
        Scripts.Run run = scripts.run("script", List.of(test.split(" ")), List.of(behaviour.split(" ")), 1);
        assertEquals(expected, run.outcome().reason().toString());
        assertEquals("", run.outcome().warning());
        assertEquals(
                behaviour.startsWith("refuses"),
                run.outcome().findings().stream().anyMatch(note -> note.is(Code.COMMITS_UNAUDITED)));
    }
}
