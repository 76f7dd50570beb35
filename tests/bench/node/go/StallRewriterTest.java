import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.node.go.StallRewriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where a stall goes in a line of Go. It must change nothing but the timing. */
class StallRewriterTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    s.n++                      | { v := s.n + (1); STALL; s.n = v }
                    *p -= a - b // why         | { v := *p - (a - b); STALL; *p = v }
                    m["k"] = f(m["k"], "//;(") | { v := f(m["k"], "//;("); STALL; m["k"] = v }
                    s.last = nil               | STALL; s.last = nil
                    id := s.next               | STALL; id := s.next
                    a, b = b, a                | STALL; a, b = b, a
                    counts[next()]++           | STALL; counts[next()]++
                    n += 1; m++                | STALL; n += 1; m++
                    all = append(all, item{    | STALL; all = append(all, item{
                    n = n +                    | STALL; n = n +
                    if n == 0 {                | STALL; if n == 0 {
                    """)
    void anUpdateStallsBetweenItsReadAndItsWrite(String line, String expected) {
        for (String end : List.of("\n", "\r\n")) {
            String source = String.join(end, "\uFEFF/* a", "package b */", "package main", "func f() {", line, "}");

            List<String> lines = new StallRewriter(source).withStalls(Set.of(5)).lines().toList();

            assertEquals("package main; import maelstromRuntime \"runtime\"", lines.get(2));
            assertEquals(
                    expected,
                    lines.get(4)
                            .replace("maelstromRuntime.VirtualStallAtLine()", "STALL")
                            .replace("maelstromValue", "v"));
        }
    }

    @Test
    void onlyTheFirstLineOfAStatementCanStall() {
        String source =
                """
                package main
                func f() {
                    reply(map[string]any{ // yes
                        "n": n,
                        "m": g(n)})
                    total = a + // yes
                        n
                    if n > 0 { // yes
                        // a comment

                        n-- // yes
                    } else if n < 0 {
                        text = `
                        n++
                        `
                    }
                outer:
                    for n > 0 {
                        switch { // yes
                        case n > 1:
                            continue outer // yes
                        }
                    }
                }
                """;
        List<String> lines = source.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            assertEquals(lines.get(i).contains("yes"), new StallRewriter(source).canStall(i + 1), lines.get(i));
        }
    }
}
