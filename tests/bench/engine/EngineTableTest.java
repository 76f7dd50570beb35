import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.course.Catalogue;
import bench.finding.Code;
import bench.workload.Workloads;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Each kind of program gets what the table in lib/docs/languages.md promises, with every workload and every command.
 * The programs keep everything in memory, so they pass on one node, and fail on several.
 */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
@Tag("real")
class EngineTableTest {

    /**
     * The command with which each kind meets each workload. A row has a number of nodes, and the level of that size if
     * a command needs one. Large levels go to the kinds that are fast. A scorecard has only fly.io's levels, 1 to 6c.
     */
    private static final String TABLE =
            """
            workload        nodes level HELPER    GUAVA     SCRIPT    JAR       SHELL     GO        PYTHON
            echo            1     1     seeds     scorecard soak      scorecard scorecard watch     scorecard
            unique-ids      2     -     cluster   cluster   cluster   cluster   cluster   cluster   cluster
            broadcast       1     3a    test      soak      test      json      soak      scorecard challenge
            broadcast       5     3b    scorecard -         watch     soak      -         challenge -
            g-set           1     -     test      -         test      seeds     test      test      test
            g-set           2     -     json      why       seeds     test      -         why       test
            g-counter       3     4     watch     watch     scorecard challenge seeds     soak      watch
            pn-counter      1     -     test      test      json      test      test      seeds     test
            pn-counter      2     -     test      -         test      why       why       test      why
            kafka           1     5a    soak      seeds     test      test      test      test      test
            kafka           2     5b    why       -         json      watch     -         json      seeds
            lin-kv          1     7a    challenge challenge challenge challenge challenge test      soak
            lin-kv          3     7b    test      -         why       json      -         test      test
            txn-rw-register 1     6a    json      -         test      test      watch     test      test
            txn-rw-register 2     -     seeds     test      test      test      -         seeds     -
            txn-list-append 1     -     test      -         seeds     test      -         json      seeds
            txn-list-append 3     9     challenge json      soak      seeds     json      test      json
            """;

    private static final String CLUSTER_TEST =
            """
            import bench.testkit.Cluster;
            import org.junit.jupiter.api.*;

            class IdsTest {
                record Generate() {}

                @Test
                void idsDiffer() {
                    try (var cluster = Cluster.of("%s").nodes(%d).start()) {
                        Assertions.assertNotEquals(cluster.request("n0", new Generate()).get("id"),
                                cluster.request("n1", new Generate()).get("id"));
                    }
                }
            }
            """;

    private static final Path LAUNCHER = Shell.home().resolve("lib/bin/maelstrom");

    /** Goes first on the PATH, because another {@code java} may be too old for the jar. */
    private static final Path JDK_TOOLS = Path.of(System.getProperty("java.home"), "bin");

    /** Cells share these files where they can, so that the bench builds each only once. */
    private static final Map<ProgramKind, Path> PROGRAMS = new EnumMap<>(ProgramKind.class);

    @TempDir private Path folder;

    enum Use {
        TEST,
        CHALLENGE,
        JSON,
        SEEDS,
        SOAK,
        WHY,
        WATCH,
        SCORECARD,
        CLUSTER
    }

    record Cell(ProgramKind kind, Use use, String workload, int nodes, String level) {

        boolean passes() {
            return nodes == 1;
        }

        int status() {
            return passes() ? 0 : 1;
        }

        Path program() {
            return PROGRAMS.get(kind);
        }

        /** The options of a short test. The program's argument tells it the workload. */
        String options() {
            return "-w %s --node-count %d --concurrency 2n --time-limit 1 --rate 30 --engine sim --bin %s -- %s"
                    .formatted(workload, nodes, program(), workload);
        }
    }

    @BeforeAll
    static void installPrograms(@TempDir Path shared) throws IOException {
        for (ProgramKind kind : ProgramKind.values()) {
            PROGRAMS.put(kind, kind.install(shared.resolve(kind.name())));
        }
    }

