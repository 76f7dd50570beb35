import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.check.Status;
import bench.history.History;
import bench.history.Journal;
import bench.history.Op;
import bench.history.format.Keyword;
import bench.net.nemesis.Fates.Latency;
import bench.run.TestOptions;
import bench.scenario.ScheduleRecorder;
import bench.workload.Kafka;
import bench.workload.Settings;
import bench.workload.generator.Generator;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What clients do with logs, in a test of a node that is right. */
@Tag("slow")
class KafkaWorkloadTest {

    private static final int THREADS = 4;
    private static final int SECONDS = 60;
    private static final String SCRIPT = "logs_in_lin_kv";

    private static List<Op> invocations;

    @BeforeAll
    static void run(@TempDir Path classes) throws IOException {
        Path script = Shell.home().resolve("tests/good/" + SCRIPT + ".java");
        History history = Scripts.compile(List.of(script), classes).run(SCRIPT, List.of("-w", "kafka", "--node-count",
                "1", "--concurrency", "4n", "--rate", "300", "--time-limit", "" + SECONDS), 1).outcome().history();
        invocations = history.invocations().toList();
    }

    /** Those until the time limit, or those after it. */
    private static List<Op> invocations(boolean last) {
        return invocations.stream().filter(op -> op.time() > TimeUnit.SECONDS.toNanos(SECONDS + 5) == last).toList();
    }

    private static List<Op> before(String f) {
        return invocations(false).stream().filter(op -> op.f().equals(f)).toList();
    }

    /** Its final polls make 30,000 requests to lin-kv. The real Maelstrom answers them in time. */
    @Test
    void aNodeThatReadsEachMessageFromTheStorePassesTheLevel(@TempDir Path classes) throws IOException {
        String script = "kafka_stops_at_a_gap";
        Path tests = Shell.home().resolve("tests");
        Scripts.compile(List.of(tests.resolve("good/" + script + ".java"), tests.resolve("broken/StoredLogs.java")),
                classes).assertValid(script, List.of("-w", "kafka", "--node-count", "2", "--concurrency", "2n",
                        "--rate", "1000", "--time-limit", "20"));
    }

    /** Its first final polls fail, because a simulated store is slower than Maelstrom's. */
    @Test
    void aNodeWithAShortTimeOutGetsItsFinalPollsAgainAlsoInAReplay(@TempDir Path classes) throws IOException {
        String script = "kafka_in_half_a_second";
        Path tests = Shell.home().resolve("tests");
        Scripts scripts = Scripts.compile(List.of(tests.resolve("good/" + script + ".java"),
                tests.resolve("broken/Logs.java")), classes);
        TestOptions test = Scripts.parse(List.of("-w", "kafka", "--node-count", "2", "--concurrency", "2n",
                "--rate", "1000", "--time-limit", "2", "--max-writes-per-key", "1"), 1);
        ScheduleRecorder schedule = new ScheduleRecorder();
        Scripts.Run run = scripts.run(script, test, schedule);
        History history = run.outcome().history();
        assertEquals(Status.VALID, run.ending(), run.complaints()::toString);
        assertEquals(4, history.clientOps().filter(op -> op.error() != null).count());
        Scripts.Run replay = scripts.run(script, test.withPlan(schedule.plan(test, history)), Journal.NOBODY);
        assertEquals(history.ops(), replay.outcome().history().ops());
    }

    @Test
    void operationsAreMixedAsInMaelstrom() {
        double all = invocations(false).size();
        assertEquals(0.475, before("send").size() / all, 0.02);
        assertEquals(0.508, before("poll").size() / all, 0.02);
        assertEquals(1.0 / 64, before("assign").size() / all, 0.004);
        assertEquals(SECONDS / 30.0 * THREADS, before("crash").size(), 6); // each client every 30 s
        assertTrue(invocations.stream().limit(10).anyMatch(op -> op.f().equals("crash")), "the first at once");
    }

    @Test
    void keysAreStringsWithSixteenMessagesEach() {
        Map<String, List<Object>> messages = new TreeMap<>();
        for (Op op : before("send")) {
            List<?> send = (List<?>) ((List<?>) op.value()).getFirst();
            assertEquals(Keyword.of("send"), send.getFirst());
            messages.computeIfAbsent((String) send.get(1), _ -> new ArrayList<>()).add(send.get(2));
        }
        assertTrue(messages.containsKey("0"));
        List<Long> firstSixteen = LongStream.rangeClosed(1, 16).boxed().toList();
        messages.values().forEach(values -> assertEquals(firstSixteen.subList(0, values.size()), values));
        assertTrue(messages.values().stream().filter(values -> values.size() < 16).count() <= 10);
    }

    @Test
    void someAssignmentsAddKeysWithUnseenMessages() {
        List<Op> assignments = before("assign");
        double large = assignments.stream().filter(op -> ((List<?>) op.value()).size() > 1).count();
        assertEquals(0.33, large / assignments.size(), 0.1);
    }

    @Test
    void inTheEndEachThreadPollsEveryKeyFromItsBeginningUntilItHasCaughtUp() {
        Set<Object> keys = new HashSet<>();
        before("send").forEach(op -> keys.add(((List<?>) ((List<?>) op.value()).getFirst()).get(1)));
        Map<Integer, List<Op>> byThread = invocations(true).stream()
                .collect(Collectors.groupingBy(op -> op.process() % THREADS));
        assertEquals(THREADS, byThread.size());
        byThread.values().forEach(ops -> {
            assertEquals(List.of("crash", "assign", "poll"), ops.stream().map(Op::f).toList());
            assertEquals(List.of("seek-to-beginning?"), ops.get(1).flags());
            assertTrue(((List<?>) ops.get(1).value()).containsAll(keys));
        });
    }

    private static Kafka workload() {
        return new Kafka(new Settings(List.of("n0"), THREADS, Latency.NONE, "grid", null, 4, 16, List.of(), 0,
                Set.of()));
    }

    @Test
    void inTheEndAThreadPollsEvery200MillisOnAverage() {
        Kafka workload = workload();
        Generator first = workload.requests().official().create(new SplittableRandom(1));
        first.update(0, new Op(0, 0, Op.Type.OK, 0, "send",
                List.of(Histories.step("send", "7", List.of(0L, 1L))), null, List.of()));
        Generator last = workload.requests().finalPhase().orElseThrow().official().get();
        assertEquals(50, LongStream.range(0, 10_000).mapToObj(millis -> last.next(0, millis * 1_000_000))
                .filter(Objects::nonNull).count(), 15);
    }

    @Test
    void aTestThatTouchedNoKeyEndsAtOnce() {
        Kafka workload = workload();
        workload.requests().official().create(new SplittableRandom(1));
        assertTrue(workload.requests().finalPhase().orElseThrow().official().get().isDone());
        assertNull(workload.requests().finalPhase().orElseThrow().official().get().next(0, 0));
    }

    @Test
    void onlyAssignmentsFailWhateverTheErrorAndOnlyCrashesNeedNotSucceed() {
        Kafka workload = workload();
        assertTrue(workload.operation("assign").hasFailed(false));
        assertTrue(workload.operation("poll").hasFailed(true));
        assertFalse(workload.operation("poll").hasFailed(false));
        assertFalse(workload.operation("send").hasFailed(false));
        assertEquals(Set.of("crash"), workload.checkers().mayAlwaysFail().inAnyRun());
    }
}
