import static java.util.Map.entry;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The listing of a Go node has the lines that each step has executed, or else the functions that have sent. */
@Tag("slow")
@Tag("go")
@Tag("real")
class GoLinesTest {

    private static final Path MODULE = Shell.home().resolve("tests/programs/lines");
    private static final Pattern ROW = Pattern.compile("(?m)^ +([\\d,]*) +\\d+ \\| .* // (.*)$");

    /** Step 1 is init, and steps 2 and 3 are the requests. */
    private static final Map<String, String> EXECUTED =
            Map.ofEntries(
                    entry("start", "1"),
                    entry("before the wait", "2,3"),
                    entry("wait", "2,3"),
                    entry("after the wait", ""),
                    entry("far from the send", "2,3"),
                    entry("otherwise", "2,3"),
                    entry("send", "2,3"),
                    entry("constant", ""),
                    entry("element", ""),
                    entry("skipped", ""),
                    entry("bug", "2,3"));

    @RegisterExtension static final Workplace WORKPLACE = new Workplace();

    private final Path folder = WORKPLACE.folder();

    @BeforeAll
    static void thereIsGo() {
        Shell.assumeThereIs("go");
    }

    /** The steps in the margin of each listed line that ends in a comment, by that comment. */
    private Map<String, String> listing(Path program, String options, String... more) throws IOException {
        String out = failure(program, options, more);
        assertFalse(out.contains("wire.go"), out);
        return margins(out);
    }

    private static Map<String, String> margins(String out) {
        return ROW.matcher(out).results().collect(Collectors.toMap(row -> row.group(2), row -> row.group(1)));
    }

    private String failure(Path program, String options, String... more) throws IOException {
        Files.writeString(
                folder.resolve("twice.scenario"),
                """
                test -w unique-ids --nodes n0 %s
                ----
                2.000 s  n0 generate nil
                3.000 s  n0 generate nil
                """
                        .formatted(options));
        Shell.Result result =
                MaelstromCommand.run(
                        Shell.in(folder),
                        Stream.concat(
                                        Stream.of("test", "--scenario", "twice.scenario", "--bin", program.toString()),
                                        Stream.of(more))
                                .toArray(String[]::new));
        assertNotEquals(0, result.status(), result::toString);
        return result.out();
    }

    /** A copy of the module, in which the package {@code ids} has this text, with the line ends of Windows. */
    private Path moduleWith(String name, String ids) throws IOException {
        Path copy = folder.resolve(name);
        for (String file : List.of("go.mod", "main.go", "wire/go.mod", "wire/wire.go")) {
            Files.createDirectories(copy.resolve(file).getParent());
            Files.copy(MODULE.resolve(file), copy.resolve(file));
        }
        Files.writeString(Files.createDirectory(copy.resolve("ids")).resolve("ids.go"), ids.replace("\n", "\r\n"));
        return copy;
    }

    private static void assertOnlyFunctions(Map<String, String> listing) {
        assertEquals("", listing.get("far from the send"), listing::toString);
        assertFalse(listing.get("send").isEmpty(), listing::toString);
        assertFalse(listing.containsKey("bug"), listing::toString);
    }

    @Test
    void eachLineOfTheModuleHasTheStepsThatExecutedIt() throws IOException {
        assertEquals(EXECUTED, listing(MODULE, "--seed 1"));
    }

    @Test
    void theLayoutOfTheSourceDoesNotMatter() throws IOException {
        Map<String, String> listing =
                listing(
                        moduleWith(
                                "layout",
                                """
                                package ids
                                func first[T any](all ...T) T { return all[0] } // generic
                                var zero = func() int { return 0 } // literal
                                func Next() int {
                                    tries := len(`
                                    `)
                                again: tries++ // label
                                    if tries < 9 { goto again } else if tries > 99 { goto end }
                                    switch {
                                    case
                                        tries < 0:
                                        return 1 // other case
                                    case // case
                                        tries > 0, // condition
                                        false:
                                        select { default: } // select
                                    }
                                    { goto last; last: }
                                end:
                                    return first(zero(), // call
                                        1,
                                        2,
                                        3) // argument
                                }
                                """),
                        "--seed 1");
        for (String executed : List.of("generic", "literal", "label", "case", "select", "call")) {
            assertEquals("2,3", listing.get(executed), executed + " in " + listing);
        }
        for (String listed : List.of("other case", "condition", "argument")) {
            assertEquals("", listing.get(listed), listed + " in " + listing);
        }
    }

    @Test
    void aTimerOnOneLineHasItsOwnStep() throws IOException {
        Map<String, String> listing =
                listing(
                        moduleWith(
                                "timer",
                                """
                                package ids
                                import "time"
                                var last int
                                func init() { time.AfterFunc(1500*time.Millisecond, func() { last = 0 }) } // timer
                                func Next() int { last++; return last } // next
                                """),
                        "--seed 1");
        assertEquals(List.of("1,3", "2,4"), Arrays.asList(listing.get("timer"), listing.get("next")));
    }

    @Test
    void allModulesOfAWorkspaceAreListed() throws IOException {
        Path node =
                moduleWith(
                        "workspace/node",
                        """
                        package ids
                        import "counter"
                        func Next() int { return counter.Next() }
                        """);
        Path other = Files.createDirectory(node.resolveSibling("counter"));
        Files.writeString(other.resolve("go.mod"), "module counter\ngo 1.21\n");
        Files.writeString(other.resolve("counter.go"), "package counter\nfunc Next() int { return 1 } // bug\n");
        Files.writeString(node.resolveSibling("go.work"), "go 1.21\nuse ./node\nuse ./counter\n");
        assertEquals("2,3", listing(node, "--seed 1").get("bug"));
    }

    @Test
    void aCrashDeepInTheLibraryShowsTheProgramsFrame() throws IOException {
        String out =
                failure(
                        moduleWith(
                                "deep",
                                """
                                package ids
                                import "io"
                                func Next() int {
                                    var reader io.Reader
                                    for i := 0; i < 40; i++ {
                                        reader = io.LimitReader(reader, 1)
                                    }
                                    count, _ := reader.Read(make([]byte, 1))
                                    return count
                                }
                                """),
                        "--seed 1");
        assertTrue(out.contains("points to deep/ids/ids.go:8") && out.contains("lines/ids.Next("), out);
    }

    @Test
    void aBinaryGetsTheLinesOfItsSource() throws IOException {
        Path binary = folder.resolve("node");
        assertEquals(0, Shell.in(MODULE).run("", "go", "build", "-buildvcs=false", "-o", binary).status());
        assertEquals(EXECUTED, listing(binary, "--seed 1"));
    }

    @Test
    void theLinesOfABuildWithOtherMessagesDoNotCount() throws IOException {
        assertOnlyFunctions(listing(MODULE, "--seed 1", "--", "differ"));
    }

    @Test
    void aRunWithStallsListsTheExecutedLines() throws IOException {
        Map<String, String> listing = listing(MODULE, "--stress --seed 1");
        EXECUTED.forEach((line, steps) -> assertEquals(steps.isEmpty(), listing.get(line).isEmpty(), line));
        assertEquals(EXECUTED.keySet(), listing.keySet());
    }
}