    static List<Cell> cells() {
        List<List<String>> rows = TABLE.lines().map(line -> List.of(line.split(" +"))).toList();
        List<Cell> cells = new ArrayList<>();
        for (List<String> row : rows.subList(1, rows.size())) {
            for (ProgramKind kind : ProgramKind.values()) {
                String use = row.get(rows.getFirst().indexOf(kind.name()));
                if (!use.equals("-")) {
                    cells.add(
                            new Cell(
                                    kind,
                                    Use.valueOf(use.toUpperCase()),
                                    row.get(0),
                                    Integer.parseInt(row.get(1)),
                                    row.get(2)));
                }
            }
        }
        return cells;
    }

    @Test
    void everyKindMeetsEveryWorkloadAndCommandAndBothPassesAndFails() {
        for (ProgramKind kind : ProgramKind.values()) {
            assertEquals(Set.copyOf(Workloads.names()), column(kind, Cell::workload), kind.name());
            assertEquals(Set.of(Use.values()), column(kind, Cell::use), kind.name());
            assertEquals(Set.of(true, false), column(kind, Cell::passes), kind.name());
        }
        cells().stream()
                .filter(cell -> !cell.level.equals("-"))
                .forEach(cell -> assertEquals(cell.workload, Catalogue.require(cell.level).workload()));
    }

    private static <T> Set<T> column(ProgramKind kind, Function<Cell, T> property) {
        return cells().stream().filter(cell -> cell.kind == kind).map(property).collect(Collectors.toSet());
    }

    @ParameterizedTest
    @MethodSource("cells")
    void aProgramGetsWhatTheTablePromises(Cell cell) throws IOException {
        cell.kind.assumeSimulated();
        switch (cell.use) {
            case TEST -> assertScreen(cell, run(cell, "test " + cell.options()));
            case CHALLENGE ->
                    assertScreen(cell, run(cell, "challenge %s %s --engine sim".formatted(cell.level, cell.program())));
            case JSON -> json(cell);
            case SEEDS -> series(cell, "test --seeds 1..2 " + cell.options());
            case SOAK -> series(cell, "soak %s %s --runs 1".formatted(cell.level, cell.program()));
            case WHY -> assertTrace(cell, run(cell, "why --seed 1 " + cell.options()));
            case WATCH -> watch(cell);
            case SCORECARD -> scorecard(cell);
            case CLUSTER -> cluster(cell);
        }
    }

    private void json(Cell cell) {
        assertScreen(cell, run(cell, "test --json result.json " + cell.options()));
        JsonNode result = JsonMapper.shared().readTree(folder.resolve("result.json"));
        assertEquals("sim", result.get("engine").asString());
        assertEquals(cell.status(), result.get("exit-status").asInt());
        assertEquals(
                !cell.passes() && cell.kind != ProgramKind.SHELL,
                result.at("/findings/0/source/0").has("line"),
                result::toString);
    }

    /** A command that makes many tests shows no trace, but the one that it prints for a failure does. */
    private void series(Cell cell, String command) {
        String output = run(cell, command);
        if (!cell.passes()) {
            Matcher repeat = Pattern.compile("maelstrom ((test|challenge) [^`\\n]*)").matcher(output);
            assertTrue(repeat.find(), output);
            assertTrace(cell, run(cell, repeat.group(1)));
        }
    }

    private void watch(Cell cell) throws IOException {
        try (Terminal terminal = Terminal.open(folder)) {
            if (cell.kind == ProgramKind.JAR || cell.kind == ProgramKind.SHELL) { // a workshop has only source files
                assertScreen(cell, startWatching(cell, terminal, "test --watch " + cell.options(), "q quit"));
                quit(terminal, cell.status());
                return;
            }
            String name = Catalogue.require(cell.level).script().replace(".java", cell.kind.extension);
            Files.copy(cell.program(), folder.resolve(name));
            String screen = startWatching(cell, terminal, "watch " + cell.level, cell.passes() ? "│ ✓" : "│ ✗");
            assertShowsIf(cell.passes(), "Level " + cell.level + " is passed", screen);
            if (!cell.passes()) {
                terminal.press("w");
                assertTrace(cell, terminal.await("steps on the left"));
            }
            quit(terminal, 0);
        }
    }

