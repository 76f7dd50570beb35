import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.engine.sim.Player;
import bench.history.format.Edn;
import bench.run.TestOptions;
import bench.search.RecordedRun;
import bench.search.shrink.ShrinkResult;
import bench.workload.generator.Invocation;
import bench.workload.generator.Renaming;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Shrinking ends with small keys and values. */
class SmallNumbersTest {
    /** Its transactions do not see their own writes if a key or a value is even. */
    private static final String BLIND =
            """
            record Txn(List<List<Object>> txn) {}
            record TxnOk(List<List<Object>> txn) {}
            void main() {
                Maelstrom.serve(node -> node.on(Txn.class, request -> {
                    List<Object> write = request.txn().getFirst();
                    if (((Number) write.get(1)).intValue() * ((Number) write.get(2)).intValue() % 2 != 0) {
                        request.txn().getLast().set(2, write.get(2));
                    }
                    return new TxnOk(request.txn());
                }));
            }
            """;

    private static Player blind;

    @BeforeAll
    static void compile(@TempDir Path folder) throws IOException {
        blind = Scripts.compile("blind", BLIND, folder).player("blind");
    }

    private static TestOptions scenario(String workload, String operation) {
        return Scripts.parse(
                Scripts.scenario(
                        "test -w %s --nodes n0 --concurrency 2n --seed 1\n----\n2 s  n0 %s\n----\n"
                                .formatted(workload, operation)));
    }

    private static Invocation first(TestOptions scenario) {
        return scenario.plan().calls().getFirst().invocation();
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    [[:w 1508 70] [:w 1488 50] [:r 1508 nil]] | [[:w 2 2] [:w 1 1] [:r 2 nil]]
                    [[:w 1508 0] [:w 4 50] [:r 1508 nil]]     | [[:w 5 0] [:w 4 1] [:r 5 nil]]
                    [[:w 1509 70] [:r 1509 nil]]              | [[:w 1 70] [:r 1 nil]]
                    [[:w 1508 71] [:r 1508 nil]]              | [[:w 1508 1] [:r 1508 nil]]
                    [[:w 1508 7] [:r 1508 nil]]               | [[:w 1508 7] [:r 1508 nil]]
                    """)
    void numbersGetSmallAsFarAsTheFailureRemainsEvenWithoutABudget(String before, String after) {
        RecordedRun run = RecordedRun.of(scenario("txn-rw-register", "txn " + before), blind);
        ShrinkResult renamed = Shrinks.by(blind).outOfTime().shrinkWithSmallNumbers(run).orElseThrow();
        assertEquals(after, Edn.write(first(renamed.after()).value()));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    broadcast       | broadcast 30                           | broadcast 3
                    g-set           | read nil :final?                       | read nil :final?
                    g-counter       | add 30                                 | add 30
                    lin-kv          | cas [100 [20 30]]                      | cas [1 [2 3]]
                    lin-kv          | read [100 nil]                         | read [1 nil]
                    kafka           | send [[:send "100" 30]]                | send [[:send "1" 3]]
                    kafka           | assign ["100" "0100" "a"]              | assign ["1" "0100" "a"]
                    txn-list-append | txn [[:append 100 30] [:r 200 nil]]    | txn [[:append 1 3] [:r 2 nil]]
                    """)
    void aWorkloadRenamesWhatIsOnlyAName(String workload, String before, String after) {
        TestOptions test = scenario(workload, before);
        assertEquals(
                first(scenario(workload, after)),
                test.newWorkload()
                        .requests()
                        .renamer()
                        .apply(new Renaming(key -> key / 100, value -> value / 10), first(test)));
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"--search-seed 1, false", "--seed 1, true"})
    void onlyASeedKeepsTheKeysOfAStoredRun(String seed, boolean areLarge, @TempDir Path folder) throws IOException {
        String command = "challenge 6b --engine sim --key-count 2000 --rate 100 --time-limit 1 --latency 20 " + seed;
        String node = Shell.home().resolve("tests/broken/txn_last_to_arrive.java").toString();
        Shell.Result result =
                MaelstromCommand.run(
                        folder,
                        Stream.concat(Stream.of(command.split(" ")), Stream.of("--bin", node)).toArray(String[]::new));
        assertEquals(1, result.status(), result::toString);
        String history = Files.readString(folder.resolve("store/latest/history.edn"));
        assertEquals(areLarge, Pattern.compile(":w \\d\\d").matcher(history).find(), history);
    }
}
