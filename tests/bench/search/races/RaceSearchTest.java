import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import module java.base;
import bench.base.shell.Arguments;
import bench.finding.Code;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** Data races in Go nodes. All tests share one race build of tests/programs/races.go, and no other class makes one. */
@Tag("slow")
@Tag("go")
@Tag("real")
class RaceSearchTest {

    private static final Path NODE = Shell.home().resolve("tests/programs/races.go");
    private static final Pattern NONE = Pattern.compile("Races +none\\D+3\\b");

    @RegisterExtension static final Workplace WORKPLACE = new Workplace();

    private final Path folder = WORKPLACE.folder();
    private final Shell shell = Shell.in(folder).with("MAELSTROM_RACES", "").with("CI", "true");

    @BeforeAll
    static void thereAreCompilers() {
        Shell.assumeThereIs("go");
        Shell.assumeThereIs("cc");
    }

    private static String test(Shell shell, int status, String race) {
        return test(shell, status, race, "1");
    }

    private static String test(Shell shell, int status, String race, String runs) {
        Shell.Result result =
                MaelstromCommand.run(
                        shell,
                        "test",
                        "--bin",
                        NODE.toString(),
                        "-w",
                        "broadcast",
                        "--node-count",
                        "3",
                        "--time-limit",
                        "2",
                        "--rate",
                        "10",
                        "--engine",
                        "sim",
                        "--other-runs",
                        runs,
                        "--json",
                        "result.json",
                        "--",
                        race);
        assertEquals(status, result.status(), () -> result.out() + result.err());
        return result.out();
    }

    private static void assertContains(String text, String... parts) {
        Stream.of(parts).forEach(part -> assertTrue(text.contains(part), () -> "no " + part + " in:\n" + text));
    }

    /** Each line whose comment names this race is shown, with its number and its text. */
    private static void assertShowsLines(String out, String race) throws IOException {
        List<String> source = Files.readAllLines(NODE);
        int[] marked = IntStream.range(0, source.size()).filter(i -> source.get(i).endsWith("// " + race)).toArray();
        assertTrue(marked.length > 0);
        for (int index : marked) {
            assertContains(out, "races.go:" + (index + 1) + "\n", (index + 1) + " | " + source.get(index).strip());
        }
    }

    /** The codes of the last test's findings about races and the values that they lose. */
    private List<String> codes() {
        return JsonMapper.shared()
                .readTree(folder.resolve("result.json"))
                .required("findings")
                .valueStream()
                .map(finding -> finding.get("code").asString())
                .filter(code -> code.matches(".*race.*|no-stalls|lost"))
                .toList();
    }

    private void assertNoRace(String out) {
        assertTrue(NONE.matcher(out).find(), out);
        assertEquals(List.of(), codes());
    }

    private void assertNotChecked(String out, String reason) {
        assertEquals(List.of("no-race-detector"), codes(), out);
        assertContains(out, reason);
    }

    @Test
    void locksAtomicsAndVariablesSetByInitAreNoRaces() {
        assertNoRace(test(shell, 0, "none"));
    }

