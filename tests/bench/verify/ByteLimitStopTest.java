import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.report.StoredRun;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A level stops its official run at the limit on bytes, and has no verdict. A plain test finishes the run. */
@Tag("slow")
class ByteLimitStopTest {

    /**
     * A node for level 3a, which allows 15.8 MB. It sends itself some megabytes when it gets the value 20. The quiet
     * run has no such value, and so passes however long a busy machine takes for them.
     */
    private static final String SCRIPT =
            """
            //JAVA 25+
            //DEPS tools.jackson.core:jackson-databind:3.3.1
            //SOURCES %s
            record Topology() {}
            record TopologyOk() {}
            record Broadcast(long message) {}
            record BroadcastOk() {}
            record Read() {}
            record ReadOk(Set<Long> messages) {}
            record State(String padding) {}
            Set<Long> values = new TreeSet<>();
            void main() {
                Maelstrom.serve(node -> {
                    node.on(Topology.class, _ -> new TopologyOk());
                    node.on(Read.class, _ -> new ReadOk(values));
                    node.hear(State.class, (_, _) -> { });
                    node.on(Broadcast.class, request -> {
                        if (%s) values.add(request.message());
                        for (int i = 0; request.message() == 20 && i < %d; i++) {
                            node.send(node.id(), new State("x".repeat(1_000_000)));
                        }
                        return new BroadcastOk();
                    });
                });
            }
            """;

    private static final String KEEPS_ALL = "true";
    private static final int TOO_MANY_MEGABYTES = 17;
    private static final String TYPE_AND_SENDER = "state messages, most from n0";

    @TempDir private Path folder;

    @Tag("real")
    @ParameterizedTest
    @ValueSource(strings = {"sim", "live"})
    void aLevelEndsWithoutAVerdictAndWithoutAnotherRun(String engine) throws IOException {
        writeNode(KEEPS_ALL, TOO_MANY_MEGABYTES);
        JsonResult result = JsonResult.run(folder, "challenge", "3a", "node.java", "--engine", engine);

        assertEquals(2, result.status(), result::toString);
        assertEquals(engine, result.engine());
        assertTrue(result.codes().contains("stopped-at-byte-limit"), result::toString);
        assertTrue(result.finding("too-many-bytes").toString().contains(TYPE_AND_SENDER), result::toString);
        assertEquals(1, StoredRun.allIn(folder.resolve("store")).size());
    }

    @Tag("real")
    @Test
    void otherCommandsOpenTheStoppedRun() throws IOException {
        writeNode(KEEPS_ALL, TOO_MANY_MEGABYTES);
        assertTrue(outputOf(2, "challenge 3a node.java --seed 1").contains("Whole run"));

        assertTrue(outputOf(2, "why").contains(TYPE_AND_SENDER));
        assertTrue(outputOf(0, "runs --json").contains(TYPE_AND_SENDER));

        Path page = StoredRun.latest(folder.resolve("store")).orElseThrow().folder().resolve("report.html");
        Files.delete(page);
        outputOf(0, "report");
        assertTrue(Files.readString(page).contains("begun before the run was stopped"));
    }

    @Test
    void aPlainTestPrintsTheLineAndFinishesTheRun() throws IOException {
        writeNode(KEEPS_ALL, TOO_MANY_MEGABYTES);
        String output = outputOf(0, "test -w broadcast --node-count 1 --time-limit 15 --seed 1 --bin node.java");
        assertTrue(output.contains(TYPE_AND_SENDER), output);
        assertFalse(output.contains("stopped"), output);
    }

    /** Only the official run has the value 80, so the saved failure is the official run itself. */
    @Test
    void theStopHidesNoRememberedFailure() throws IOException {
        String losesOneValue = "request.message() != 80";
        writeNode(losesOneValue, 0);
        outputOf(1, "challenge 3a node.java --other-runs 1 --search-seed 1");

        writeNode(losesOneValue, TOO_MANY_MEGABYTES);
        outputOf(1, "challenge 3a node.java --other-runs 1");
    }

    /**
     * Writes the node.
     *
     * @param keepsValue the condition under which the node keeps a value
     */
    private void writeNode(String keepsValue, int megabytes) throws IOException {
        Path helper = Shell.home().resolve("lib/Maelstrom.java");
        Files.writeString(folder.resolve("node.java"), SCRIPT.formatted(helper, keepsValue, megabytes));
    }

    /** Runs a command, checks its exit status, and returns its stdout and its stderr. */
    private String outputOf(int status, String command) {
        Shell shell = Shell.in(folder).with("CI", "").with("BROWSER", "true");
        Shell.Result result = MaelstromCommand.run(shell, command.split(" "));
        String output = result.out() + result.err();
        assertEquals(status, result.status(), output);
        return output;
    }
}
