import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.run.result.RunResult;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In an ordinary run without faults, a single exception on the arrival of a request fails the run. */
class ExceptionCheckerTest {

    /** Serves ids and reads of a register. Its argument says how it stumbles over its 20th request, or its first. */
    private static final String NODE =
            """
            record Generate() {} record GenerateOk(String id) {}
            record Read() {} record ReadOk(long value) {}
            int requests;
            void main(String[] args) {
                Maelstrom.serve(node -> {
                    node.on(Generate.class, _ -> {
                        stumble(node, args[0]);
                        return new GenerateOk(node.id() + "-" + requests);
                    });
                    node.on(Read.class, _ -> {
                        stumble(node, args[0]);
                        return new ReadOk(0);
                    });
                });
            }
            void stumble(Maelstrom.Node node, String habit) {
                requests++;
                if (habit.equals("prints-always")) new IllegalStateException("cache miss").printStackTrace();
                if (habit.equals("throws-first") && requests == 1) throw new IllegalStateException("no leader");
                if (requests != 20) return;
                switch (habit) {
                    case "throws" -> throw new IllegalStateException("oops");
                    case "refuses" -> throw new Maelstrom.RpcError(Maelstrom.Code.CRASH, "on purpose");
                    case "prints-and-serves" -> new IllegalStateException("oops").printStackTrace();
                    case "prints-and-fails", "prints-always" -> {
                        if (!habit.endsWith("always")) new IllegalStateException("oops").printStackTrace();
                        throw new Maelstrom.RpcError(1000, "busy");
                    }
                    case "waits-and-throws" -> {
                        node.sleep(300);
                        throw new IllegalStateException("no answer");
                    }
                    default -> {}
                }
            }
            """;

    private static Scripts scripts;

    @BeforeAll
    static void compile(@TempDir Path folder) throws IOException {
        scripts = Scripts.compile("stumbling", NODE, folder);
    }

    @ParameterizedTest
    @CsvSource({
        "throws, unique-ids, true",
        "throws-first, unique-ids, true",
        "prints-and-fails, unique-ids, true",
        "throws, lin-kv --concurrency 2n --without write;cas, true",
        "throws-first, lin-kv --concurrency 2n --without write;cas, false",
        "throws, unique-ids --nemesis partition, false",
        "refuses, unique-ids, false",
        "waits-and-throws, unique-ids, false",
        "prints-and-serves, unique-ids, false",
        "prints-always, unique-ids, false"
    })
    void onlyAnExceptionWithoutAnExcuseFails(String habit, String workload, boolean fails) {
        String test = "--node-count 2 --time-limit 10 --rate 20 -w " + workload.replace(';', ',');

        RunResult run = scripts.run("stumbling", List.of(test.split(" ")), List.of(habit), 1).outcome();

        assertTrue(run.operations() > 100, "each node has had its 20th request");
        assertEquals(fails, run.reason().anomalies().contains("failed-handler"), run.reason()::toString);
    }
}
