import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.check.liveness.Starvation;
import bench.engine.sim.Player;
import bench.history.History;
import bench.history.Journal;
import bench.program.ShellWords;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When {@code never-succeeded} points to the faults, and names {@code --allow-starvation}. */
@Tag("slow")
class StarvationAdviceTest {

    private static final String OPTION = "--allow-starvation";
    private static final String NODE =
            """
            //DEPS tools.jackson.core:jackson-databind:3.3.1
            //SOURCES %s
            record Generate() {}
            record GenerateOk(String id) {}

            void main() {
                Maelstrom.serve(node -> node.on(Generate.class, _ -> {
                    %s;
                }));
            }
            """;
    private static final Map<String, String> HANDLERS =
            Map.of(
                    "correct", "return new GenerateOk(node.id())",
                    "silent", "return null",
                    "busy", "throw new Maelstrom.RpcError(Maelstrom.Code.TEMPORARILY_UNAVAILABLE, \"later\")",
                    "unwritten", "throw new Maelstrom.RpcError(Maelstrom.Code.NOT_SUPPORTED, \"never\")",
                    "crashing", "throw new IllegalStateException()");

    @TempDir private Path folder;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    correct   | 3 s kill n0; 4 s n0 generate nil; 5 s restart                      | true
                    busy      | 3 s kill n1; 4 s n0 generate nil; 5 s restart                      | true
                    unwritten | 3 s kill n1; 4 s n0 generate nil; 5 s restart                      | false
                    crashing  | 3 s kill n1; 4 s n0 generate nil; 5 s restart                      | false
                    busy      | 3 s kill n1; 4 s n0 generate nil; 5 s restart; 6 s n0 generate nil | false
                    silent    | 2 s n0 generate nil; 5 s kill n0; 6 s restart                      | false
                    silent    | 3 s begin duplicate; 4 s n0 generate nil; 12 s end duplicate       | false
                    """)
    void onlyFailuresThatAFaultCanCauseGetTheNote(String node, String steps, boolean getsNote) throws IOException {
        String handler = NODE.formatted(Shell.home().resolve("lib/Maelstrom.java"), HANDLERS.get(node));
        String scenario = "test -w unique-ids --nodes n0,n1\n----\n" + steps.replace("; ", "\n");
        Player player = Scripts.compile("node", handler, folder).player("node");
        History history = player.play(Scripts.parse(Scripts.scenario(scenario)), Journal.NOBODY).history();
        assertEquals(getsNote, Starvation.isCausedByFaults(history, "generate"));
    }

    @ParameterizedTest
    @CsvSource({"correct, 0", "silent, 1", "busy, 1"})
    void theOptionPassesOnlyANodeThatServesTheRequest(String node, int status) throws IOException {
        Shell.Result result = runScenario(node, OPTION, "3 s kill n0; 4 s n0 generate nil; 5 s restart");
        assertEquals(status, result.status(), result::toString);
    }

    @Test
    void aSweepHasTheNoteToo() {
        Shell.Result result =
                run(
                        "test -w broadcast --node-count 1 --time-limit 20 --rate 10 --nemesis kill "
                                + "--seeds 3..3 --bin",
                        Shell.home().resolve("lib/examples/write_ahead.java"));
        assertEquals(1, result.status(), result::toString);
        assertTrue(result.out().contains(OPTION), result::toString);
    }

    @Test
    void aLevelTakesTheOptionWithoutASeed() {
        Shell.Result result = run("challenge 1 --once --engine sim " + OPTION, Shell.home().resolve("echo.java"));
        assertEquals(0, result.status(), result::toString);
    }

    private Shell.Result runScenario(String node, String options, String steps) throws IOException {
        Files.writeString(
                folder.resolve("scenario"),
                "test -w unique-ids --nodes n0,n1 %s\n----\n%s\n".formatted(options, steps.replace("; ", "\n")));
        return run(
                "test --scenario scenario --bin",
                Files.writeString(
                        folder.resolve("node.java"),
                        NODE.formatted(Shell.home().resolve("lib/Maelstrom.java"), HANDLERS.get(node))));
    }

    private Shell.Result run(String command, Path node) {
        return MaelstromCommand.run(
                folder,
                Stream.concat(ShellWords.split(command).stream(), Stream.of(node.toString())).toArray(String[]::new));
    }
}
