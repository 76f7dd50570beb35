import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.course.Catalogue;
import bench.course.LevelHeader;
import bench.course.LevelSoak;
import bench.program.BuildException;
import bench.run.SimVersion;
import bench.run.TestOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A line such as {@code // test 7c: --invariants raft -- 5} gives a level one option, and arguments for the nodes. */
class LevelHeaderTest {

    @TempDir private Path folder;

    /** @param lines separated by semicolons */
    private LevelHeader read(String lines) throws IOException {
        return LevelHeader.read("7c", Files.writeString(folder.resolve("node.py"), lines.replace(';', '\n')));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    // test 7c: --invariants raft                          | true  |
                    "# test 7c: --invariants=raft -- a b"                  | true  | a b
                    // test 7c: -- a;// test 7c: --invariants raft         | true  | a
                    // test 7c: --invariants raft;// test 7c: -- a         | true  | a
                    // test 7c: -- --invariants raft                       | false | --invariants raft
                    // test 7c: --invariants \\;// raft -- a              | true  | a
                    //Test 7c --invariants raft                            | true  |
                    // test 7d: --rate 5                                   | false |
                    // test 7d: --invariants raft                          | false |
                    // test 7c: fails with --invariants raft               | false |
                    """)
    void onlyThatOptionAndTheArgumentsCount(String lines, boolean checksRaft, String args) throws IOException {
        assertEquals(
                new LevelHeader(checksRaft, false, args == null ? List.of() : List.of(args.split(" "))), read(lines));
    }

    @Test
    void powerLossCountsAloneOrBesideTheOtherOption() throws IOException {
        Optional<String> place = Optional.of("node.py, line 1");
        assertEquals(new LevelHeader(false, true, List.of("a"), place), read("# test 7c: --power-loss -- a"));
        assertEquals(new LevelHeader(true, true, List.of(), place), read("# test 7c: --power-loss --invariants raft"));
        assertEquals(new LevelHeader(false, false, List.of("--power-loss")), read("# test 7c: -- --power-loss"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--invariants paxos",
                "--invariants",
                "--invariants=",
                "--invariants -- raft",
                "--invariants 'raft",
                "--powerloss",
                "--power-loss=false",
                "--invariant raft",
                "--rate 5 -- a",
                "--nemesis kill --power-loss",
                "--other-runs 500"
            })
    void aBadOptionOrValueIsRefusedWithItsPlace(String options) {
        String message = assertThrows(BuildException.class, () -> read(";// test 7c: " + options)).getMessage();
        assertTrue(message.startsWith("node.py, line 2") && !message.contains("\n"), message);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "// test 7c: –power-loss",
                "// test 7c —power-loss",
                "// test 7c: – a",
                "// test 7c: “-- a”",
                "#\u00a0test 7c: -- a"
            })
    void aHeaderWithATypographicCharacterIsNoComment(String header) {
        String message = assertThrows(BuildException.class, () -> read(";" + header)).getMessage();
        assertTrue(message.startsWith("node.py, line 2: U+"), message);
    }

    @Test
    void proseWithADashIsAComment() throws IOException {
        assertEquals(read("# nothing"), read("# Test 7c—the hard one"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"7", "7x", "12"})
    void aHeaderForALevelThatDoesNotExistIsRefused(String level) {
        BuildException refusal = assertThrows(BuildException.class, () -> read("# test " + level + ": --power-loss"));
        assertTrue(refusal.getMessage().startsWith("node.py, line 1: there is no such level"), refusal::getMessage);
    }

    @Test
    void powerLossWithoutKillsIsRefusedWithItsPlace() throws IOException {
        LevelHeader header = read(";# test 7c: --power-loss");
        BuildException refusal =
                assertThrows(BuildException.class, () -> header.addTo(Catalogue.require("7c").spec("node.py")));
        assertTrue(refusal.getMessage().startsWith("node.py, line 2: --power-loss"), refusal::getMessage);
        assertTrue(header.addTo(Catalogue.require("7d").spec("node.py")).options().losesPower());
    }

    private static LevelSoak soak(Optional<String> faults, boolean checksRaft) {
        return new LevelSoak(
                Catalogue.require("7c"),
                Optional.of("node.py"),
                faults,
                Optional.empty(),
                SimVersion.CURRENT,
                checksRaft,
                false);
    }

    @Test
    void eachRunOfASoakHasTheOptionThatItsLineNames() throws IOException {
        for (LevelSoak soak : List.of(soak(Optional.empty(), true), soak(Optional.of("kill"), true))) {
            assertEquals(Optional.of(soak), LevelSoak.parse(soak.command()));
            assertTrue(soak.variants().all().stream().allMatch(TestOptions::checksRaft));
        }
        read("# test 7c: --invariants raft");
        LevelSoak earlier = soak(Optional.empty(), false);
        assertFalse(earlier.command().contains("--invariants"));
        assertFalse(earlier.spec(Contexts.in(folder)).options().checksRaft());
    }

    @Test
    void aCopyOfOurScriptGetsTheArgumentsOfItsOfficialCommand() throws IOException {
        for (Catalogue.Challenge level : Catalogue.levels()) {
            Path copy = Files.copy(Shell.home().resolve(level.script()), folder.resolve(level.level() + ".java"));
            assertEquals(level.options(), level.optionsWith(level.headerOf(copy)).all());
        }
    }
}
