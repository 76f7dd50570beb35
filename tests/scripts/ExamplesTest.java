import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.check.Status;
import bench.check.kafka.OpRecords;
import bench.history.History;
import bench.history.Op;
import bench.history.OpError;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The examples do what their opening comments say, also where these say that something goes wrong. */
@Order(1)
@Tag("slow")
class ExamplesTest extends ScriptPromise {

    /** For rows that say no others. */
    private static final String DEFAULTS = "--concurrency 4n --rate 30 --time-limit 30 ";
    private static final String BROADCAST = "-w broadcast --node-count 5 --time-limit 20 --rate 10";
    private static final String COUNTER =
            "-w g-counter --node-count 3 --rate 100 --time-limit 20 --nemesis partition";
    private static final String RAFT =
            "-w lin-kv --node-count 3 --concurrency 4n --rate 30 --time-limit 60 --nemesis partition";
    private static final int RAFT_SEEDS = 10;
    private static final double RAFT_MOST_MESSAGES = 1.5;
    private static final double RAFT_FEWEST_ANSWERS = 0.95;

    /**
     * An example and its options. Raft has no disk, and stops for good if a majority is killed in quick succession. Its
     * faults leave it the time to serve each type of request before that.
     */
    private static final String TESTS = """
            flooding    | -w broadcast --node-count 5 --time-limit 20 --rate 10
            retry       | -w broadcast --node-count 5 --time-limit 20 --rate 10 --nemesis partition
            hub         | -w broadcast --node-count 5 --time-limit 20 --rate 10 --nemesis partition
            stored_logs | -w kafka --node-count 2 --concurrency 2n --time-limit 10 --rate 100 --latency 5 \
            --key-count 1 --nemesis kill,duplicate,reorder --nemesis-interval 1
            owner_logs  | -w kafka --node-count 2 --concurrency 2n --time-limit 10 --rate 200
            owner_logs  | -w kafka --node-count 2 --concurrency 2n --time-limit 20 --rate 1000
            leader      | -w lin-kv --node-count 3 --concurrency 2n --nemesis partition --nemesis-interval 5
            majority    | -w lin-kv --node-count 3 --concurrency 2n --nemesis kill,partition --nemesis-interval 5
            write_ahead | -w broadcast --node-count 5 --time-limit 20 --rate 10 --nemesis kill,partition
            raft        | -w lin-kv --node-count 3 --nemesis pause,loss,duplicate,reorder --nemesis-interval 5
            list_append | -w txn-list-append --node-count 2 --rate 100 --time-limit 10 --nemesis partition
            list_append | -w txn-list-append --node-count 3 --latency 10 --nemesis kill,partition \
            --nemesis-interval 3 --time-limit 20
            """;

    ExamplesTest() {
        super("lib/examples/flooding", "lib/examples/retry", "lib/examples/lucky_counter", "lib/examples/owner_logs",
                "lib/examples/leader", "lib/examples/majority", "lib/examples/write_ahead", "lib/examples/raft",
                "lib/examples/list_append", "lib/examples/hub", "lib/examples/stored_logs");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = TESTS)
    void isValid(String name, String options) {
        scripts.assertValid(name, words(options));
    }

    /** It has no disk, so it stops for good if a majority is killed. It must still give no wrong reply. */
    @ParameterizedTest
    @CsvSource({"3, 7", "5, 5"})
    void raftStaysSafeUnderKills(int nodes, int interval) {
        String options = "-w lin-kv --node-count %d --nemesis kill,partition --nemesis-interval %d";
        Scripts.Run run = run("raft", options.formatted(nodes, interval), 1);
        assertTrue(Set.of("failed-requests").containsAll(run.outcome().reason().anomalies()));
        assertTrue(run.ending().isJudged());
    }

    @Test
    void floodingLosesWhatAPartitionDrops() {
        assertEquals(Status.INVALID, run("flooding", BROADCAST + " --nemesis partition", 1).ending());
    }

    /** It is the same node, but for the disk. */
    @Test
    void retryingAloneLosesWhatKilledNodesForget() {
        assertTrue(IntStream.rangeClosed(1, 10).anyMatch(seed ->
                run("retry", BROADCAST + " --nemesis kill,partition", seed).ending() == Status.INVALID));
    }

    @Test
    void leavesExchangeNothingWithoutTheHub() {
        History history = play("hub", "-w broadcast --node-count 3",
                "2 s kill n0; 3 s n1 broadcast 7; 21 s n2 read nil");
        Op read = results(history, "read").findFirst().orElseThrow();
        assertEquals(List.of(), List.copyOf((Collection<?>) read.value()));
    }

    @Test
    void storedLogsSurviveTheKillOfEachNodeAndComeInBoundedPolls() {
        String sends = IntStream.range(0, 300)
                .mapToObj(i -> "%d s n%d send [[:send \"a\" %d]];".formatted(i + 2, i % 2, i))
                .collect(Collectors.joining());
        History history = play("stored_logs", "-w kafka --node-count 2", sends + """
                302 s kill n0; 303 s restart; 304 s kill n1; 305 s restart
                306 s n0 send [[:send "a" 300]]; 307 s n1 assign ["a"]; 308 s n1 poll nil; 309 s n1 poll nil""");
        assertEquals(List.of(255L, 300L), results(history, "poll").limit(2)
                .map(poll -> OpRecords.of(poll).maxOffsets().get("a")).toList());
    }

    @Test
    void theLuckyCounterPassesSomeRunsAndFailsOthers() {
        List<Status> verdicts = IntStream.rangeClosed(1, 10)
                .mapToObj(seed -> run("lucky_counter", COUNTER, seed).ending()).toList();
        assertTrue(verdicts.contains(Status.VALID) && verdicts.contains(Status.INVALID), verdicts::toString);
    }

    @Test
    void raftAnswersFromTheMajorityForFewMessages() {
        double answers = 0;
        double messages = 0;
        for (int seed = 1; seed <= RAFT_SEEDS; seed++) {
            Scripts.Run run = run("raft", RAFT, seed);
            assertEquals(Status.VALID, run.ending(), "seed " + seed + ": " + run.complaints());
            long requests = run.outcome().history().clientOps().filter(Op::isInvoke).count();
            answers += run.outcome().history().clientOps().filter(ExamplesTest::isAnswer).count() / (double) requests;
            messages += run.outcome().stats().serverMessagesPerOp(requests);
        }
        assertTrue(answers / RAFT_SEEDS >= RAFT_FEWEST_ANSWERS, "answered: " + answers / RAFT_SEEDS);
        assertTrue(messages / RAFT_SEEDS <= RAFT_MOST_MESSAGES, "messages: " + messages / RAFT_SEEDS);
    }

    /** A success, or an error that says how the key is: there is none, or it has another value. */
    private static boolean isAnswer(Op op) {
        return op.isOk() || op.error() instanceof OpError.Reply(int code, _) && List.of(20, 22).contains(code);
    }

    private static Stream<Op> results(History history, String operation) {
        return history.clientOps().filter(op -> op.isOk() && op.f().equals(operation));
    }

    private Scripts.Run run(String name, String options, int seed) {
        return scripts.run(name, words(options), seed);
    }

    private static List<String> words(String options) {
        return List.of((DEFAULTS + options).split(" "));
    }
}
