import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.UsageException;
import bench.course.Catalogue;
import bench.course.OwnTest;
import bench.program.BuildException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The tests in devbox.json and in the test lines of scripts are found, however people write them. */
@Tag("quick")
class CatalogueTest {

    private static final String FIRST = "\"echo\": ";

    @TempDir private Path home;
    private String devbox;

    @BeforeEach
    void aCopyOfDevboxJson() throws IOException {
        devbox = Files.readString(Shell.home().resolve("devbox.json"));
        assertTrue(devbox.contains(FIRST), devbox);
    }

    private List<Catalogue.Challenge> tests(String text) throws IOException {
        Files.writeString(home.resolve("devbox.json"), text);
        return Catalogue.tests(home);
    }

    // ---- devbox.json ----

    @Test
    void devboxJsonOffersTheOfficialTestOfEachLevel() {
        Map<String, String> commands = Catalogue.commands(Shell.home());
        Catalogue.levels().forEach(level -> assertEquals(level.command(), commands.get(level.name()), level.level()));
    }

    @Test
    void aChangedEntryIsTheUsersOwnTestAndChangesNoLevel() throws IOException {
        List<Catalogue.Challenge> tests = tests(devbox.replace("'jbang echo.java' --node-count 1", "mine.py --rate 7"));
        assertEquals(Catalogue.levels(), tests.subList(0, tests.size() - 1));
        assertEquals(
                List.of("-w", "echo", "--rate", "7", "--time-limit", "10"),
                OwnTest.of(home, List.of(Files.createFile(home.resolve("mine.py")))).orElseThrow().options());
    }

    @Test
    void theLevelsAreThoseOfFlyIo() throws IOException {
        assertEquals(
                "1 2 3a 3b 3c 3d 3e 4 5a 5b 5c 6a 6b 6c",
                Catalogue.challenges().stream().map(Catalogue.Challenge::level).collect(Collectors.joining(" ")));
        assertEquals(
                "7a 7b 7c 7d 8 9",
                Catalogue.levels().stream().skip(14).map(Catalogue.Challenge::level).collect(Collectors.joining(" ")),
                "the levels beyond");
        for (String level : List.of("3C", "#3c", "3-c", "Challenge #3c:", "broadcast-fault-tolerant")) {
            assertEquals("broadcast-fault-tolerant", Catalogue.named(level).orElseThrow().name());
        }
        assertTrue(
                Catalogue.named("6c")
                        .orElseThrow()
                        .command()
                        .contains("--consistency-models read-committed " + "--availability total"),
                "no stronger model than fly.io's");
    }

    @Test
    void theNameOfALevelIsNoRegularExpression() {
        assertThrows(UsageException.class, () -> Catalogue.require("a\\E("));
    }

