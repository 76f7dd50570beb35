import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.UsageException;
import bench.cli.test.TestCommand;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A mistake in a workload file ends the test with status 254 and one line. It is no pass, and no bug of the node. */
@Tag("slow")
class WorkloadMistakesTest {

    private SumSystem system;

    @BeforeEach
    void writeFiles(@TempDir Path folder) throws IOException {
        system = SumSystem.in(folder);
    }

    private static void assertRefused(Shell.Result result, String reason) {
        SumSystem.assertEnds(254, result, reason);
        assertEquals(1, result.err().replaceAll(Shell.Result.PROGRESS_LINE, "").lines().count(), result::toString);
        assertFalse(result.out().contains("Everything looks good"), result::toString);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    new Add(client.number()) | new Add(1 / (client.number() - 9)) | java:9: java.lang.Arithmetic
                    new Add(client.number()) | null                               | request() returned null
                    client.number()          | new Random().nextLong()            | different requests for one seed
                    client.number()          | client.number() + System.nanoTime() | different requests for one seed
                    record AddOk() {}        | record Done() {}                   | needs a record AddOk
                    Add(long amount)         | Add(long amount, int type) { Add(long a) { this(a, 0); } } // | Add.type
                    record AddOk() {}        | record AddOk(int[] all) {}         | AddOk.all is an array
                    record AddOk() {}        | record AddOk() {} int count;       | the field count must be
                    record AddOk() {}        | record AddOk() {} record Init() {} record InitOk() {} | "init" is taken
                    class SumWorkload        | class Other                        | needs a class SumWorkload
                    void check(              | void verify(                       | it checks nothing
                    require(                 | List.of(                           | it checks nothing
                    List.of(new Read())      | List.of()                          | finalRequests() returns none
                    List.of(read)            | List.of(calls.get(1000))           | java:16: java.lang.ArrayIndex
                    Record request(          | Record ask(                        | it sends nothing
                    return new Add(          | client.sleep(1); return new Add(   | request() only returns a request
                    record AddOk() {}        | record AddOk() {} public void session(Client c) {} | Keep one of the two
                    record Read() {}         | record Read() implements Blocking {} | it cannot be Blocking
                    long sum =               | sometimes(true, "" + calls); long sum = | must be a constant
                    """)
    void aMistakeIsNamed(String old, String now, String reason) throws IOException {
        assertRefused(system.editWorkload(old, now).test("--seed 1"), reason);
    }

    @Tag("real")
    @Test
    void anEndlessLoopIsStoppedAtItsLine() throws IOException {
        system.editWorkload("for (Call read : finals) {", "for (Call read = finals.getFirst(); ; ) {");
        assertRefused(system.test("--seed 1"), "SumWorkload.java:16: it has computed for 10 s");
    }

    @Test
    void aConstantThatChangesIsNoConstant() throws IOException {
        system.editWorkload("record AddOk() {}", "record AddOk() {} static final List<Long> SENT = new ArrayList<>();")
                .editWorkload("return new Add(", "SENT.add(1L); return new Add(");
        assertRefused(system.test("--seed 1"), "the field SENT must be");
    }

    @Test
    void compareAndTheLevelsRefuseAWorkloadFile() {
        String reason = "Only maelstrom test can use a workload file";
        List<String> testLine = List.of("-w", "SumWorkload.java");
        assertTrue(assertThrows(UsageException.class, () -> TestCommand.parse(testLine)).getMessage().contains(reason));
        assertRefused(system.run("challenge 1 sum.java -w SumWorkload.java"), reason);
    }

    @Test
    void aCompileErrorHasItsLine() throws IOException {
        SumSystem.assertEnds(
                254, system.editWorkload("new Add(", "Add(").test("--seed 1"), "SumWorkload.java:9: error");
    }

    @ParameterizedTest
    @CsvSource({"--search-seed 1", "--stress --time-limit 5 --rate 100 --seeds 1..3"})
    void anExceptionInOnlySomeRunsEndsTheTest(String options) throws IOException {
        system.editWorkload("long sum =", "assert calls.size() < 20 : \"too many\"; long sum =");
        SumSystem.assertEnds(0, system.test("--seed 1"));
        assertRefused(system.test(options), "SumWorkload.java:13: java.lang.AssertionError: too many");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    --engine jepsen  | a workload file needs sim or live
                    --writes 10      | --writes needs a built-in workload
                    --allow-slow     | --allow-slow needs a built-in workload
                    --concurrency 1  | needs a client for each node
                    --without remove | Must be one of add, read
                    -w Missing.java  | There is no such file
                    -w sum           | a .java file with a workload of your own
                    """)
    void optionsThatCannotWorkAreRefused(String options, String reason) {
        assertRefused(system.test(options), reason);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {"type":"ad","amount":1}          | there is no request ad, only add, read
                    {"type":"add"}                    | the field "amount" is missing for Add(long amount)
                    {"type":"add","amount":"1"}       | the field "amount" does not fit Add(long amount)
                    {"type":"add","amount":1,"x":1}   | add has no field "x"
                    {"type":"add","amount":1} :final? | this is none of the workload's final requests
                    add 1                             | a request of a workload file is written in JSON
                    """)
    void aMistakeInAScenarioHasItsLine(String request, String reason) throws IOException {
        Files.writeString(system.folder().resolve("a.scenario"), "test -w SumWorkload.java\n----\n2 s n1 " + request);
        Shell.Result result = system.run("test --scenario a.scenario --bin sum.java");
        assertRefused(result, reason);
        SumSystem.assertEnds(254, result, "a.scenario, line 3");
    }
}
