import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.history.Event;
import bench.history.Journal;
import bench.run.result.RunResult;
import bench.workload.larger.Dimension;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What fails a run with {@code --allow-slow}, and what the other options of larger runs do. */
class AllowSlowTest {

    /** A set on one node, with a statement before each addition, and an expression for what a read shows. */
    private static final String SET =
            """
            record Add(long element) {}
            record AddOk() {}
            record Read() {}
            record ReadOk(Object value) {}
            List<Long> all = new ArrayList<>();
            int adds;
            int reads;
            int seconds;
            RuntimeException gaveUp = new IllegalStateException("too many tries");
            RuntimeException cancelled = new IllegalStateException("cancelled");
            Maelstrom.RpcError busy = new Maelstrom.RpcError(Maelstrom.Code.TEMPORARILY_UNAVAILABLE, "busy");
            void main() {
                Maelstrom.serve(node -> {
                    node.every(1_000, () -> seconds++);
                    node.on(Read.class, _ -> new ReadOk(%2$s));
                    node.on(Add.class, add -> {
                        adds++;
                        %1$s;
                        all.add(add.element());
                        return new AddOk();
                    });
                });
            }
            """;

    @TempDir private Path folder;

    private RunResult run(String script, String options, Journal journal) throws IOException {
        String all = "--writes 100 --rate 1000 --time-limit 20 --require liveness,safety " + options;
        return Scripts.compile("node", script, folder)
                .player("node")
                .play(Scripts.parse(List.of(all.split(" ")), 1), journal);
    }

    private String verdict(String script, String options) throws IOException {
        return run(script, "--allow-slow " + options, Journal.NOBODY).reason().toString();
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
"""
if (adds % 3 > 0) throw busy                                | valid
if (adds > 50 && seconds < 40) throw busy                   | valid
if (adds == 50) node.sleep(6_000)                           | valid
if (adds == 50) node.linKv().read("none", Long.class)       | valid
if (adds == 50) { node.sleep(900); throw gaveUp; }          | valid
if (adds == 50) { node.linKv().readOr(1, 0L); node.sleep(5); throw gaveUp; } | valid
if (adds == 50) { node.linKv().write(1, 0L); node.sleep(5); throw gaveUp; }  | invalid: failed-handler
if (adds == 50) throw new IllegalStateException("full")     | invalid: failed-handler
if (adds == 50) { node.sleep(5); all.get(-1); }             | invalid: failed-handler
if (adds == 50) throw cancelled                             | invalid: failed-handler
if (adds == 50) throw new TimeoutException()                | invalid: failed-handler
if (adds == 50) { node.sleep(1); throw cancelled; }         | valid
if (adds == 50) { node.linKv().write(1, 0L); throw cancelled; } | valid
if (adds == 50) return new ReadOk(0)                        | invalid: failed-handler, unusable-reply
if (adds > 50) throw busy                                   | invalid: failed-requests
if (adds > 50) return null                                  | invalid: no-answers
if (adds == 50) return new AddOk()                          | invalid: lost
""")
    void onlyAHandlerThatIsWrongOrStuckFails(String statement, String expected) throws IOException {
        assertEquals(expected, verdict(SET.formatted(statement, "all"), "-w g-set --node-count 1"));
    }

