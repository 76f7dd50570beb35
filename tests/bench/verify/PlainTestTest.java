import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A test without {@code --require} fails a node that it has proved wrong, and none that is only slow. */
@Tag("slow")
class PlainTestTest {

    /** An echo node with a flaw, which its argument chooses. */
    private static final String ECHO =
            """
            record Echo(String echo) {}
            record EchoOk(String echo) {}
            interface Misspelled { record EchoOk(String ecco) {} }
            int count;
            void main(String[] args) {
                Maelstrom.serve(node -> node.on(Echo.class, request -> {
                    count++;
                    boolean refuses = args[0].equals("stops") ? count > 3 : args[0].equals("refuses") && count % 3 == 0;
                    if (refuses) {
                        throw new Maelstrom.RpcError(Maelstrom.Code.TIMEOUT, "busy");
                    }
                    if (args[0].equals("misspells") && count == 20) {
                        return new Misspelled.EchoOk(request.echo());
                    }
                    if (args[0].equals("throws")) {
                        throw new IllegalStateException();
                    }
                    boolean isQuietRun = count == 1 && request.echo().equals("Please echo 1");
                    return new EchoOk(args[0].equals("garbles") && isQuietRun ? "?" : request.echo());
                }));
            }
            """;

    @TempDir private Path folder;

    private JsonResult testEcho(String flaw, String options) throws IOException {
        List<String> header = Files.readAllLines(Shell.home().resolve("echo.java"));
        String directives =
                header.stream().filter(line -> line.matches("//[A-Z]+ .*")).collect(Collectors.joining("\n"));
        Files.writeString(
                folder.resolve("node.java"), directives.replace("lib/", Shell.home() + "/lib/") + "\n" + ECHO);
        String test = "test -w echo --bin node.java --node-count 1 --time-limit 10 " + options;
        return JsonResult.run(folder, (test + " -- " + flaw).split(" +"));
    }

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    stops,   '',                 1, failed-requests
                    stops,   --latency 5000,     1, failed-requests
                    throws,  --quiet-run,        1, exception
                    garbles, '',                 1, wrong-reply
                    misspells, '',               1, unusable-reply
                    refuses, '',                 0, failed-requests
                    refuses, --require liveness, 1, failed-requests
                    """)
    void onlyAProofFailsTheTest(String flaw, String options, int status, String code) throws IOException {
        JsonResult result = testEcho(flaw, options);
        assertEquals(status, result.status(), result::toString);
        assertEquals(code, result.codes().getFirst(), result::toString);
        assertEquals(status == 0, result.output().out().contains("Everything looks good"), result::toString);
    }

    @Test
    void theResultNamesTheRunThatDecidedAndSaysThatUpstreamMayAcceptTheNode() throws IOException {
        JsonResult result = testEcho("garbles", "");
        Path store = folder.resolve(result.json().get("store").asString());
        assertTrue(Files.readString(store.resolve("results.edn")).contains(":valid? false"), result::toString);
        assertTrue(result.codes().contains("official-run-valid"), result::toString);
    }

    /** With this latency, the replicas still differ 10 s after the last write. */
    @Test
    void aCorrectNodePassesAtAnyLatency() {
        String test = "test -w txn-rw-register --consistency-models read-committed --node-count 2 --concurrency 2n";
        String harsh = " --time-limit 12 --rate 20 --latency 45000 --other-runs 5 --bin " + Shell.home() + "/txn.java";
        JsonResult result = JsonResult.run(folder, (test + harsh).split(" "));
        assertEquals(0, result.status(), result::toString);
    }

    /** The node does not use the helper, and so replies to a client that has left during the pause. */
    @Tag("real")
    @Test
    void aLateReplyAfterAPauseIsOnlyAWarning() throws IOException {
        Python.assumeInstalled();
        String node = String.join(" ", Python.command("broken/node.py")) + " none";
        List<String> command = new ArrayList<>(List.of("test", "--bin", node));
        command.addAll(List.of("-w echo --node-count 2 --time-limit 60 --nemesis pause --seed 1".split(" ")));
        JsonResult result = JsonResult.run(folder, command.toArray(String[]::new));
        assertEquals(0, result.status(), result::toString);
        assertTrue(result.codes().contains("deaf-node"), result::toString);
    }

    @Tag("real")
    @Test
    void aFailureInTheSearchFailsTheTestAlthoughUpstreamAcceptsItsRun() throws IOException {
        Shell.program(folder.resolve("upstream/maelstrom"), "echo Everything looks good!");
        for (String tool : List.of("dot", "git", "gnuplot")) {
            Shell.program(folder.resolve("bin").resolve(tool), "exit 1");
        }
        Shell shell =
                Shell.in(folder)
                        .with("MAELSTROM_HOME", folder.resolve("upstream").toString())
                        .with("PATH", folder.resolve("bin") + ":" + Shell.path());
        String test = "test -w broadcast --node-count 5 --time-limit 20 --rate 10 --bin ";
        String flooding = test + Shell.home().resolve("lib/examples/flooding.java");

        Shell.Result withPartitions = MaelstromCommand.run(shell, (flooding + " --nemesis partition").split(" "));
        assertEquals(1, withPartitions.status(), withPartitions::toString);
        assertFalse(withPartitions.out().contains("Everything looks good"), withPartitions::toString);

        Shell.Result withoutFaults = MaelstromCommand.run(shell, flooding.split(" "));
        assertEquals(0, withoutFaults.status(), withoutFaults::toString);
        assertTrue(withoutFaults.out().contains("Engine: jepsen"), withoutFaults::toString);
    }
}
