import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import module java.base;
import bench.check.Violation;
import bench.course.Catalogue;
import bench.history.Journal;
import bench.history.Op;
import bench.run.Plan;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.scenario.Scenario;
import bench.scenario.ScheduleRecorder;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The models accept what the challenges allow, and nothing else, in a whole quiet run and in any part of one. A node is
 * named by a script in tests/good, or by a habit, which is an argument that changes the behaviour of {@link #NODE}.
 */
class QuietRunTest {

    /** n0 has the data of all workloads, and the other nodes ask it. */
    private static final String NODE =
            """
            record Topology() {} record TopologyOk() {}
            record Broadcast(long message) {} record BroadcastOk() {}
            record Add(long delta) {} record AddOk() {}
            record Read() {} record ReadOk(List<Long> messages, long value) {}
            record Send(String key, long msg) {} record SendOk(long offset) {}
            record Poll(Map<String, Long> offsets) {} record PollOk(Map<String, List<List<Long>>> msgs) {}
            record CommitOffsets(Map<String, Long> offsets) {} record CommitOffsetsOk() {}
            record ListCommittedOffsets(List<String> keys) {} record ListCommittedOffsetsOk(Object offsets) {}
            record Txn(List<List<Object>> txn) {} record TxnOk(List<List<Object>> txn) {}

            Maelstrom.Node node;
            String habit;
            long requests; long offset;
            List<Long> values = new ArrayList<>();
            Map<String, TreeMap<Long, Long>> logs = new HashMap<>();
            Map<String, Long> commits = new HashMap<>();
            Map<Object, Object> store = new HashMap<>();

            boolean is(String name) { return habit.equals(name); }

            <M, R> void on(Class<M> type, Class<R> reply, Function<M, R> handler) {
                node.on(type, (M request) -> {
                    boolean owns = node.id().equals("n0");
                    if (is("refuses-some") && ++requests % 10 == 0 || is("followers") && !owns
                            || is("slow-election") && node.now() < 20_000
                            || is("sends-need-a-leader") && type == Send.class && node.now() < 20_000) {
                        throw new Maelstrom.RpcError(11, "not now");
                    }
                    return is("silent") && type == Read.class ? null
                            : owns || is("alone") ? handler.apply(request) : node.rpc("n0", request, reply);
                });
            }

            <R> R store(Maelstrom.Action change, R reply) {
                node.after(is("late") ? 12_000 : 0, change);
                return reply;
            }

            PollOk poll(Poll poll) {
                Map<String, List<List<Long>>> all = new TreeMap<>();
                poll.offsets().forEach((key, from) -> all.put(key, logs.getOrDefault(key, new TreeMap<>())
                        .tailMap(is("from-commit") ? Math.max(from, commits.getOrDefault(key, 0L)) : from)
                        .entrySet().stream().limit(is("short") ? 1 : 99)
                        .map(each -> List.of(each.getKey(), each.getValue())).toList()));
                return new PollOk(all);
            }

            TxnOk txn(Txn txn) {
                Map<Object, Object> writes = new HashMap<>();
                for (List<Object> step : txn.txn()) {
                    Object old = store.get(step.get(1));
                    Object own = writes.getOrDefault(step.get(1), old);
                    switch ((String) step.get(0)) {
                        case "r" -> step.set(2, is("blind") ? old : own);
                        case "w" -> writes.put(step.get(1), step.get(2));
                        default -> writes.put(step.get(1), Stream.concat(
                                own == null ? Stream.of() : ((List<?>) own).stream(), Stream.of(step.get(2))).toList());
                    }
                }
                return store(() -> writes.forEach((key, value) -> store.merge(key, value,
                        (a, b) -> is("largest-wins") && (int) a > (int) b ? a : b)), new TxnOk(txn.txn()));
            }

            void main(String[] args) {
                habit = args[0];
                Maelstrom.serve(node -> {
                    this.node = node;
                    node.on(Topology.class, _ -> new TopologyOk());
                    on(Broadcast.class, BroadcastOk.class,
                            r -> store(() -> values.add(r.message()), new BroadcastOk()));
                    on(Add.class, AddOk.class, r -> store(() -> values.add(r.delta()), new AddOk()));
                    on(Read.class, ReadOk.class, _ -> new ReadOk(values,
                            (is("distinct") ? Set.copyOf(values) : values).stream().reduce(0L, Long::sum)));
                    on(Send.class, SendOk.class, send -> {
                        long at = offset += is("one-offset") ? 0 : is("high-offsets") ? 60_000_000 : 7;
                        return store(() -> logs.computeIfAbsent(send.key(), _ -> new TreeMap<>()).put(at, send.msg()),
                                new SendOk(at));
                    });
                    on(Poll.class, PollOk.class, this::poll);
                    on(Txn.class, TxnOk.class, this::txn);
                    node.on(CommitOffsets.class, commit -> store(() -> commit.offsets().forEach(
                            is("first-commit") ? commits::putIfAbsent : commits::put), new CommitOffsetsOk()));
                    node.on(ListCommittedOffsets.class, list -> {
                        Map<String, Long> listed = new HashMap<>();
                        list.keys().stream().filter(key -> habit.startsWith("lists-") || commits.containsKey(key))
                                .forEach(key -> listed.put(key,
                                        commits.getOrDefault(key, is("lists-null") ? null : 0L)));
                        return new ListCommittedOffsetsOk(listed);
                    });
                });
            }
            """;

    private static final List<String> GOOD =
            List.of(
                    "echo_after_a_pause",
                    "ids_in_blocks",
                    "ids_from_the_oracle",
                    "gossip_everything",
                    "set_by_pulling",
                    "counter_of_totals",
                    "counter_in_lin_kv",
                    "counter_of_operations",
                    "logs_in_lin_kv",
                    "kafka_with_a_leader_for_each_key",
                    "txn_confirmed_writes",
                    "txn_newest_by_time_and_node",
                    "lin_kv_by_itself",
                    "transactions_by_a_leader",
                    "transactions_in_one_cell");

    /** For each pair of a recorded and a replayed node. */
    private static final int SUBSEQUENCES = 8;

    /** More than the 36 tries of a read that lags for 30 s. */
    private static final int MAX_CALLS = 60;

    private static Scripts scripts;

    @BeforeAll
    static void compile(@TempDir Path folder) throws IOException {
        Path tests = Shell.home().resolve("tests");
        List<Path> files =
                new ArrayList<>(
                        List.of(
                                Files.writeString(folder.resolve("habits.java"), NODE),
                                tests.resolve("broken/Logs.java")));
        GOOD.forEach(name -> files.add(tests.resolve("good/" + name + ".java")));
        scripts = Scripts.compile(files, folder);
    }

    /** @param test a level, or Maelstrom's options */
    private static TestOptions quietRun(String test) {
        TestOptions options =
                test.startsWith("-")
                        ? Scripts.parse(List.of((test + " --require liveness,safety").split(" ")), 1)
                        : Catalogue.require(test).test().withSeed(1);
        return options.with(TestOption.QUIET_RUN, true);
    }

    private static RunResult run(String test, String node) {
        return run(quietRun(test), node);
    }

    private static RunResult run(TestOptions test, String node) {
        return scripts.run(GOOD.contains(node) ? node : "habits", test, List.of(node), Journal.NOBODY).outcome();
    }

    private static Plan plan(RunResult run) {
        return new ScheduleRecorder().plan(run.test(), run.history());
    }

    private static Violation violation(RunResult run) {
        return run.verdicts().values().stream().flatMap(each -> each.violations().stream()).findFirst().orElseThrow();
    }

    /** How many requests of a run were compared with the model. */
    private static int checked(RunResult run) {
        return run.test().newQuietRun().check(run.history()).checkedRequestCount();
    }

    @ParameterizedTest
    @CsvSource({
        "3b, late",
        "3d, none",
        "4, late",
        "5b, late",
        "5b, short",
        "6c, late",
        "9, followers",
        "9, slow-election",
        "5b, slow-election"
    })
    void whatTheLevelAllowsPasses(String level, String habit) {
        RunResult run = run(level, habit);
        assertEquals("valid", run.reason().toString());
        assertEquals("", run.warning());
        assertTrue(run.operations() > 50);
        assertEquals(run.operations(), checked(run));
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    3a, refuses-some, failed-requests
                    3b, alone,        wrong-reply
                    3b, silent,       no-answers
                    4,  alone,        wrong-reply
                    4,  followers,    failed-requests
                    5a, refuses-some, failed-requests
                    5a, one-offset,   wrong-reply
                    5a, high-offsets, unusable-reply
                    5a, lists-null,   unusable-reply
                    5a, from-commit,  wrong-reply
                    5a, first-commit, wrong-reply
                    5b, alone,        wrong-reply
                    6a, blind,        wrong-reply
                    6a, largest-wins, wrong-reply
                    6b, followers,    failed-requests
                    9,  late,         wrong-reply
                    9,  blind,        wrong-reply
                    """)
    void anythingElseFails(String level, String habit, String anomaly) {
        RunResult run = run(level, habit);
        assertEquals(List.of(anomaly), run.reason().anomalies());

        String stored = new Scenario("", run.test().withPlan(plan(run)), List.of(), "").write();
        RunResult replay = run(Scripts.parse(Scripts.scenario(stored)), habit);
        assertEquals(List.of(anomaly), replay.reason().anomalies(), "as a stored scenario");
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    -w echo --node-count 2,            echo_after_a_pause
                    2,                                 ids_in_blocks ids_from_the_oracle
                    3b,                                gossip_everything late
                    -w g-set --node-count 3,           set_by_pulling
                    4,                                 counter_of_totals counter_in_lin_kv slow-election
                    -w pn-counter --node-count 3,      counter_of_operations late
                    5b,                                logs_in_lin_kv kafka_with_a_leader_for_each_key late
                    5b,                                short sends-need-a-leader
                    6c,                                txn_confirmed_writes txn_newest_by_time_and_node late
                    -w txn-rw-register --node-count 3, transactions_by_a_leader transactions_in_one_cell
                    -w lin-kv --concurrency 2n,        lin_kv_by_itself
                    9,                                 none followers slow-election
                    """)
    void correctNodesPassAnySubsequenceOfEachOthersRuns(String test, String nodes) {
        RandomGenerator random = new SplittableRandom(1);
        for (String recorded : nodes.split(" ")) {
            RunResult whole = run(test, recorded);
            assertEquals("valid", whole.reason().toString(), recorded);
            for (String replayed : nodes.split(" ")) {
                int checked = 0;
                for (int i = 0; i < SUBSEQUENCES; i++) {
                    TestOptions part = randomPart(whole, random);
                    RunResult run = run(part, replayed);
                    assertEquals(
                            "valid",
                            run.reason().toString(),
                            () -> replayed + " in\n" + new Scenario("", part, List.of(), "").write());
                    checked += checked(run);
                }
                assertTrue(checked > 0, "nothing was checked for " + replayed);
            }
        }
    }

    /**
     * Some calls from a stretch of a run. Half of the time, they are a little further apart, so that the check of a
     * slower node does not end at an overlap. Half of the time, the last node is gone, and another gets its calls.
     */
    private static TestOptions randomPart(RunResult whole, RandomGenerator random) {
        Plan plan = plan(whole);
        List<Plan.Call> calls = plan.calls();
        int first = random.nextBoolean() ? 0 : random.nextInt(calls.size());
        double share = random.nextDouble(0.2, 1);
        long spacingNanos = random.nextBoolean() ? 0 : Duration.ofMillis(20).toNanos();
        plan =
                plan.withCalls(
                        IntStream.range(first, calls.size())
                                .filter(i -> i == first || random.nextDouble() < share)
                                .limit(MAX_CALLS)
                                .mapToObj(i -> later(calls.get(i), (i - first) * spacingNanos))
                                .toList());
        if (random.nextBoolean()) {
            return whole.test().withPlan(plan);
        }
        List<String> nodes = whole.test().settings().nodes();
        String heir = nodes.get(random.nextInt(nodes.size() - 1));
        return whole.test()
                .withNodes(nodes.subList(0, nodes.size() - 1))
                .withPlan(plan.renamed(node -> node.equals(nodes.getLast()) ? heir : node));
    }

    private static Plan.Call later(Plan.Call call, long nanos) {
        return new Plan.Call(call.nanos() + nanos, call.node(), call.worker(), call.invocation());
    }

    /** The node has one offset counter for all keys, so a commit of an offset needs all the sends before it. */
    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    3b, alone,        1
                    3b, silent,       0
                    4,  distinct,     2
                    5a, one-offset,   1
                    5a, from-commit,  7
                    5a, first-commit, 9
                    5b, alone,        1
                    6a, blind,        0
                    6a, largest-wins, 3
                    9,  late,         1
                    """)
    void aFewRequestsBeforeTheTriesOfTheLastOneStillFail(String level, String habit, int maxRequests) {
        RunResult whole = run(level, habit);
        List<Op> proof = violation(whole).operations();
        List<Op> begins = whole.history().invocations().toList();
        Op firstTry =
                proof.stream()
                        .map(whole.history()::invocationOf)
                        .filter(op -> op.value().equals(begins.getLast().value()))
                        .findFirst()
                        .orElseThrow();
        List<Plan.Call> calls = plan(whole).calls();
        int tries = begins.size() - begins.indexOf(firstTry);

        for (int i = calls.size() - tries - 1; i >= 0; i--) {
            List<Plan.Call> fewer = new ArrayList<>(calls);
            fewer.remove(i);
            RunResult run = run(whole.test().withPlan(plan(whole).withCalls(fewer)), habit);
            if (run.reason().anomalies().equals(whole.reason().anomalies())) {
                calls = fewer;
            }
        }

        assertTrue(calls.size() - tries <= maxRequests, calls::toString);
    }

    @Test
    void aLaggingReadFailsOnlyWithAllItsRetries() {
        RunResult whole = run("4", "alone");
        List<Plan.Call> calls = new ArrayList<>(plan(whole).calls());
        calls.remove(calls.size() - 10);

        RunResult run = run(whole.test().withPlan(plan(whole).withCalls(calls)), "alone");

        assertEquals("valid", run.reason().toString());
        assertEquals(calls.size(), checked(run));
    }

    /** Steps are separated by semicolons, and have single quotes. Each is 2 s after the last, unless it has a time. */
    private static RunResult replay(String level, String habit, String steps) {
        StringBuilder text = new StringBuilder("test --quiet-run\n----\n");
        int seconds = 10;
        for (String step : steps.replace('\'', '"').split(";\\s*")) {
            seconds += 2;
            text.append(step.startsWith("n") ? seconds + " s " + step : step).append('\n');
        }
        TestOptions test = quietRun(level);
        return run(test.withPlan(Scenario.read("steps", text.toString(), test).plan()), habit);
    }

    static Stream<Arguments> stepsThatEndTheCheck() {
        String send = "n0 {'type':'send','key':'0','msg':101}; ";
        String poll = "n0 {'type':'poll','offsets':{'0':0}}; ";
        String commit = "n0 {'type':'commit_offsets','offsets':{'0':7}}; ";
        String write = "n0 {'type':'txn','txn':[['w',0,5]]}; ";
        String read = "n0 {'type':'txn','txn':[['r',0,null]]}; ";
        return Stream.of(
                arguments("4", 1, "n0 {'type':'read'}; n0 {'type':'add','delta':'x'}"),
                arguments("4", 1, "n0 {'type':'read'}; n0 add 1"),
                arguments("5b", 1, send + send),
                arguments("5b", 1, send + commit),
                arguments("5b", 2, send + poll + "n0 {'type':'commit_offsets','offsets':{'0':6}}"),
                arguments("5b", 2, send + poll + "n0 {'type':'poll','offsets':{'0':9}}"),
                arguments("5b", 2, send + poll + "n1 {'type':'poll','offsets':{'0':8}}"),
                arguments("5b", 3, send + poll + commit + "n1 {'type':'list_committed_offsets','keys':['0']}"),
                arguments("6c", 2, write + read + write),
                arguments("6c", 2, write + read + "n1 {'type':'txn','txn':[['w',0,2]]}"),
                arguments("6c", 2, write + "12.1 s " + read + "12.2 s n0 {'type':'txn','txn':[['w',0,2]]}"));
    }

    @ParameterizedTest
    @MethodSource("stepsThatEndTheCheck")
    void checkingEndsWhereCorrectNodesMayDiffer(String level, int expectedChecked, String steps) {
        RunResult run = replay(level, "none", steps);

        assertEquals(Map.of(), run.test().newQuietRun().check(run.history()).violations());
        assertEquals(expectedChecked, checked(run));
    }

    @Test
    void aRequestWaitsForTheReplyToTheOneBefore() {
        RunResult run = replay("4", "none", "12 s n1 {'type':'read'}; 12.0001 s n0 {'type':'add','delta':1}");

        List<Op> calls = run.history().invocations().toList();
        assertTrue(calls.get(1).time() >= run.history().completionOf(calls.getFirst()).time());
        assertEquals(2, checked(run));
    }

    @Test
    void aPollDoesNotShowThatTheElectionIsOver() {
        RunResult run =
                replay(
                        "5b",
                        "sends-need-a-leader",
                        "n0 {'type':'poll','offsets':{'0':0}}; n0 {'type':'send','key':'0','msg':101}");

        assertEquals("valid", run.reason().toString());
        assertEquals(2, checked(run));
    }

    @Test
    void aWrongSumIsProvenByTheAdditionsSinceTheLastRightOne() {
        List<Op> proof = violation(run("4", "distinct")).operations();

        assertEquals(4, proof.size(), "two additions of 1, and the first and the last try of the read");
        assertEquals(30, Duration.ofNanos(proof.get(3).time() - proof.get(2).time()).toSeconds());
    }

    @Test
    void zeroForAKeyWithoutACommitIsAWarning() {
        RunResult run = run("5a", "lists-zero");
        assertTrue(run.reason().isValid());
        assertEquals("odd-reply", run.advice().get("replies").violations().getFirst().anomaly());
    }

    @Test
    void aFailureShowsTheRequestsAndBothReplies() {
        assertEquals(
                List.of(
                        "n1: add {\"delta\":3} → add_ok",
                        "n0: read, repeated for 30.28 s",
                        "expected: read_ok {\"value\":3}",
                        "got:      read_ok {\"messages\":[],\"value\":0}"),
                run("4", "alone")
                        .verdicts()
                        .get("safety")
                        .complaints()
                        .getFirst()
                        .lines()
                        .skip(1)
                        .map(String::strip)
                        .toList());
    }
}