    /** Returns the screen after the first test. */
    private static String startWatching(Cell cell, Terminal terminal, String command, String end) {
        terminal.type(
                "MAELSTROM_OTHER_RUNS=1 PATH=\"%s:$PATH\" '%s' %s; echo \"ended with $?.\""
                        .formatted(JDK_TOOLS, LAUNCHER, command));
        String screen = terminal.await(end);
        assertFallbacks(cell, screen);
        return screen;
    }

    private static void quit(Terminal terminal, int status) {
        terminal.press("q");
        terminal.await("ended with " + status + ".");
    }

    private void scorecard(Cell cell) throws IOException {
        Files.copy(cell.program(), folder.resolve("challenge_" + cell.level + cell.kind.extension));
        series(cell, "scorecard . --engine sim --patience 3600");
    }

    private void cluster(Cell cell) throws IOException {
        Files.writeString(folder.resolve("IdsTest.java"), CLUSTER_TEST.formatted(cell.program(), cell.nodes));
        String output = run(cell, "junit IdsTest.java");
        assertTrue(output.contains("expected: not equal but was: <1>"), output);
        assertTrace(cell, output);
    }

    /** Runs a command, checks its exit status and its fallbacks, and returns all that it printed. */
    private String run(Cell cell, String command) {
        Shell shell =
                Shell.in(folder)
                        .with("MAELSTROM_OTHER_RUNS", 1)
                        .with("PATH", JDK_TOOLS + File.pathSeparator + Shell.path());
        String[] arguments = command.split(" ");
        // A Cluster takes the folder and the streams of its process. All other commands save the start of a JVM.
        Shell.Result result =
                cell.use == Use.CLUSTER
                        ? shell.run("", Stream.concat(Stream.of(LAUNCHER), Stream.of(arguments)).toArray())
                        : MaelstromCommand.run(shell, arguments);
        String output = result.out() + result.err();
        assertEquals(cell.status(), result.status(), command + "\n" + output);
        assertFallbacks(cell, output);
        return output;
    }

    /** Every command says so if nodes do not run in the best way. The tests turn Go's race detector off. */
    private static void assertFallbacks(Cell cell, String output) {
        assertShowsIf(cell.kind == ProgramKind.SHELL, "What is lost: (?!a data race)", output);
        assertShowsIf(cell.kind == ProgramKind.SHELL, Pattern.quote(CodeText.of(Code.PROCESSES)), output);
    }

    /** A pass says where the nodes ran, and which races it has not searched. */
    private static void assertScreen(Cell cell, String output) {
        if (cell.passes()) {
            assertTrue(output.contains("Engine: sim") && output.contains("✓ Valid, also in"), output);
            assertShowsIf(cell.kind.sharesJvm(), "in this JVM", output);
            assertShowsIf(cell.kind.hasSimulatedThreads(), "a missing volatile", output);
            assertShowsIf(
                    cell.kind == ProgramKind.SHELL,
                    Pattern.quote(CodeText.of(Code.THREADS)),
                    output.replaceAll("\\s+", " "));
        } else {
            assertTrace(cell, output);
        }
    }

    /** A failure has steps, and where the table promises them, their source lines and the fields that they change. */
    private static void assertTrace(Cell cell, String output) {
        assertShowsIf(true, "✗ +\\d+ +\\d+\\.\\d{3}  ", output);
        assertShowsIf(cell.kind != ProgramKind.SHELL, "  \\w+\\.(java|go|py):\\d+", output);
        if (cell.kind == ProgramKind.GO && output.contains("shrunk from")) {
            assertShowsIf(false, "other lines may have run", output);
        }
        assertShowsIf(cell.kind.sharesJvm(), "(?i)n\\d\\.memory\\.\\w+", output);
    }

    private static void assertShowsIf(boolean isExpected, String regex, String output) {
        assertEquals(isExpected, Pattern.compile(regex).matcher(output).find(), regex + " in:\n" + output);
    }
}
