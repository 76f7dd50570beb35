import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.node.go.GoParser;
import bench.node.go.GoParser.StalledSource;
import bench.node.go.StallingBuild;
import bench.program.Program;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where a stall goes in a line of Go. It must change nothing but the timing. */
@Tag("slow")
@Tag("go")
@Tag("real")
class GoStallsTest {

    @TempDir static Path folder;

    @BeforeAll
    static void thereIsGo() {
        Shell.assumeThereIs("go");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    s.n++                      | { v := s.n; v++; STALL; s.n = v }
                    *p -= a - b // why         | { v := *p -( a - b); STALL; *p = v } // why
                    m["k"] = f(m["k"], "//;(") | { v := m["k"]; v = f(m["k"], "//;("); STALL; m["k"] = v }
                    n <<= 1; m++               | { v := n <<( 1); STALL; n = v }; m++
                    s.last = nil               | STALL; s.last = nil
                    l = nil                    | STALL; l = nil
                    id := s.next               | STALL; id := s.next
                    a, b = b, a                | STALL; a, b = b, a
                    counts[next()]++           | STALL; counts[next()]++
                    counts[<-keys]++           | STALL; counts[<-keys]++
                    if n == 0 { n++ }          | STALL; if n == 0 { n++ }
                    """)
    void anUpdateStallsBetweenItsReadAndItsWrite(String line, String expected) throws IOException {
        GoParser parser = new GoParser(Contexts.in(folder), Contexts.cache(folder.resolve("cache")), folder);
        for (String end : List.of("\n", "\r\n")) {
            String source = String.join(end, "\uFEFF/* a", "package b */", "package main", "func f() {", line, "}");
            Path file = Files.writeString(Files.createTempFile(folder, "line", ".go"), source);

            StalledSource stalled = parser.insertStalls(file, Set.of(5)).orElseThrow();

            List<String> lines = stalled.text().lines().toList();
            assertEquals("package main; import maelstromRuntime \"runtime\"", lines.get(2));
            assertEquals(
                    expected,
                    lines.get(4)
                            .replace("maelstromRuntime.VirtualStallAtLine()", "STALL")
                            .replace("maelstromValue", "v"));
        }
    }

    @Test
    void theFirstLineOfEachStatementCanStallAndTheProgramStillBuilds() throws IOException {
        String source =
                """
                package main
                var l []int
                var bits uint64
                type flag bool
                type state struct {
                    n  int
                    on flag
                }
                func (s *state) add() { s.n++ } // yes
                func main() {
                    s := state{ // yes
                        n: 1,
                        on: true}
                    l = nil // yes
                    bits = 1 << bits // yes
                    s.on = s.on == true // yes
                    _ = func(_ int) {} // yes
                    s.n += // yes
                        len(l)
                    l = append(l, func() int { // yes
                        s.n-- // yes
                        return s.n // yes
                    }())
                    if s.n > 0 { // yes
                        // a comment

                    } else if s.n < 0 {
                        println(` // yes
                        n++
                        `)
                    }
                outer:
                    for s.n > 0 { // yes
                        switch { // yes
                        case s.n > 2: s.add() // yes
                        case s.n > 1:
                            continue outer // yes
                        }
                    }
                }
                """;
        Path file = Files.writeString(folder.resolve("main.go"), source);
        Program.GoPackage program = new Program.GoPackage(file, List.of(), folder, List.of("main.go"), List.of());
        StallingBuild build = new StallingBuild(Contexts.in(folder), Contexts.cache(folder.resolve("cache")), program);

        List<String> lines = source.lines().toList();
        List<String> locations = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            Optional<String> location = build.stallLocationOf(file, i + 1);
            assertEquals(lines.get(i).contains("yes"), location.isPresent(), lines.get(i));
            location.ifPresent(locations::add);
        }

        Path executable = build.build(locations);
        assertTrue(Files.isExecutable(executable));
    }
}