    /** Each stands in front of all levels. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "'mine': 'maelstrom test -w broadcast --bin broadcast.java --node-count 2',",
                "'mine': 'maelstrom test -w echo --bin ./echo.py',",
                "'mine': 'maelstrom test --bin \"$NODE\" | tee log',",
                "'mine': 'maelstrom test --help',",
                "'mine': ['cd nodes', 'maelstrom test -w kafka --bin kafka.java'],",
                "'mine': [],",
                "// mine\n /* a 'quoted' remark */"
            })
    void whatSomebodyAddsChangesNoLevel(String added) throws IOException {
        List<Catalogue.Challenge> tests =
                tests(devbox.replace(FIRST, added.replace("\"", "\\\"").replace('\'', '"') + "\n" + FIRST));
        assertEquals(Catalogue.levels(), tests.stream().filter(test -> !test.level().isEmpty()).toList());
    }

    @Test
    void levelsAreTheSameInAnotherOrderAndInLists() throws IOException {
        List<Catalogue.Challenge> before = tests(devbox);
        List<String> lines = devbox.lines().toList();
        List<String> tests = lines.stream().filter(line -> line.contains("\"maelstrom test ")).toList();
        String turned =
                tests.reversed().stream()
                        .map(line -> line.replaceFirst(": (\".*\"),?$", ": [\n$1,\n],"))
                        .collect(Collectors.joining("\n"));
        String rest = lines.stream().filter(line -> !tests.contains(line)).collect(Collectors.joining("\n"));
        assertEquals(
                before,
                tests(
                        "\uFEFF"
                                + rest.replaceFirst(
                                        "\"scripts\": \\{", Matcher.quoteReplacement("\"scripts\": {\n" + turned))));
    }

    @Test
    void whatAShellDoesBeforeAndAfterATestIsNoPartOfIt() throws IOException {
        List<Catalogue.Challenge> before = tests(devbox);
        String more =
                devbox.replace("\"maelstrom test -w echo", "\"echo one && DEBUG=1 maelstrom test -w echo")
                        .replace("--node-count 1 --time-limit 10", "--node-count 1 --time-limit 10 && echo done");
        assertTrue(more.contains("one") && more.contains("done"));
        assertEquals(before, tests(more));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{}", "{'shell': {'scripts': {'mine': 'maelstrom test -w echo --bin mine.py'}}}"})
    void aFileWithoutLevelsLeavesThemAll(String text) throws IOException {
        assertEquals(Catalogue.levels(), tests(text.replace('\'', '"')).subList(0, Catalogue.levels().size()));
    }

    @Test
    void whatIsWrongIsNamedWithItsLine() {
        var mistake = assertThrows(IllegalArgumentException.class, () -> tests("{\n  \"shell\": {\n  oops\n}}"));
        assertTrue(mistake.getMessage().matches(".*devbox.json, line 3: .*'o'.*double-quote.*"), mistake.getMessage());
    }

    // ---- the test line of a script ----

    private List<String> options(String line) throws IOException {
        Files.writeString(home.resolve("devbox.json"), devbox);
        Path script = Files.writeString(home.resolve("my.py"), "#!/usr/bin/env python3\n" + line + "\nimport sys\n");
        return OwnTest.of(home, List.of(script)).orElseThrow().options();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "# test: -w echo --rate 5",
                "# test: -w echo --rate 5 # \u2013 \u201cslowly\u201d",
                "# test: -w echo \\\n#   --rate 5",
                "# test: -w echo --rate 5 \\",
                "# test: -w echo --rate 5   # slowly (at first)",
                "# test: maelstrom test -w echo --bin my.py --rate 5",
                "#test: -w echo --rate 5\r",
                "  # Test: -w echo --rate 5",
                "/* test: -w echo --rate 5 */",
                "/**\n * test: -w echo --rate 5\n */",
                "-- test : -w echo --rate 5",
                "// test: -w 'echo' --rate \"5\""
            })
    void eachOfTheseLinesSaysTheSame(String line) throws IOException {
        assertEquals(List.of("-w", "echo", "--rate", "5"), options(line));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '>',
            textBlock =
                    """
                    // test: -w echo (slowly) > my.py, line 2: ( has no meaning among the options of a test
                    // test: -w 'echo         > my.py, line 2: a quote is not closed
                    """)
    void aLineThatCannotBeReadIsNamed(String line, String reason) {
        var mistake = assertThrows(BuildException.class, () -> options(line));
        assertTrue(mistake.getMessage().startsWith(reason), mistake.getMessage());
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "windows-1252"})
    void aHeaderWithATypographicCharacterIsRefusedAndNotSkipped(String charset) throws IOException {
        List<String> headers =
                List.of(
                        "\n# test: –w echo",
                        "\n/* Test: —rate 5 */",
                        "\n#\u00a0test:\u00a0-w echo",
                        "\n# test: -w “echo”",
                        "\n/* test: “-w echo” */",
                        "# Grüße\n; test: –w echo",
                        "# test: -w echo \\\n#\u00a0--rate 5");
        for (String header : headers) {
            Path script = Files.write(home.resolve("my.py"), (header + "\nimport sys\n").getBytes(charset));
            var mistake = assertThrows(BuildException.class, () -> OwnTest.of(home, List.of(script)), header);
            String cause = charset.startsWith("UTF") ? "U.+ is a typographic .*" : "a character is not in UTF-8.*";
            assertTrue(mistake.getMessage().matches("my.py, line 2: " + cause), mistake::getMessage);
        }
    }
}
