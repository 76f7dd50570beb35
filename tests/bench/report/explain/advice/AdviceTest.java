import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import module java.base;

import bench.base.Context;
import bench.course.Catalogue;
import bench.finding.Finding;
import bench.report.explain.advice.Advice;
import bench.verify.TestResult;
import bench.verify.TestService;
import bench.verify.TestSpec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Which row of {@code advice.txt} a failure gets. */
@Tag("slow")
class AdviceTest {

    /** A counter in one key of seq-kv. The placeholder stands for the statement that adds. */
    private static final String COUNTER =
            """
            record Add(long delta) {}
            record AddOk() {}
            record Read() {}
            record ReadOk(long value) {}
            boolean tryAdd(Maelstrom.Node node, long delta) {
                long old = node.seqKv().readOr("sum", 0L);
                try {
                    node.seqKv().casOrCreate("sum", old, old + delta);
                    return true;
                } catch (RuntimeException refused) {
                    return false;
                }
            }
            void main() {
                Maelstrom.serve(node -> {
                    node.on(Read.class, _ -> new ReadOk(node.seqKv().readOr("sum", 0L)));
                    node.on(Add.class, add -> { %s return new AddOk(); });
                });
            }
            """;

    /** Nodes that overwrite each other's keys. The placeholder stands for the type of the keys. */
    private static final String UNVERSIONED_STORE =
            """
            record Txn(List<List<Object>> txn) {}
            record TxnOk(List<List<Object>> txn) {}
            record Gossip(Map<%1$s, Object> all) {}
            Map<%1$s, Object> store = new HashMap<>();
            List<Object> apply(List<Object> op) {
                if (op.get(0).equals("w")) store.put((%1$s) op.get(1), op.get(2));
                return Arrays.asList(op.get(0), op.get(1), store.get(op.get(1)));
            }
            void main() {
                Maelstrom.serve(node -> {
                    node.on(Txn.class, request -> new TxnOk(request.txn().stream().map(this::apply).toList()));
                    node.hear(Gossip.class, (gossip, _) -> store.putAll(gossip.all()));
                    node.every(500, () -> node.sendAll(node.peers(), new Gossip(store)));
                });
            }
            """;

    /** A node of broadcast. The placeholder stands for the statements that pass values on. */
    private static final String BROADCAST =
            """
            record Broadcast(long message) {}
            record BroadcastOk() {}
            record Read() {}
            record ReadOk(Set<Long> messages) {}
            record Topology() {}
            record TopologyOk() {}
            record Gossip(Set<Long> values) {}
            record Boxes(List<Box> boxes) {}
            static class Box { long value; Box(long value) { this.value = value; } }
            Set<Long> seen = new HashSet<>();
            Set<Long> other = new HashSet<>();
            Runnable beforeRead = () -> {};
            void main() {
                Maelstrom.serve(node -> {
                    node.on(Broadcast.class, request -> { seen.add(request.message()); return new BroadcastOk(); });
                    node.on(Read.class, _ -> { beforeRead.run(); return new ReadOk(seen); });
                    node.on(Topology.class, _ -> new TopologyOk());
                    Runnable toAll = () -> node.sendAll(node.peers(), new Gossip(seen));
                    Runnable merge = () -> node.hear(Gossip.class, (gossip, _) -> seen.addAll(gossip.values()));
                    %s
                });
            }
            """;

    /** A correct node of level 5a, to be broken by a replacement. */
    private static final String LOG =
            """
            record Send(String key, long msg) {}
            record SendOk(long offset) {}
            record Poll(Map<String, Long> offsets) {}
            record PollOk(Map<String, List<List<Long>>> msgs) {}
            record CommitOffsets(Map<String, Long> offsets) {}
            record CommitOffsetsOk() {}
            record ListCommittedOffsets(List<String> keys) {}
            record ListCommittedOffsetsOk(Map<String, Long> offsets) {}
            Map<String, List<List<Long>>> logs = new HashMap<>();
            Map<String, Long> commits = new HashMap<>();
            List<List<Long>> log(String key) { return logs.computeIfAbsent(key, _ -> new ArrayList<>()); }
            void main() {
                Maelstrom.serve(node -> {
                    node.on(Send.class, send -> {
                        long offset = log(send.key()).size();
                        log(send.key()).add(List.of(offset, send.msg()));
                        return new SendOk(offset);
                    });
                    node.on(Poll.class, poll -> {
                        Map<String, List<List<Long>>> msgs = new HashMap<>();
                        poll.offsets().forEach((key, from) -> msgs.put(key, log(key).stream().skip(from).toList()));
                        return new PollOk(msgs);
                    });
                    node.on(CommitOffsets.class, commit -> {
                        commit.offsets().forEach((key, offset) -> commits.merge(key, offset, Math::max));
                        return new CommitOffsetsOk();
                    });
                    node.on(ListCommittedOffsets.class, list -> {
                        Map<String, Long> listed = new HashMap<>(commits);
                        listed.keySet().retainAll(list.keys());
                        return new ListCommittedOffsetsOk(listed);
                    });
                });
            }
            """;

