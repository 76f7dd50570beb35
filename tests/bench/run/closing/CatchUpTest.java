import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.check.Status;
import bench.history.Journal;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.scenario.ScheduleRecorder;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Under the requirement safety, every node's final read counts, and a node that only lags gets time to catch up. */
class CatchUpTest {

    /** Each write goes to all nodes. The argument says how many seconds later n1 applies it. Polls are short. */
    private static final String NODE =
            """
            record Topology() {} record TopologyOk() {}
            record Broadcast(long message) {} record BroadcastOk() {}
            record Add(long element) {} record AddOk() {}
            record Read() {} record ReadOk(Set<Long> messages) {}
            interface GSet { record ReadOk(Set<Long> value) {} }
            record Send(String key, long msg) {} record SendOk(long offset) {}
            record Poll(Map<String, Long> offsets) {} record PollOk(Map<String, List<List<Long>>> msgs) {}
            record CommitOffsets(Map<String, Long> offsets) {} record CommitOffsetsOk() {}
            record ListCommittedOffsets() {} record ListCommittedOffsetsOk(Map<String, Long> offsets) {}
            record Write(String key, long value) {}

            Maelstrom.Node node;
            boolean isBroadcast;
            Map<String, TreeSet<Long>> data = new HashMap<>();
            Map<String, Long> commits = new HashMap<>();

            TreeSet<Long> values(String key) { return data.computeIfAbsent(key, _ -> new TreeSet<>()); }

            <R> R write(String key, long value, R reply) {
                node.send(node.id(), new Write(key, value));
                node.peers().forEach(peer -> node.send(peer, new Write(key, value)));
                return reply;
            }

            PollOk poll(Poll poll) {
                Map<String, List<List<Long>>> first = new TreeMap<>();
                poll.offsets().forEach((key, from) -> values(key).tailSet(from).stream().findFirst()
                        .ifPresent(value -> first.put(key, List.of(List.of(value, value)))));
                return new PollOk(first);
            }

            void main(String[] args) {
                Maelstrom.serve(node -> {
                    this.node = node;
                    node.on(Topology.class, _ -> { isBroadcast = true; return new TopologyOk(); });
                    node.on(Broadcast.class, r -> write("", r.message(), new BroadcastOk()));
                    node.on(Add.class, r -> write("", r.element(), new AddOk()));
                    node.on(Read.class, _ -> isBroadcast ? new ReadOk(values("")) : new GSet.ReadOk(values("")));
                    node.on(Send.class, r -> write(r.key(), r.msg(), new SendOk(r.msg())));
                    node.on(Poll.class, this::poll);
                    node.on(CommitOffsets.class, r -> { commits.putAll(r.offsets()); return new CommitOffsetsOk(); });
                    node.on(ListCommittedOffsets.class, _ -> new ListCommittedOffsetsOk(commits));
                    node.hear(Write.class, (write, _) -> node.after(
                            node.id().equals("n1") ? 1000 * Long.parseLong(args[0]) : 0,
                            () -> values(write.key()).add(write.value())));
                });
            }
            """;

    private static final int NEVER = 1_000;
    private static Scripts scripts;

    @BeforeAll
    static void compile(@TempDir Path folder) throws IOException {
        scripts = Scripts.compile("lagging", NODE, folder);
    }

    private static TestOptions test(String options, int seed) {
        return Scripts.parse(List.of(("--node-count 3 --time-limit 2 --rate 10 -w " + options).split(" ")), seed);
    }

    private static RunResult run(TestOptions test, int lagSeconds, Journal journal) {
        return scripts.run("lagging", test, List.of(Integer.toString(lagSeconds)), journal).outcome();
    }

    /** Tests that upstream's checker passes although n1 has nothing, because n1 is not the last to be read. */
    private static List<TestOptions> passedByUpstream(String options) {
        List<TestOptions> tests =
                IntStream.rangeClosed(1, 4)
                        .mapToObj(seed -> test(options, seed))
                        .filter(test ->
                                run(test, NEVER, Journal.NOBODY).verdicts().get("workload").valid() == Status.VALID)
                        .toList();
        assertTrue(tests.size() > 0);
        return tests;
    }

    @ParameterizedTest
    @CsvSource({"broadcast, lost", "g-set, lost", "kafka, unseen"})
    void aNodeThatNeverCatchesUpFailsAlsoInTheScenarioOfItsRun(String workload, String anomaly) {
        for (TestOptions test : passedByUpstream(workload + " --require safety")) {
            ScheduleRecorder recorder = new ScheduleRecorder();
            RunResult run = run(test, NEVER, recorder);
            RunResult replay = run(test.withPlan(recorder.plan(test, run.history())), NEVER, Journal.NOBODY);

            assertEquals(List.of(anomaly), run.reason().anomalies());
            assertTrue(run.verdicts().get("safety").complaints().getFirst().contains(anomaly + " on n1"));
            assertEquals(run.reason(), replay.reason());
        }
    }

    @ParameterizedTest
    @CsvSource({"broadcast", "g-set", "kafka"})
    void aNodeThatOnlyLagsPassesWithTheSameHistory(String workload) {
        for (TestOptions test : passedByUpstream(workload + " --require safety")) {
            RunResult run = run(test, 35, Journal.NOBODY);

            assertEquals("valid", run.reason().toString());
            assertEquals(run(test, NEVER, Journal.NOBODY).history().ops(), run.history().ops());
        }
    }

    @Test
    void aPlainTestFailsTooAlthoughUpstreamWouldAcceptTheRun() {
        RunResult run = run(passedByUpstream("broadcast").getFirst(), NEVER, Journal.NOBODY);

        assertEquals("invalid: lost", run.reason().toString());
    }

    @Test
    void shortPollsMayTakeLongerThanTheFinalPhase() {
        TestOptions test =
                Scripts.parse(
                        List.of(
                                "-w kafka --node-count 1 --time-limit 2 --rate 300 --key-count 1 --require safety"
                                        .split(" ")),
                        1);

        assertEquals(List.of(), run(test, 0, Journal.NOBODY).verdicts().get("safety").complaints());
    }
}
