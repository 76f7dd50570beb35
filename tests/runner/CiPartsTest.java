import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import module java.base;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The parts of CI together run every test. Here, {@code .ci/run} meets programs that only record their calls. */
@Tag("real")
class CiPartsTest {

    private static final String TESTS = "jbang tests/AllTests.java";
    private static final String LIST_SLOWEST = TESTS + " --slowest";
    private static final Pattern TABLE_ROW = Pattern.compile("(?m)^(\\S+) +(passed|FAILED|skipped) +\\d+ s$");

    @TempDir private Path folder;

    @BeforeEach
    void copyTheScript() throws IOException {
        Path script = Shell.home().resolve(".ci/run");
        assumeTrue(Files.exists(script), "a release has no CI");
        Files.copy(script, Files.createDirectory(folder.resolve(".ci")).resolve("run"));
        Files.writeString(folder.resolve(".ci/tools.sh"), "install_tools() { :; }\nrequire_toolchains() { :; }\n");
        for (String program :
                List.of(
                        "lib/bin/jbang",
                        "tests/tools/lint.sh",
                        "tests/tools/portability.sh",
                        "tests/tools/newest-go.sh",
                        "bin/micromamba")) {
            Shell.program(
                    folder.resolve(program),
                    """
                    call="${0##*/}${1:+ $*}"
                    echo "$call" >>calls
                    [ "$call" != "$FAILING" ]\
                    """);
        }
    }

    private Shell.Result run(String failingCall, String... parts) {
        return Shell.in(folder)
                .with("FAILING", failingCall)
                .with("PATH", folder.resolve("bin") + File.pathSeparator + System.getenv("PATH"))
                .run("", Stream.concat(Stream.of("sh", ".ci/run"), Stream.of(parts)).toArray());
    }

    private List<String> takeCalls() throws IOException {
        List<String> calls = Files.readAllLines(folder.resolve("calls"));
        Files.delete(folder.resolve("calls"));
        return calls;
    }

    private static List<String> parts(Shell.Result run, String result) {
        return TABLE_ROW
                .matcher(run.out())
                .results()
                .filter(row -> row.group(2).matches(result))
                .map(row -> row.group(1))
                .toList();
    }

    @Test
    void noTestIsOutsideAllParts() throws IOException {
        assertEquals(0, run("").status());
        List<String> calls = takeCalls();
        assertTrue(calls.containsAll(List.of(TESTS, "jbang tests/tools/Run.java Acquittals")), calls::toString);
        TestProject project = new TestProject(Shell.home());
        assertEquals(
                List.of(),
                project.testClasses().values().stream()
                        .filter(file ->
                                SlowGroup.of(project, file)
                                        .filter(group -> calls.contains(TESTS + " " + group.argument()))
                                        .isEmpty())
                        .toList());
    }

    /** The runner finds classes by their names. Text blocks and benchmarks have tests for {@code maelstrom junit}. */
    @Test
    void everyFileWithATestIsNamedLikeOne() throws IOException {
        Pattern testMethod = Pattern.compile("(?m)^ +@(Parameterized|Repeated)?Test(Factory)?\\b");
        try (Stream<Path> files = Files.walk(Shell.home().resolve("tests"))) {
            for (Path file :
                    files.filter(each -> each.toString().matches(".*(?<!Test)\\.java"))
                            .filter(each -> !each.getParent().endsWith("benchmarks"))
                            .toList()) {
                String code = Files.readString(file).replaceAll("(?s)\"\"\".*?\"\"\"", "");
                assertTrue(!testMethod.matcher(code).find() || code.contains("\nabstract class "), file::toString);
            }
        }
    }

    @Tag("slow")
    @Test
    void aFailureStopsNothingAndShowsInTheTable() throws IOException {
        run("");
        List<String> all = takeCalls();
        for (String call : all.subList(0, all.indexOf(LIST_SLOWEST))) {
            Shell.Result result = run(call);
            assertEquals(1, result.status(), call);
            assertEquals(1, parts(result, "FAILED").size(), result::out);
            assertEquals(all, takeCalls());
        }
    }

    @Test
    void aNamedPartRunsAlone() throws IOException {
        assertEquals(List.of("gate"), parts(run("", "gate"), "passed"));
        assertEquals(List.of("lint.sh", TESTS, TESTS + " slow:gate", LIST_SLOWEST), takeCalls());
    }

    @Test
    void anUnknownPartIsRefusedBeforeAnyRuns() {
        Shell.Result result = run("", "gate", "gates");
        assertEquals(2, result.status());
        assertTrue(result.err().contains("gates") && Files.notExists(folder.resolve("calls")), result::toString);
    }

    @Test
    void gitHubHasAJobForEachPart() throws IOException {
        String workflow = Files.readString(Shell.home().resolve(".github/workflows/ci.yml"));
        assertTrue(workflow.contains("part: " + parts(run(""), ".*")), workflow);
    }
}