    @ParameterizedTest
    @CsvSource({"49, valid", "0, 'invalid: failed-handler'"})
    void aLockIsAWaitIfAnotherHandlerHoldsIt(int holder, String expected) throws IOException {
        String statement =
                """
                int own = adds;
                node.withLock(1, () -> { if (own == %d) node.sleep(100); });
                if (own == 50) throw cancelled\
                """
                        .formatted(holder);
        assertEquals(expected, verdict(SET.formatted(statement, "all"), "-w g-set --node-count 1 --added-clients 3"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    node.sleep(6_000) | node.sleep(1); gaveUp.printStackTrace() | valid
                    node.waitUntil(() -> adds > 50, 99); all.get(-1) | ''       | invalid: failed-handler
                    return null | node.sleep(1); node.after(0, () -> all.get(-1))   | invalid: failed-handler
                    return null | node.sleep(1); node.after(0, gaveUp::printStackTrace) | invalid: failed-handler
                    """)
    void anExceptionCountsUnlessItsTaskRecovers(String first, String second, String expected) throws IOException {
        String statement = "if (adds == 50) { %s; } else if (adds == 51) { %s; }".formatted(first, second);
        assertEquals(expected, verdict(SET.formatted(statement, "all"), "-w g-set --node-count 1 --added-clients 3"));
    }

    @ParameterizedTest
    @CsvSource({"node.sleep(1), valid", "'', 'invalid: failed-handler'"})
    void theHandlerOfAForwardedRequestMustHaveWaitedItself(String wait, String expected) throws IOException {
        assertEquals(
                expected,
                verdict(
                        """
                        record Generate() {}
                        record Next() {}
                        record GenerateOk(int id) {}
                        int count;
                        void main() {
                            Maelstrom.serve(node -> {
                                node.on(Generate.class, _ -> node.forward("n1", new Next(), GenerateOk.class));
                                node.on(Next.class, _ -> {
                                    if (++count == 50) { %s; throw new CancellationException(); }
                                    return new GenerateOk(count);
                                });
                            });
                        }
                        """
                                .formatted(wait),
                        "-w unique-ids --node-count 2 --concurrency 1"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    all.stream().limit(seconds / 3).toList()                    | valid
                    all.stream().limit(Math.min(seconds, 99)).toList()          | invalid: lost
                    all.stream().skip(reads++ % 2).limit(99).toList()           | invalid: lost
                    """)
    void aSetGetsTimeWhileItCatchesUp(String read, String expected) throws IOException {
        assertEquals(expected, verdict(SET.formatted("", read), "-w g-set --node-count 1"));
    }

    @ParameterizedTest
    @CsvSource({"sum, valid", "sum - 1, 'invalid: wrong-total'"})
    void aCounterGetsTimeWhileItCatchesUp(String goal, String expected) throws IOException {
        assertEquals(
                expected,
                verdict(
                        """
                        record Add(long delta) {}
                        record AddOk() {}
                        record Read() {}
                        record ReadOk(long value) {}
                        long sum;
                        long shown;
                        void main() {
                            Maelstrom.serve(node -> {
                                node.every(1_000, () -> shown += shown < %s ? 1 : 0);
                                node.on(Read.class, _ -> new ReadOk(shown));
                                node.on(Add.class, add -> { sum += add.delta(); return new AddOk(); });
                            });
                        }
                        """
                                .formatted(goal),
                        "-w g-counter --node-count 1"));
    }

    @ParameterizedTest
    @CsvSource({"0, valid", "1, 'invalid: diverged-replicas'"})
    void replicasGetTimeWhileTheyConverge(int neverSent, String expected) throws IOException {
        assertEquals(
                expected,
                verdict(
                        """
                        record Txn(List<List<Object>> txn) {}
                        record TxnOk(List<List<Object>> txn) {}
                        record Copy(Object value) {}
                        Queue<Object> outbox = new ArrayDeque<>();
                        Object value;
                        void main() {
                            Maelstrom.serve(node -> {
                                node.hear(Copy.class, (copy, _) -> value = copy.value());
                                node.every(2_000, () -> {
                                    if (outbox.size() > %d) node.send("n1", new Copy(outbox.remove()));
                                });
                                node.on(Txn.class, request -> {
                                    List<Object> step = request.txn().getFirst();
                                    if (step.getFirst().equals("w")) outbox.add(value = step.getLast());
                                    return new TxnOk(List.of(Arrays.asList(step.get(0), step.get(1), value)));
                                });
                            });
                        }
                        """
                                .formatted(neverSent),
                        "-w txn-rw-register --node-count 2 --hot-node n0 --max-txn-length 1 "
                                + "--consistency-models read-committed"));
    }

    @ParameterizedTest
    @CsvSource({"1000, valid", "30, 'invalid: lost-commit'"})
    void theCommitsOfALongLogAreChecked(int highestKept, String expected) throws IOException {
        assertEquals(
                expected,
                verdict(
                        """
                        record Send(long msg) {}
                        record SendOk(long offset) {}
                        record Poll(Map<String, Long> offsets) {}
                        record PollOk(Object msgs) {}
                        record CommitOffsets(Map<String, Long> offsets) {}
                        record CommitOffsetsOk() {}
                        record ListCommittedOffsets() {}
                        record ListCommittedOffsetsOk(Object offsets) {}
                        List<Object> log = new ArrayList<>();
                        Map<String, Long> commits = new HashMap<>();
                        void main() {
                            Maelstrom.serve(node -> {
                                node.on(Send.class, send -> {
                                    log.add(List.of(log.size(), send.msg()));
                                    return new SendOk(log.size() - 1);
                                });
                                node.on(Poll.class, poll ->
                                        new PollOk(Map.of("0", log.stream().skip(poll.offsets().get("0")).toList())));
                                node.on(ListCommittedOffsets.class, _ -> new ListCommittedOffsetsOk(commits));
                                node.on(CommitOffsets.class, commit -> {
                                    if (commit.offsets().get("0") <= %d) commits.putAll(commit.offsets());
                                    return new CommitOffsetsOk();
                                });
                            });
                        }
                        """
                                .formatted(highestKept),
                        "-w kafka --node-count 1"));
    }

    @Test
    void addedClientsReuseNoMessageIdAndServicesAnswerLate() throws IOException {
        Map<String, List<Integer>> ids = new HashMap<>();
        RunResult run =
                run(
                        SET.formatted("node.linKv().write(1, 1)", "all"),
                        "-w g-set --node-count 1 --added-clients 3 --service-latency 5",
                        (_, event) -> {
                            if (event instanceof Event.Send send
                                    && send.src().startsWith("c")
                                    && !send.src().equals("c0")) {
                                ids.computeIfAbsent(send.src(), _ -> new ArrayList<>())
                                        .add(send.body().json().path("msg_id").asInt());
                            }
                        });
        assertEquals(4, ids.size());
        assertEquals(
                1,
                ids.values().stream()
                        .filter(own -> own.equals(IntStream.rangeClosed(1, own.size()).boxed().toList()))
                        .count());
        assertEquals(run.operations(), ids.values().stream().flatMap(List::stream).distinct().count());
        assertEquals(4, run.sizes().get(Dimension.OVERLAP));
        assertEquals(100, run.sizes().get(Dimension.KEY_WRITES));
        assertTrue(run.describeSizes().orElseThrow().matches("\\D*100\\D*"), "the services' latency is not named");
        assertTrue(
                run.history()
                        .invocations()
                        .filter(op -> op.f().equals("add"))
                        .allMatch(add -> run.history().completionOf(add).time() - add.time() > 5_000_000));
    }
}
