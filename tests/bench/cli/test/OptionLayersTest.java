import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How typed options combine with those of a level or a file. */
class OptionLayersTest {

    private static final int REFUSED = 254;

    @TempDir private Path folder;

    /** Runs a scenario with one request to the node n0. */
    private Shell.Result runScenario(String inFile, String typed) throws IOException {
        Files.writeString(folder.resolve("a.scenario"), "test -wecho " + inFile + "\n----\n2 s  n0 echo \"a\"\n");
        List<String> arguments = new ArrayList<>(List.of(("test --scenario a.scenario " + typed).split(" ")));
        arguments.addAll(List.of("--bin", Shell.home().resolve("echo.java").toString()));
        return MaelstromCommand.run(folder, arguments.toArray(String[]::new));
    }

    /** The test has no node n0, so the error lists the nodes that it has. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    --node-count 5       | --nodes a,b       | a, b
                    --nodes a,b --node z | --node d --node e | d, e
                    --nodes a,b --node z | --latency 2       | a, b, z
                    """)
    void typedNodesReplaceAllNodesOfAFile(String inFile, String typed, String nodes) throws IOException {
        Shell.Result result = runScenario(inFile, typed);
        assertTrue(result.err().contains("there is no node n0, only " + nodes + ":"), result::toString);
    }

    /** Each of these files is refused, unless its option is overridden. */
    @ParameterizedTest
    @CsvSource({
        "--engine live, --engine=sim",
        "--exhaustive --shrink, --exhaustive=false",
        "--test-count 0, --test-count 1"
    })
    void aTypedOptionOverridesThatOfAFile(String inFile, String typed) throws IOException {
        Shell.Result refused = runScenario("--nodes n0 " + inFile, "--latency 2");
        assertEquals(REFUSED, refused.status(), refused::toString);
        Shell.Result overridden = runScenario("--nodes n0 " + inFile, typed);
        assertEquals(0, overridden.status(), overridden::toString);
    }

    /** The node does not exist, so the test is refused. Its name in the result consists of its arguments. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    --rate 1 1 none.java            | --rate 1
                    1 --rate=1 --once none.java 1   | --rate 1 --once 1
                    1 --bin none.java --rate 1 -- 1 | --rate 1 -- 1
                    1 --rate 1 -- none.java 1       | --rate 1 -- 1
                    """)
    void theOperandsOfChallengeAreNoArgumentsOfItsTest(String typed, String expected) {
        JsonResult result = JsonResult.run(folder, ("challenge " + typed).split(" "));
        assertEquals(REFUSED, result.status(), result::toString);
        String ofLevel = "-w echo --node-count 1 --time-limit 10 --require liveness ";
        assertEquals(ofLevel + expected, result.json().get("test").asString());
    }

    @Test
    void anErrorReachesTheResultFileThatAScenarioNames() throws IOException {
        Shell.Result result = runScenario("--nodes a --json out.json", "--latency 2");
        assertEquals(REFUSED, result.status(), result::toString);
        assertTrue(Files.readString(folder.resolve("out.json")).contains("there is no node n0"));
    }
}
