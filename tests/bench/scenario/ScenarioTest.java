import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.check.Status;
import bench.history.Journal;
import bench.history.format.Edn;
import bench.run.TestOptions;
import bench.scenario.Scenario;
import bench.scenario.Steps;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A run can be recorded and replayed to the last detail, and shrinking keeps its time. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ScenarioTest {

    private static final String ONCE = "broadcast_sent_once";
    private static final String CUT = "-w broadcast --nodes n0,n1,n2,n3,n4 --time-limit 20 --rate 10 --latency 100 "
            + "--nemesis partition";

    @TempDir
    private static Path folder;
    private Scripts scripts;

    @BeforeAll
    void compile() throws IOException {
        Path tests = Shell.home().resolve("tests");
        scripts = Scripts.compile(List.of(tests.resolve("broken/" + ONCE + ".java"),
                tests.resolve("good/counter_of_totals.java"), tests.resolveSibling("lib/examples/owner_logs.java"),
                tests.resolve("good/transactions_by_a_leader.java")), folder);
    }

    /** A run, and the test with a plan that repeats it. */
    private record Recorder(Scripts.Run run, TestOptions scenario) {
    }

    private Recorder record(String script, String command, long seed) {
        List<String> words = List.of(command.split(" "));
        Steps recorded = new Steps();
        Scripts.Run run = scripts.run(script, words, List.of(), seed, recorded);
        TestOptions options = Scripts.parse(words, seed);
        return new Recorder(run, options.withPlan(recorded.plan(options, run.outcome().history())));
    }

    private boolean fails(TestOptions scenario) {
        return scripts.run(ONCE, scenario, Journal.NOBODY).ending() == Status.INVALID;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            ONCE + " | -w broadcast --nodes n0,n1,n2 --latency 100 | --nemesis partition",
            ONCE + " | -w broadcast --nodes n0,n1,n2 --latency 50 --latency-dist exponential | --nemesis loss",
            "counter_of_totals | -w pn-counter --nodes n0,n1,n2 --latency 10 | --nemesis partition",
            "owner_logs | -w kafka --nodes n0,n1 --concurrency 2n --latency 10 | --rate 50",
            "transactions_by_a_leader | -w txn-rw-register --nodes n0,n1,n2 --latency 10 | --rate 50"
    })
    void aRecordedRunIsPlayedAgainToTheLastDetail(String script, String command, String more) {
        Recorder recorded = record(script, command + " --time-limit 10 --nemesis-interval 2 " + more, 1);
        Scenario read = Scripts.scenario(new Scenario("", recorded.scenario, List.of(), "").write());
        assertEquals(outcomes(recorded.run), outcomes(scripts.run(script, Scripts.parse(read), Journal.NOBODY)));
    }

    /** Everything except the cause of single losses: in one run they are steps, in the other they belong to a fault. */
    private static List<String> outcomes(Scripts.Run run) {
        return run.outcome().history().clientOps().map(op ->
                op.time() + " " + op.process() + " " + op.type() + " " + op.f() + " " + Edn.write(op.value())).toList();
    }
}