    @Test
    void aNodeWithALargeHeapIsChecked() {
        assertNoRace(test(shell, 0, "large"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"slice", "counter", "field", "handover"})
    void aRaceOnAVariableIsAWarningWithItsLines(String race) throws IOException {
        String out = test(shell, 0, race);
        assertContains(out, "! Warning");
        assertShowsLines(out, race);
        assertEquals(List.of("data-race"), codes(), out);
    }

    @Test
    void aRaceThatLosesAValueFailsTheTestAndOnlyTheStallsRepeatIt() throws IOException {
        String out = test(shell, 1, "lossy", "10");

        assertEquals(List.of("lost"), codes(), out);
        assertContains(out, CodeText.of(Code.HARMFUL_RACE));
        assertShowsLines(out, "lossy");
        assertEquals(
                1,
                MaelstromCommand.run(
                                shell, "test", "--scenario", "store/latest/test.scenario", "--bin", NODE.toString())
                        .status());
        String command = out.replaceFirst("(?s).*Repeat +([^\n]*).*", "$1");
        assertEquals(1, run(command).status(), command);
        assertEquals(0, run(command.replaceAll(" --stall-at \\S+", "")).status(), command);
    }

    private Shell.Result run(String command) {
        return MaelstromCommand.run(shell, Arguments.pasted(command).toArray(String[]::new));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    tests/programs/races.go | races.go:50            | --stall-at needs --stress
                    tests/programs/races.go | races.go --stress      | --stall-at races.go
                    tests/programs/races.go | races.go:1 --stress    | races.go:1: no statement
                    tests/programs/races.go | races.go:9999 --stress | races.go:9999: no statement
                    tests/programs/races.go | other.go:1 --stress    | cannot read
                    echo.java               | main.go:1 --stress     | Go program
                    """)
    void aStallThatIsImpossibleIsRefusedInOneLine(String bin, String arguments, String complaint) {
        Shell.Result result =
                run("maelstrom test -w echo --bin '%s' --stall-at %s".formatted(Shell.home().resolve(bin), arguments));

        assertEquals(254, result.status(), result.err());
        assertEquals(1, result.err().lines().count(), result.err());
        assertContains(result.err(), complaint);
    }

    @Test
    void aRaceThatNeedsMoreClientsSaysSo() throws IOException {
        String out = test(shell, 0, "clients");
        assertContains(out, "two clients");
        assertShowsLines(out, "clients");
    }

    /** A single node with one client has no overlapping handlers. */
    @ParameterizedTest
    @CsvSource({"lossy, 1, lost", "clients, 0, data-race"})
    void aRaceThatNeedsAddedClientsFailsALevelByAWrongAnswer(String race, int status, String code) {
        Shell.Result result =
                MaelstromCommand.run(
                        shell,
                        "challenge",
                        "3a",
                        NODE.toString(),
                        "--search-seed",
                        "1",
                        "--other-runs",
                        "8",
                        "--json",
                        "result.json",
                        "--",
                        race);
        assertEquals(status, result.status(), result.out() + result.err());
        assertEquals(List.of(code), codes(), result.out());
    }

    @Test
    void aRaceOnAMapFailsTheTestAndTheSeedRepeatsIt() throws IOException {
        String out = test(shell, 1, "map");
        assertContains(out, "write at", "read  at");
        assertShowsLines(out, "map");
        assertEquals(List.of("map-race"), codes(), out);
        assertContains(test(shell, 1, "map"), out.substring(out.indexOf("\n✗ ", out.indexOf("✗ Invalid"))));
    }

    @Test
    void theSwitchIsNamedIfItIsOff() {
        assertNotChecked(test(shell.with("MAELSTROM_RACES", "off"), 0, "map"), "MAELSTROM_RACES is off");
    }

    @Test
    void aMissingCompilerIsNamed() throws IOException {
        assumeTrue(System.getProperty("os.name").equals("Linux"), "only Linux needs cgo for the race detector");
        Path tools = Files.createDirectory(folder.resolve("tools"));
        Files.createSymbolicLink(tools.resolve("go"), realGo());
        Shell without = shell.with("PATH", tools).with("CC", "");
        assertNotChecked(test(without, 0, "map"), "C compiler");
        assertContains(MaelstromCommand.run(without, "version").out(), "! Data races", "gcc", "clang");
    }

    /** The stand-in for go claims that the library is not compiled. Its build waits while a file exists, and fails. */
    private Shell withoutLibrary(Path hold, Path builds) throws IOException {
        Path tools = Files.createDirectory(folder.resolve("tools"));
        Shell.program(
                tools.resolve("go"),
                """
                case "$*" in
                  *.Stale*) printf '%%s\\n' a b c d e f g h; exit ;;
                  build*-race*) echo $$ >>'%s'; while [ -e '%s' ]; do sleep 0.1; done; echo 'no libc' >&2; exit 1 ;;
                esac
                exec '%s' "$@"
                """
                        .formatted(builds, hold, realGo()));
        return shell.with("PATH", tools + File.pathSeparator + Shell.path())
                .with("CI", "")
                .with("XDG_CACHE_HOME", folder.resolve("cache"))
                .with("GOCACHE", shell.run("", "go", "env", "GOCACHE").out().strip());
    }

    @Test
    void aScorecardWaitsForTheFirstBuild() throws IOException {
        Files.copy(NODE, folder.resolve("3a.go"));
        Shell atHome = withoutLibrary(folder.resolve("hold"), folder.resolve("builds"));
        assertContains(MaelstromCommand.run(atHome, "scorecard", ".", "--engine", "sim").err(), "no libc");
    }

    @Test
    void theFirstBuildRunsOnceInTheBackgroundAndItsFailureIsReported() throws Exception {
        Path hold = Files.createFile(folder.resolve("hold"));
        Path builds = folder.resolve("builds");
        Shell atHome = withoutLibrary(hold, builds);
        try {
            for (int i = 0; i < 2; i++) {
                assertNotChecked(test(atHome, 0, "none"), "being compiled");
            }
        } finally {
            Files.delete(hold);
        }
        Await.until("the build has failed", () -> MaelstromCommand.run(atHome, "version").out().contains("no libc"));
        assertEquals(1, Files.readAllLines(builds).size());
        assertNotChecked(test(atHome.with("CI", "true"), 0, "none"), "no libc");
        assertEquals(2, Files.readAllLines(builds).size(), "a search with a fixed seed waits for its own build");
    }

    private Path realGo() throws IOException {
        return Path.of(shell.run("", "sh", "-c", "command -v go").out().strip()).toRealPath();
    }
}
