import module java.base;
import bench.history.Event;
import bench.history.Event.Loss;
import bench.history.Event.State;
import bench.history.FaultType;
import bench.history.Journal;
import bench.history.Op;
import bench.history.Partition;
import bench.history.Recording;
import bench.history.format.EdnMap;
import bench.history.format.JournalFile;
import bench.history.format.Keyword;
import bench.net.CauseInferrer;
import bench.report.StoredRun;
import bench.report.explain.Explanations;
import bench.report.html.Headline;
import bench.report.html.Report;
import tools.jackson.databind.json.JsonMapper;

/**
 * A short broadcast for tests of the report: n0 gets the value 7 and sends it once, n1 hears it, n2 is cut off and does
 * not; both read. All times are in milliseconds.
 */
final class ReportSample {

    /** A run that has lost the value 6, as an earlier release stored it: without {@code profile.json}. */
    static final Path RELEASED = StoredFiles.path("runs/unversioned/broadcast/20261218T182435.756");

    private static final long MILLI = 1_000_000;
    private static final List<String> NODES = List.of("n0", "n1", "n2");

    private final Journal journal;
    private long messages;
    private int operations;

    private ReportSample(JournalFile.Writer journal) {
        this.journal = new CauseInferrer(journal);
    }

    /** Writes its journal into a folder. n0 also says this text: in a body, as a key, and on stderr. */
    static void write(Path folder, String text) throws IOException {
        try (var writer = new JournalFile.Writer(Files.newOutputStream(folder.resolve("journal.jsonl")))) {
            new ReportSample(writer).tell(text);
        }
    }

    /**
     * Writes the journal of another run. The value 7 waits 99 ms in n0 and 199 ms in n1 on its way to n2, among 1,000
     * other messages. n1 is killed at 3 s, starts at 4 s, and gets it again at 5 s. n2 crashes at 6 s. Then n0
     * gets the value 8.
     */
    static void writeRelay(Path folder) throws IOException {
        try (var writer = new JournalFile.Writer(Files.newOutputStream(folder.resolve("journal.jsonl")))) {
            new ReportSample(writer).relay();
        }
    }

    /** Writes the page of the journal in a folder, and returns its file. */
    static Path page(Headline headline, Path folder) throws IOException {
        return page(headline, folder, Recording.MAX_TEXT_BYTES);
    }

    static Path page(Headline headline, Path folder, long maxJournalBytes) throws IOException {
        return Report.ofJournalFile(folder, headline, maxJournalBytes).write(Optional.empty());
    }

    /** Copies {@link #RELEASED} into a store in this folder. */
    static StoredRun released(Path folder) throws IOException {
        Path run = Files.createDirectories(folder.resolve("store/broadcast").resolve(RELEASED.getFileName()));
        for (String file : List.of("results.edn", "stories.edn", "journal.jsonl", "test.edn")) {
            Files.copy(RELEASED.resolve(file), run.resolve(file));
        }
        return new StoredRun(run);
    }

    private void relay() {
        String gossip = "{\"type\":\"gossip\",\"message\":7}";
        NODES.forEach(node -> at(0, new Event.NodeChange(node, State.STARTED, null)));
        broadcast(200, 7);
        arrive(300, "n0", "n1", gossip);
        arrive(500, "n1", "n2", gossip);
        for (int i = 0; i < 1_000; i++) {
            arrive(1_000 + i, "n2", "n0", "{\"type\":\"ping\"}");
        }
        at(3_000, new Event.NodeChange("n1", State.KILLED, null));
        at(4_000, new Event.NodeChange("n1", State.STARTED, null));
        arrive(5_000, "n0", "n1", gossip);
        at(6_000, new Event.NodeChange("n2", State.CRASHED, null));
        broadcast(6_100, 8);
        arrive(6_200, "n0", "n1", gossip.replace('7', '8'));
        read(7_000, 1, List.of(7, 8));
        arrive(8_000, "n0", "n1", "{\"type\":\"ping\"}"); // after the last operation, so it does not count
    }

    private void tell(String text) {
        NODES.forEach(node -> at(0, new Event.NodeChange(node, State.STARTED, null)));
        at(100, Event.Fault.beginOf(FaultType.PARTITION,
                Partition.of(List.of("one", Map.of("n2", List.of("n0", "n1"))))));
        broadcast(200, 7);
        arrive(203, "n0", "n1", "{\"type\":\"gossip\",\"message\":7}");
        send(203, "n0", "n2", "{\"type\":\"gossip\",\"message\":7}");
        at(303, new Event.Lost(messages - 1, "n0", "n2", Loss.CUT));
        String hostile = JsonMapper.shared().writeValueAsString(text);
        arrive(400, "n0", "n1", "{\"type\":" + hostile + ",\"say\":" + hostile + "," + hostile + ":[" + hostile + "]}");
        at(401, new Event.Log("n0", text));
        at(500, Event.Fault.endOf(FaultType.PARTITION));
        read(600, 1, List.of(7));
        read(700, 2, List.of());
        send(799, "n1", "n0", "{\"type\":\"gossip\"}");
        NODES.forEach(node -> {
            at(800, new Event.NodeChange(node, State.KILLED, null));
            if (node.equals("n0")) {
                at(800, new Event.Lost(messages - 1, "n1", "n0", Loss.DEAD));
            }
        });
    }

    private void broadcast(long millis, int value) {
        operation(millis, 0, Op.Type.INVOKE, "broadcast", value);
        arrive(millis, "c0", "n0", "{\"type\":\"broadcast\",\"message\":" + value + ",\"msg_id\":1}");
        arrive(millis + 1, "n0", "c0", "{\"type\":\"broadcast_ok\",\"in_reply_to\":1}");
        operation(millis + 2, 0, Op.Type.OK, "broadcast", value);
    }

    private void read(long millis, int process, List<Object> values) {
        operation(millis, process, Op.Type.INVOKE, "read", null);
        arrive(millis, "c" + process, "n" + process, "{\"type\":\"read\",\"msg_id\":1}");
        arrive(millis + 1, "n" + process, "c" + process,
                "{\"type\":\"read_ok\",\"in_reply_to\":1,\"messages\":" + values + "}");
        operation(millis + 2, process, Op.Type.OK, "read", values);
    }

    private void operation(long millis, int process, Op.Type type, String f, Object value) {
        Op op = new Op(operations++, millis * MILLI, type, process, f, value, null, List.of());
        at(millis, new Event.Operation(op, "n" + process, "c" + process));
    }

    private void arrive(long millis, String src, String dest, String body) {
        send(millis, src, dest, body);
        at(millis + 1, new Event.Recv(messages - 1, src, dest));
    }

    private void send(long millis, String src, String dest, String body) {
        at(millis, new Event.Send(messages++, src, dest, body));
    }

    private void at(long millis, Event event) {
        journal.record(millis * MILLI, event);
    }

    /** A story with this title, whose lines point to the broadcast and to n2's read. */
    static Headline run(String title) {
        return new Headline("broadcast", Optional.empty(), results(), new Explanations(List.of(Explainer.madeUp(
                List.of(title, "n0 acknowledged it at 0.20 s.", "n2's read at 0.70 s misses it."),
                List.of("Send it again."), List.of(1, 5)))));
    }

    static EdnMap results() {
        return new EdnMap(Keyword.map("valid?", false, "stats", Keyword.map("count", 4, "ok-count", 4),
                "net", Keyword.map("servers", Keyword.map("msgs-per-op", 0.8728606356968215)),
                "workload", Keyword.map("stable-latencies", Map.of(0.5, 12, 1, 400))));
    }
}
