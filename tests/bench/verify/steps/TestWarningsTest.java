import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A warning from any run of a test reaches its result once, with the command that shows it. */
@Tag("slow")
class TestWarningsTest {

    private static final String HEADER =
            """
            //JAVA 25+
            //DEPS tools.jackson.core:jackson-databind:3.3.1
            //SOURCES %s/lib/Maelstrom.java
            """
                    .formatted(Shell.home());

    /** Does something odd at its 100th echo, which only the brief runs of the search reach. */
    private static final String ECHO =
            """
            record Echo(Object echo) {} record EchoOk(Object echo) {} record Hello() {} record HelloOk() {}
            int echoes;
            void main() {
                Maelstrom.serve(node -> node.on(Echo.class, request -> {
                    if (++echoes == 100) node.after(0, () -> { %s });
                    return new EchoOk(request.echo());
                }));
            }
            """;

    private static final String WORKLOAD =
            """
            import bench.spec.WorkloadSpec;
            class RareWorkload implements WorkloadSpec {
                record Often() {} record OftenOk() {} record Rare() {} record RareOk() {}
                public Record request(Client client) {
                    return client.random().nextBoolean() ? new Often() : new Rare();
                }
                public void check(java.util.List<Call> calls, java.util.List<Call> finals) {
                    require(calls.stream().allMatch(call -> call.began() <= call.ended()), "Time ran back", calls);
                }
            }
            """;

    /** Refuses as many requests of the type {@code rare} as its argument says. */
    private static final String PICKY =
            """
            record Often() {} record OftenOk() {} record Rare() {} record RareOk() {}
            int requests;
            void main(String[] args) {
                Maelstrom.serve(node -> {
                    node.on(Often.class, _ -> new OftenOk());
                    node.on(Rare.class, _ -> {
                        if (++requests > Integer.parseInt(args[0])) return new RareOk();
                        throw new Maelstrom.RpcError(Maelstrom.Code.PRECONDITION_FAILED, "not yet");
                    });
                });
            }
            """;

    @TempDir private Path folder;

    private JsonResult test(String node, String options) throws IOException {
        Files.writeString(folder.resolve("node.java"), HEADER + node);
        String command = "test --bin node.java --node-count 1 --time-limit 4 " + options;
        return JsonResult.run(folder, command.split(" "));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    throw new IllegalStateException("oops");  | exception
                    node.send("lin-kv", new Hello());         | unknown-request
                    """)
    void aWarningOfTheSearchComesOnceWithItsCommand(String oddity, String code) throws IOException {
        JsonResult result = test(ECHO.formatted(oddity), "-w echo --search-seed 1 --other-runs 12");

        assertEquals(0, result.status(), result::toString);
        assertEquals(1, Collections.frequency(result.codes(), code), result::toString);
        String command = result.finding(code).required("repeat").asString();
        assertTrue(result.output().out().contains(command), result::toString);

        JsonResult repeated = JsonResult.run(folder, command.replaceFirst("maelstrom ", "").split(" "));
        assertTrue(repeated.codes().contains(code), repeated::toString);
    }

    @Test
    void aTimeoutUnderStressDrawsNoWarning() throws IOException {
        String waitsInVain = "throw new IllegalStateException(\"timed out\");";

        JsonResult result = test(ECHO.formatted(waitsInVain), "-w echo --search-seed 1 --other-runs 12");

        assertEquals(0, result.status(), result::toString);
        assertFalse(result.codes().contains("exception"), result::toString);
    }

    @ParameterizedTest
    @CsvSource({"--seed 1, warning", "--seed 1 --nemesis partition, note"})
    void aPrintedTimeoutIsOnlyANoteInAnOfficialRunWithFaults(String options, String severity) throws IOException {
        String printsTimeout = "new TimeoutException().printStackTrace();";
        String node = ECHO.replace("100", "2").formatted(printsTimeout);

        JsonResult result = test(node, "-w echo " + options);

        assertEquals(severity, result.finding("exception").required("severity").asString(), result::toString);
    }

    @ParameterizedTest
    @CsvSource({"50, false", "1000000, true"})
    void thatARequestNeverSucceedsCountsOnlyIfItHoldsForTheWholeTest(int refusals, boolean warns) throws IOException {
        Files.writeString(folder.resolve("RareWorkload.java"), WORKLOAD);

        JsonResult result = test(PICKY, "-w RareWorkload.java --search-seed 1 --other-runs 12 -- " + refusals);

        assertEquals(0, result.status(), result::toString);
        assertEquals(warns ? 1 : 0, Collections.frequency(result.codes(), "only-errors"), result::toString);
        assertEquals(warns, result.output().out().contains("No rare succeeded"), result::toString);
    }
}
