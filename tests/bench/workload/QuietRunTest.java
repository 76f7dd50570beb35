import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.course.Catalogue;
import bench.history.Journal;
import bench.run.TestOption;
import bench.run.result.RunResult;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The models accept what the challenges allow, and nothing else. Each argument of the one node changes one habit. */
class QuietRunTest {

    /** n0 has the data of all workloads, and the other nodes ask it. */
    private static final String NODE = """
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
                            || is("slow-election") && node.now() < 20_000) {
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
                        long at = offset += is("one-offset") ? 0 : 7;
                        return store(() -> logs.computeIfAbsent(send.key(), _ -> new TreeMap<>()).put(at, send.msg()),
                                new SendOk(at));
                    });
                    on(Poll.class, PollOk.class, this::poll);
                    on(Txn.class, TxnOk.class, this::txn);
                    node.on(CommitOffsets.class, commit -> store(() -> commit.offsets().forEach(
                            is("first-commit") ? commits::putIfAbsent : commits::put), new CommitOffsetsOk()));
                    node.on(ListCommittedOffsets.class, list -> new ListCommittedOffsetsOk(list.keys().stream()
                            .filter(key -> is("lists-zero") || commits.containsKey(key))
                            .collect(Collectors.toMap(key -> key, key -> commits.getOrDefault(key, 0L)))));
                });
            }
            """;

    private static Scripts scripts;

    @BeforeAll
    static void compile(@TempDir Path folder) throws IOException {
        scripts = Scripts.compile("habits", NODE, folder);
    }

    private static RunResult run(String level, String habit) {
        return scripts.run("habits", Catalogue.require(level).test().withSeed(1).with(TestOption.QUIET_RUN, true),
                List.of(habit), Journal.NOBODY).outcome();
    }

    @ParameterizedTest
    @CsvSource({"3b, late", "3d, none", "4, late", "5b, late", "5b, short", "6c, late", "9, followers",
        "9, slow-election", "5b, slow-election"})
    void whatTheLevelAllowsPasses(String level, String habit) {
        RunResult run = run(level, habit);
        assertEquals("valid", run.reason().toString());
        assertEquals("", run.warning());
        assertTrue(run.operations() > 50);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            3a, refuses-some, failed-requests
            3b, alone,        wrong-reply
            3b, silent,       no-answers
            4,  alone,        wrong-reply
            4,  followers,    failed-requests
            5a, refuses-some, failed-requests
            5a, one-offset,   wrong-reply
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
        assertEquals(List.of(anomaly), run(level, habit).reason().anomalies());
    }

    @Test
    void aWrongSumIsProvenByTheAdditionsSinceTheLastRightOne() {
        var proof = run("4", "distinct").verdicts().values().stream().flatMap(each -> each.violations().stream())
                .findFirst().orElseThrow().operations();

        assertEquals(3, proof.size(), "two additions of 1, and the read");
    }

    @Test
    void zeroForAKeyWithoutACommitIsAWarning() {
        RunResult run = run("5a", "lists-zero");
        assertTrue(run.reason().isValid());
        assertEquals("odd-reply", run.advice().get("replies").violations().getFirst().anomaly());
    }

    @Test
    void aFailureShowsTheRequestsWhatWasDueAndWhatCame() {
        assertEquals(List.of("n1: add {\"delta\":3} → add_ok", "n0: read, repeated for 30.28 s",
                        "due:  read_ok {\"value\":3}", "came: read_ok {\"messages\":[],\"value\":0}"),
                run("4", "alone").verdicts().get("safety").complaints().getFirst().lines().skip(1).map(String::strip)
                        .toList());
    }
}
