import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A replay that takes too much work ends early, keeps what it has recorded, and says why the rest is missing. */
@Tag("slow")
class ReplayBudgetTest {

    /** A statement runs before each reply. The reply to the text "last" is wrong. */
    private static final String SCRIPT =
            """
            //DEPS tools.jackson.core:jackson-databind:3.3.1
            //SOURCES %s
            record Echo(Object echo) {} record EchoOk(Object echo) {}
            final List<Integer> numbers = new ArrayList<>(Collections.nCopies(1_000, 0));
            long sum;
            void main() { Maelstrom.serve(node -> node.on(Echo.class, request -> {
                %s
                return new EchoOk(request.echo().equals("last") ? "wrong" : request.echo());
            })); }
            """;

    /** It spins for three seconds before it handles a request with a statement. */
    private static final String SPINNER =
            """
            public class node {
                static final int[] counts = new int[200];
                static long now() {
                    return System.nanoTime();
                }
                public static void main(String[] args) {
                    while (IO.readln() instanceof String line) {
                        if (!line.contains("init")) {
                            long end = now() + 3_000_000_000L;
                            while (now() < end) {
                                counts[0]++;
                            }
                            %s
                        }
                        IO.println(line.replace("src", "@").replace("dest", "src").replace("@", "dest")
                                .replace("msg_id", "in_reply_to").replaceFirst("(type.:.[a-z]+)", "$1_ok")
                                .replaceAll(",.node_id.:.n[0-9]+.|,.node_ids.:[^]]*]", ""));
                    }
                }
            }
            """;

    /**
     * It sends batches to its neighbours, and also forgets the values that have joined a batch during its rpc. It does
     * so only in a large cluster, so that no smaller one takes its place in the trace.
     */
    private static final String FORGETFUL_GOSSIP =
            """
            //DEPS tools.jackson.core:jackson-databind:3.3.1
            //SOURCES %s
            record Topology(Map<String, List<String>> topology) {} record TopologyOk() {}
            record Broadcast(long message) {} record BroadcastOk() {}
            record Read() {} record ReadOk(Set<Long> messages) {}
            record Batch(Set<Long> values) {} record BatchOk() {}
            final Set<Long> values = new TreeSet<>();
            final Map<String, Set<Long>> outbox = new TreeMap<>();
            void add(long value) {
                if (values.add(value)) outbox.values().forEach(batch -> batch.add(value));
            }
            void main() { Maelstrom.serve(node -> {
                node.on(Topology.class, request -> {
                    request.topology().get(node.id()).forEach(peer -> outbox.put(peer, new TreeSet<>()));
                    return new TopologyOk();
                });
                node.on(Broadcast.class, request -> { add(request.message()); return new BroadcastOk(); });
                node.on(Batch.class, batch -> { batch.values().forEach(this::add); return new BatchOk(); });
                node.on(Read.class, _ -> new ReadOk(values));
                node.every(100, () -> outbox.forEach((peer, batch) -> {
                    if (batch.isEmpty()) return;
                    Set<Long> sent = new TreeSet<>(batch);
                    node.rpc(peer, new Batch(batch), BatchOk.class);
                    batch.removeAll(node.nodes().size() > 5 ? new TreeSet<>(batch) : sent);
                }));
            }); }
            """;

    @TempDir private Path folder;

    private JsonResult run(String source, int requestsBeforeLast) throws IOException {
        String requests = "1.1 s  n0 echo \"early\"\n".repeat(requestsBeforeLast) + "1.2 s  n0 echo \"last\"\n";
        Files.writeString(folder.resolve("node.java"), source);
        Files.writeString(
                folder.resolve("run.scenario"), "test -w echo --nodes n0 --seed 1\n----\n" + requests + "----\n");
        return JsonResult.run(folder, "test", "--scenario", "run.scenario", "--bin", "node.java");
    }

    private static String script(String statement) {
        return SCRIPT.formatted(Shell.home().resolve("lib/Maelstrom.java"), statement);
    }

    private static List<JsonNode> steps(JsonResult result) {
        return result.json().at("/findings/0/trace/steps").valueStream().toList();
    }

    private static void assertGivenUp(JsonResult result, int status) {
        assertEquals(status, result.status(), result.toString());
        String code = result.codes().contains("no-source-lines") ? "no-source-lines" : "source-lines-missing";
        assertTrue(result.finding(code).path("title").asString().contains("budget"), result.toString());
        assertTrue(result.output().out().contains("budget"), result.toString());
        JsonNode unfinished = steps(result).getLast();
        assertTrue(unfinished.path("lines").isEmpty() && unfinished.path("fields").isEmpty(), unfinished.toString());
    }

    @Test
    void aNodeThatSpinsOnTheClockGetsItsVerdict() throws IOException {
        assertGivenUp(run(SPINNER.formatted("line = line.replace(\"last\", \"wrong\");"), 0), 1);
    }

    @Test
    void aCrashAlsoSaysWhyItHasNoLines() throws IOException {
        assertGivenUp(run(SPINNER.formatted("System.exit(3);"), 0), 255);
    }

    @Test
    void aScenarioThatPassesAlsoSaysWhyItHasNoLines() throws IOException {
        JsonResult result = run(SPINNER.formatted(""), 0);
        assertEquals(0, result.status(), result.toString());
        assertTrue(result.output().out().contains("budget"), result.toString());
    }

    @Test
    void oneLongTurnOfAScriptIsInterrupted() throws IOException {
        assertGivenUp(run(script("for (int i = 0; i < 500_000_000; i++) sum += i;"), 0), 1);
    }

    @Test
    void theStepsBeforeTheEndOfTheBudgetKeepTheirLines() throws IOException {
        String statement = "if (sum++ > 0) for (int i = 0; i < 500_000_000; i++) sum += i;";
        JsonResult result = run(script(statement), 1);
        assertGivenUp(result, 1);
        assertTrue(result.codes().contains("source-lines-missing"), result.toString());
        assertTrue(result.output().out().contains("n0.sum: 0 → 1"), result.toString());
    }

    /** Copying the state after each line of each request would take the whole budget. */
    @Test
    void aLargeStateCostsOnlySomeOfItsChanges() throws IOException {
        JsonResult result = run(script("for (int i = 0; i < 100; i++) numbers.set(i, (int) ++sum);"), 20);
        assertFalse(result.codes().contains("no-source-lines"), result.toString());
        assertFalse(steps(result).getLast().path("lines").isEmpty(), result.toString());
    }

    @Test
    void theIdleTimersOfTheFirstNodesLeaveWorkForTheLastOnes() throws IOException {
        Path helper = Shell.home().resolve("lib/Maelstrom.java");
        Files.writeString(folder.resolve("node.java"), FORGETFUL_GOSSIP.formatted(helper));
        Shell.Result result = MaelstromCommand.run(folder, "challenge", "3d", "node.java", "--seed", "1");
        assertEquals(1, result.status(), result::toString);
        assertTrue(result.out().contains("without having been sent to"), result::toString);
    }
}