    /** A node of the levels 1 and 2. The placeholder stands for the value that it replies with. */
    private static final String ONE_REPLY =
            """
            record Echo(Object echo) {}
            record EchoOk(Object echo) {}
            record Generate() {}
            record GenerateOk(Object id) {}
            Object reply(Maelstrom.Node node) { return %s; }
            void main() {
                Maelstrom.serve(node -> {
                    node.on(Echo.class, _ -> new EchoOk(reply(node)));
                    node.on(Generate.class, _ -> new GenerateOk(reply(node)));
                });
            }
            """;

    @TempDir private Path folder;

    @ParameterizedTest
    @CsvSource({
        "2, counter_ids, set their ids apart?",
        "3c, flooding, sender was not told",
        "3b, one_set, sent its peers nothing",
        "5b, one_log, on the other node find it?",
        "3e, retry, do without?",
        "4, overwriting_counter, undoes another change",
        "6b, last_arrival, A message was lost"
    })
    void aWrongTurnGetsItsDirection(String level, String example, String direction) throws Exception {
        TestResult test = failure(level, Shell.home().resolve("lib/examples/" + example + ".java"));
        assertTrue(adviceOf(test).contains(direction), test.findings()::toString);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "tryAdd(node, add.delta());            | A cas that fails",
                "node.seqKv().casOrCreate(\"sum\", 0L, add.delta());" + " | A cas that fails",
                "while (!tryAdd(node, add.delta())) {} | from the past"
            })
    void theSameLevelGetsADirectionByWhatItsRunShows(String adding, String technique) throws Exception {
        TestResult test = failure("4", script(COUNTER.formatted(adding)));
        assertTrue(adviceOf(test).contains(technique), test.findings()::toString);
    }

    static Stream<Arguments> mistakes() {
        String store = UNVERSIONED_STORE.formatted("Integer");
        String toItself = "node.every(200, () -> node.send(node.id(), new Gossip(seen)));";
        String withoutValues = "node.every(200, () -> node.sendAll(node.peers(), new Gossip(other)));";
        String withCounter =
                "record Round(int round, Set<Long> batch) {} int[] rounds = {0}; "
                        + "node.hear(Round.class, (round, _) -> seen.addAll(round.batch())); "
                        + "node.every(2000, () -> node.sendAll(node.peers(), new Round(++rounds[0], other)));";
        String toOnePeer = "node.every(200, () -> node.send(node.peers().getFirst(), new Gossip(seen)));";
        String intoOtherField = "node.hear(Gossip.class, (gossip, _) -> other.addAll(gossip.values()));";
        String boxes =
                "node.hear(Boxes.class, (_, _) -> {}); node.every(200, () -> "
                        + "node.sendAll(node.peers(), new Boxes(seen.stream().map(Box::new).toList())));";
        String waitInLoop = "beforeRead = () -> seen.forEach(_ -> node.sleep(500));";
        String changeInLoop = "beforeRead = () -> seen.forEach(_ -> seen.add(-1L - seen.size()));";
        String readOnce = "while (true) try { node.seqKv().casOrCreate(\"sum\", 0L, add.delta()); break; } ";
        return Stream.of(
                arguments("1", ONE_REPLY.formatted("\"hello\""), "request.echo()"),
                arguments("1", ONE_REPLY.formatted("(Long) (Object) 1"), "longValue()"),
                arguments("1", ONE_REPLY.formatted("List.of().add(1)"), "Change a copy"),
                arguments("1", ONE_REPLY.formatted("new HashMap<Long, Long>().get(1L) + 1"), "getOrDefault"),
                arguments("2", ONE_REPLY.formatted("node.id() + node.now() / 1000"), "One node has used"),
                arguments("3a", BROADCAST.formatted("node.every(200, seen::clear);"), "has had the value"),
                arguments("3b", BROADCAST.formatted("merge.run(); node.after(1, toAll::run);"), "runs once"),
                arguments("3b", BROADCAST.formatted("merge.run();" + toItself), "only to itself"),
                arguments("3b", BROADCAST.formatted("merge.run();" + withoutValues), "none shows it"),
                arguments("3b", BROADCAST.formatted(withCounter), "none shows it"),
                arguments("3b", BROADCAST.formatted("merge.run();" + toOnePeer), "never to the node"),
                arguments("3b", BROADCAST.formatted(intoOtherField + "node.every(200, toAll::run);"), "has reached"),
                arguments("3b", BROADCAST.formatted(boxes), "make that class a record"),
                arguments("3a", BROADCAST.formatted(waitInLoop), "loops and waits end"),
                arguments("3a", BROADCAST.formatted(changeInLoop), "Loop over a copy"),
                arguments("3b", BROADCAST.formatted("while (true) { node.sleep(500); toAll.run(); }"), "has returned"),
                arguments("4", COUNTER.formatted(readOnce + "catch (RuntimeException _) {}"), "inside the loop"),
                arguments("4", COUNTER.formatted("node.seqKv().read(\"sum\", Long.class);"), "readOr"),
                arguments("5a", LOG.replace("log(send.key()).size()", "0"), "higher than all before"),
                arguments("5a", LOG.replace(".skip(from)", ""), "begins at the requested offset"),
                arguments("5a", LOG.replace("Math::max", "Math::min"), "highest committed offset"),
                arguments("6a", store.replace("store.put(", "store.putIfAbsent("), "last write"),
                arguments("6b", store.replace("node.every", "node.after"), "runs once"),
                arguments("6b", store.replace("store.putAll(gossip.all())", "{}"), "the handler stores it"));
    }

    @ParameterizedTest(name = "{0}: {2}")
    @MethodSource("mistakes")
    void aBeginnersMistakeGetsAnAction(String level, String code, String action) throws Exception {
        TestResult test = failure(level, script(code));
        List<String> hints = test.findings().errors().stream().limit(1).flatMap(e -> e.hint().stream()).toList();
        String advice = adviceOf(test) + hints;
        assertTrue(advice.contains(action), test.findings()::toString);
        assertFalse(test.findings().toString().contains("still waiting for the"), test.findings()::toString);
    }

    /** Returns the output for a node that keeps its values in a batch, too. The value 1 is the second to be added. */
    private String outputWithBatch(String statements, String reader) throws IOException {
        String code =
                """
                record Broadcast(long message) {}
                record BroadcastOk() {}
                record Read() {}
                record ReadOk(Set<Long> messages) {}
                record Topology() {}
                record TopologyOk() {}
                record Gossip(Set<Long> values) {}
                record GossipOk() {}
                record Packed(String text) {}
                Set<Long> seen = new HashSet<>();
                Set<Long> batch = new HashSet<>();
                Set<Long> shown = seen;
                Map<String, Integer> tries = new HashMap<>();
                void main() {
                    Maelstrom.serve(node -> {
                        node.on(Topology.class, _ -> new TopologyOk());
                        node.on(Read.class, _ -> new ReadOk(shown));
                        node.on(Gossip.class, gossip -> { seen.addAll(gossip.values()); return new GossipOk(); });
                        node.hear(Packed.class, (_, _) -> {});
                        node.on(Broadcast.class, request -> {
                            seen.add(request.message());
                            batch.add(request.message());
                            return new BroadcastOk();
                        });
                        String peer = node.peers().getFirst();
                        node.every(100, () -> {
                            if (!batch.isEmpty()) { %s }
                        });
                    });
                }
                """;
        Files.writeString(
                folder.resolve("run.scenario"),
                """
                test -w broadcast --nodes n0,n1 --latency 200 --seed 1
                ----
                2.0 s  n0 broadcast 5
                2.3 s  n0 broadcast 1
                12 s  %s read nil :final?
                """
                        .formatted(reader));
        String node = script(code.formatted(statements)).toString();
        Shell.Result result = MaelstromCommand.run(folder, "test", "--scenario", "run.scenario", "--bin", node);
        assertEquals(1, result.status(), result::toString);
        return result.out();
    }

    @Test
    void aBatchThatIsClearedAfterAWaitIsToldWhereTheValueLeftIt() throws Exception {
        String out = outputWithBatch("node.rpc(peer, new Gossip(batch), GossipOk.class); batch.clear();", "n1");
        assertTrue(out.contains("Next: The value left n0.batch without having been sent."), out);
    }

    @Test
    void aValueThatMayTravelEncodedIsNotCalledUnsent() throws Exception {
        String send = "node.send(peer, new Packed(Base64.getEncoder().encodeToString(batch.toString().getBytes())));";
        String out = outputWithBatch(send + "batch.clear();", "n1");
        assertFalse(out.contains("without having been sent"), out);
    }

    @Test
    void aFieldThatTheReadReturnsIsNoOutbox() throws Exception {
        String out = outputWithBatch("shown = batch; batch.clear();", "n0");
        assertFalse(out.contains("without having been sent"), out);
    }

    @Test
    void aCountInAMapIsNotTheValue() throws Exception {
        String count = "tries.put(peer, 1); node.rpc(peer, new Gossip(Set.of(5L)), GossipOk.class); tries.clear();";
        String out = outputWithBatch(count, "n1");
        assertFalse(out.contains("appears in n0.tries") || out.contains("left n0.tries"), out);
    }

    @Test
    void aCasThatIsRepeatedIsNotBlamedForAWrongSum() throws Exception {
        TestResult test = failure("4", script(COUNTER.formatted("while (!tryAdd(node, 2 * add.delta())) {}")));
        assertTrue(adviceOf(test).contains("exactly once"), test.findings()::toString);
    }

    @Test
    void replicasThatDifferWithoutALossAreAskedHowTheyCanAgree() throws Exception {
        TestResult test = failure("6b", script(UNVERSIONED_STORE.formatted("Integer")));
        assertTrue(adviceOf(test).contains("end with the same value?"), test.findings()::toString);
    }

    @Test
    void numbersAsKeysOfAMapOfObjectsAreToldAboutTheirType() throws Exception {
        TestResult test = failure("6b", script(UNVERSIONED_STORE.formatted("Object")));
        assertTrue(test.findings().problems().toString().contains("Map<Integer, ...>"), test.findings()::toString);
    }

    @Test
    void aMissedLatencyLimitGetsItsOwnDirection() throws Exception {
        String hub = Files.readString(Shell.home().resolve("lib/examples/hub.java"));
        TestResult test = failure("3e", script(hub.replaceAll("(?m)^//.*\n", "").replace(": 240;", ": 3_000;")));
        assertTrue(adviceOf(test).startsWith("Next: A value spends its time"), test.findings()::toString);
    }

    @Test
    void anRpcThatNobodyAnswersIsToldAboutHandlersThatReply() throws Exception {
        String flooding = Files.readString(Shell.home().resolve("lib/examples/flooding.java"));
        String waiting =
                flooding.replaceAll("(?m)^//.*\n", "")
                        .replace(
                                "node.send(peer, new News(request.message()))",
                                "node.rpc(peer, new News(1), News.class)");
        TestResult test = failure("3b", script(waiting));
        assertTrue(
                test.findings().errors().getFirst().toString().contains("Take it with node.on"),
                test.findings()::toString);
    }

    @Test
    void aTransactionThatWaitsForItsPeerIsAskedWhatItsReplyNeeds() throws Exception {
        String waiting =
                UNVERSIONED_STORE
                        .formatted("Integer")
                        .replace("request -> new TxnOk(", "request -> afterPeers(node, new TxnOk(")
                        .replace(".toList()));", ".toList())));")
                        .replace("node.hear(", "node.on(")
                        .replace("-> store.putAll(gossip.all())", "-> { store.putAll(gossip.all()); return gossip; }")
                        .replaceAll("node.every.*", "");
        String afterPeers =
                """
                TxnOk afterPeers(Maelstrom.Node node, TxnOk reply) {
                    node.peers().forEach(peer -> node.rpc(peer, new Gossip(store), Gossip.class));
                    return reply;
                }
                """;
        TestResult test = failure("6b", script(waiting + afterPeers));
        assertTrue(adviceOf(test).contains("before it can reply?"), test.findings()::toString);
    }

    @Test
    void anExceptionWithoutAMessageIsExplained() throws Exception {
        TestResult test =
                failure("6a", script(UNVERSIONED_STORE.formatted("Integer").replace("Arrays.asList", "List.of")));
        assertTrue(
                test.findings().errors().getFirst().hint().toString().contains("List.of"), test.findings()::toString);
    }

    @Test
    void aFailureThatOnlyAProcessHasIsToldAboutEqualsFirst() throws Exception {
        Finding error = Finding.of("duplicate-id", Finding.Kind.VIOLATION, Finding.Severity.ERROR);
        Optional<String> advice = Advice.on(error, Map.of("level", "2", "only-as-process", true)).map(Advice::line);
        assertTrue(advice.orElse("").contains("use equals"), advice::toString);
    }

    @Test
    void aWaitBetweenTakingAnOffsetAndStoringIsNotBlamedOnTheNumbering() throws Exception {
        String waiting =
                LOG.replace("log(send.key()).size();", "counts.merge(send.key(), 1L, Long::sum) - 1;")
                        .replace("log(send.key()).add(", "node.sleep(send.msg() % 2 * 200); log(send.key()).add(")
                        .replace(".skip(from)", ".filter(entry -> entry.getFirst() >= from)");
        TestResult test = failure("5a", script(waiting + "Map<String, Long> counts = new HashMap<>();"));
        assertTrue(adviceOf(test).contains("Requests overlapped"), test.findings()::toString);
    }

    @ParameterizedTest
    @CsvSource({"6b, no-answers", "6b, invisible-write", "6c, G0", "5b, unseen", "3b, uncaught-timeout"})
    void aNodeWithoutPeersGetsNoAdviceAboutThem(String level, String code) {
        Finding error = Finding.of(code, Finding.Kind.VIOLATION, Finding.Severity.ERROR);
        String workload = Catalogue.require(level).workload();
        Map<String, Object> facts = new HashMap<>(Map.of("level", level, "workload", workload, "helper", true));
        assertTrue(Advice.on(error, facts).isPresent());

        facts.put("no-peers", true);
        assertEquals(Optional.empty(), Advice.on(error, facts));
    }

    @ParameterizedTest
    @CsvSource({"3c, lost", "6b, diverged-replicas"})
    void aLossThatWasRepairedIsNotBlamed(String level, String code) {
        Finding error = Finding.of(code, Finding.Kind.VIOLATION, Finding.Severity.ERROR);
        String advice = Advice.on(error, Map.of("level", level, "dropped", true, "arrived", true)).orElseThrow().line();
        assertTrue(advice.contains("has reached the node that lacks it"), advice);
    }

    @Test
    void aLevelBeyondFlyIoGetsNone() {
        Finding error = Finding.of("lost", Finding.Kind.VIOLATION, Finding.Severity.ERROR);
        assertEquals(Optional.empty(), Advice.on(error, Map.of("level", "8", "dropped", true)));
    }

    @Test
    void onlyAScriptOnTheHelperIsToldAboutItsMethods() {
        Finding error = Finding.of("lost", Finding.Kind.VIOLATION, Finding.Severity.ERROR);
        String toScript =
                Advice.on(error, Map.of("level", "3b", "not-sent", true, "helper", true)).orElseThrow().line();
        String toOthers = Advice.on(error, Map.of("level", "3b", "not-sent", true)).orElseThrow().line();
        assertTrue(toScript.contains("node.every"), toScript);
        assertFalse(toOthers.contains("node."), toOthers);
    }

    @Test
    void aMessageWithoutAHandlerNamesTheMethodsThatAddOne() throws Exception {
        String flooding = Files.readString(Shell.home().resolve("lib/examples/flooding.java"));
        String deaf = flooding.replaceAll("(?m)^//.*\n", "").replace("node.hear(", "if (false) node.hear(");
        TestResult test = failure("3b", script(deaf));
        assertTrue(
                test.findings().errors().getFirst().lines().toString().contains("node.hear("),
                test.findings()::toString);
        assertEquals("", adviceOf(test));
    }

    @Test
    void duplicateIdsAreNotBlamedOnMissingMessages() throws Exception {
        TestResult test = failure("2", Shell.home().resolve("lib/examples/counter_ids.java"));
        assertEquals(
                List.of(),
                test.findings().errors().getFirst().lines().stream()
                        .filter(line -> line.contains("never sent"))
                        .toList());
    }

    private Path script(String code) throws IOException {
        Path helper = Shell.home().resolve("lib/Maelstrom.java");
        String header = "//DEPS tools.jackson.core:jackson-databind:3.3.1\n//SOURCES " + helper + "\n";
        return Files.writeString(folder.resolve("attempt.java"), header + code);
    }

    /** Returns the line of advice of the first error, or "" if it has none. */
    private static String adviceOf(TestResult test) {
        String lastLine = test.findings().errors().getFirst().text().getLast();
        return lastLine.startsWith("Next: ") ? lastLine : "";
    }

    private TestResult failure(String level, Path script) throws Exception {
        Context context = Contexts.in(folder);
        TestSpec spec = Catalogue.require(level).benchSpec(context, script.toString(), 1);
        TestResult result = new TestService(context).run(spec, _ -> {});
        assertTrue(result.ending().isFailure(), result.findings()::toString);
        return result;
    }
}
