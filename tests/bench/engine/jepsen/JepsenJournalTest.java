import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.check.liveness.FaultPeriod;
import bench.engine.jepsen.JepsenHistory;
import bench.engine.jepsen.JepsenJournal;
import bench.history.Event;
import bench.history.Op;
import org.fressian.FressianWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The clients and the faults in a store of upstream Maelstrom. Its two threads use n0. Times are in milliseconds. */
class JepsenJournalTest {

    private static final long MILLI = 1_000_000;

    @TempDir private Path store;
    private final List<String> history = new ArrayList<>();
    private final ByteArrayOutputStream network = new ByteArrayOutputStream();
    private final FressianWriter writer = new FressianWriter(network);

    private void op(long millis, String type, Object process, String f, String value) {
        history.add(
                "{:index %d, :time %d, :type :%s, :process %s, :f :%s, :value %s}"
                        .formatted(history.size(), millis * MILLI, type, process, f, value));
    }

    private void nemesis(long millis, String f, String wish, String result) {
        op(millis, "info", ":nemesis", f, wish);
        op(millis + 5, "info", ":nemesis", f, result);
    }

    private void request(long millis, String client, Map<String, Object> body) throws IOException {
        writer.writeTag("ev", 4).writeInt(millis).writeInt(millis * MILLI).writeObject("send");
        writer.writeTag("msg", 4).writeInt(millis).writeObject(client).writeObject("n0").writeObject(body);
    }

    /** The invocations, requests and faults of the journal, and what the faults did to nodes. */
    private List<String> journal(String workload) throws IOException {
        Files.write(store.resolve("history.edn"), history);
        Files.write(Files.createDirectory(store.resolve("net-journal")).resolve("0.fressian"), network.toByteArray());
        List<String> options = List.of("-w", workload, "--node-count", "1", "--concurrency", "2");
        List<String> lines = new ArrayList<>();
        Set<String> unstarted = new HashSet<>(Set.of("n0"));
        JepsenJournal.replay(
                store,
                Scripts.parse(options, 1),
                (nanos, event) -> {
                    switch (event) {
                        case Event.Operation(Op op, _, String client) when op.isInvoke() ->
                                lines.add(op.process() + " is " + client);
                        case Event.Send send -> lines.add(send.src() + " sends");
                        case Event.Fault fault ->
                                lines.add(
                                        "%d %s %s"
                                                .formatted(
                                                        nanos / MILLI,
                                                        fault.name(),
                                                        fault.begins() ? fault.target().write() : "ends"));
                        case Event.NodeChange change when !unstarted.remove(change.node()) ->
                                lines.add("%d %s %s".formatted(nanos / MILLI, change.node(), change.state()));
                        default -> {}
                    }
                });
        return lines;
    }

    private List<String> faultPeriods() throws IOException {
        return FaultPeriod.allIn(JepsenHistory.read(store.resolve("history.edn"))).stream()
                .map(period ->
                        "%s %d-%d".formatted(period.fault(), period.start().time() / MILLI, period.endNanos() / MILLI))
                .toList();
    }

    @Test
    void aReusedClientIsKnownByAllItsRequests() throws IOException {
        Map<String, Object> generate = Map.of("type", "generate");
        op(10, "invoke", 0, "generate", "nil");
        op(11, "invoke", 1, "generate", "nil");
        request(12, "c4", generate);
        request(13, "c5", generate);
        op(20, "info", 0, "generate", "nil");
        op(21, "info", 1, "generate", "nil");
        op(30, "invoke", 2, "generate", "nil");
        request(31, "c5", generate);
        op(35, "ok", 2, "generate", "1");
        op(40, "invoke", 3, "generate", "nil");
        request(41, "c4", generate);
        assertEquals(
                List.of("0 is c5", "1 is c4", "c4 sends", "c5 sends", "2 is c5", "c5 sends", "3 is c4", "c4 sends"),
                journal("unique-ids"));
    }

    @Test
    void newClientsThatOvertakeEachOtherAreKnownByWhatTheySend() throws IOException {
        op(1, "invoke", 0, "crash", "nil");
        op(2, "info", 0, "crash", "nil");
        op(10, "invoke", 2, "send", "[[:send \"a\" 1]]");
        op(14, "invoke", 1, "send", "[[:send \"a\" 2]]");
        request(15, "c4", Map.of("type", "send", "key", "a", "msg", 2));
        request(19, "c5", Map.of("type", "send", "key", "a", "msg", 1));
        op(30, "info", 1, "send", "[[:send \"a\" 2]]");
        op(31, "info", 2, "send", "[[:send \"a\" 1]]");
        op(40, "invoke", 3, "assign", "[\"a\"], :seek-to-beginning? true");
        op(41, "ok", 3, "assign", "[\"a\"], :seek-to-beginning? true");
        op(42, "invoke", 3, "poll", "[[:poll]]");
        request(47, "c6", Map.of("type", "poll", "offsets", Map.of("a", 0)));
        assertEquals(
                List.of("0 is ", "2 is c5", "1 is c4", "c4 sends", "c5 sends", "3 is c6", "3 is c6", "c6 sends"),
                journal("kafka"));
    }

    @Test
    void killsAndPausesHitTheNodesOfTheirResults() throws IOException {
        String all = "{\"n0\" nil, \"n1\" nil, \"n2\" nil}";
        nemesis(10, "kill", ":majority", "{\"n2\" :done, \"n0\" #object[java.lang.ProcessImpl 0x5e2de80c \"pid=7\"]}");
        nemesis(20, "pause", "nil", "{\"n1\" \"\"}");
        nemesis(30, "start", ":all", all);
        nemesis(40, "resume", ":all", all);
        nemesis(50, "kill", ":minority-third", "{}");
        nemesis(60, "start", ":all", all);
        assertEquals(
                List.of(
                        "10 kill n0",
                        "10 kill n2",
                        "15 n0 KILLED",
                        "15 n2 KILLED",
                        "20 pause n1",
                        "25 n1 PAUSED",
                        "30 n0 STARTED",
                        "30 n2 STARTED",
                        "35 kill ends",
                        "40 n1 RESUMED",
                        "45 pause ends"),
                journal("echo"));
        assertEquals(List.of("kill 10-35", "pause 20-45"), faultPeriods());
    }

    @Test
    void aKillThatBrokeOffNamesNoNodeButExcusesFailures() throws IOException {
        nemesis(10, "kill", ":one", ":one, :error \"indeterminate: no such process\"");
        nemesis(30, "start", ":all", "{\"n0\" nil}");
        assertEquals(List.of(), journal("echo"));
        assertEquals(List.of("kill 10-35"), faultPeriods());
    }

    @Test
    void unknownFaultsAreLeftOut() throws IOException {
        nemesis(10, "start-packet", "[:one {:delay {}}]", "[:shaped {\"n0\" [:delay]}]");
        nemesis(20, "bump-clock", "{\"n0\" 4}", "{\"n0\" 4}");
        nemesis(30, "stop-packet", "nil", "[:reliable {}]");
        assertEquals(List.of(), journal("echo"));
        assertEquals(List.of(), faultPeriods());
    }
}
