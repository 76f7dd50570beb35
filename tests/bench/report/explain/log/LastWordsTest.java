import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.finding.Frame;
import bench.report.explain.log.LastWords;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Why a node ended stands first, also above a long stack trace. */
@Tag("quick")
class LastWordsTest {

    /** @param frame a line of the trace, of which there are many */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
"""
node.rb:3:in 'f': boom (RuntimeError)  | `\tfrom node.rb:3:in 'f'`    |
ERROR: LoadError: boom                 | ` [1] f() @ node.jl:3`       | in expression starting at node.jl:9
PHP Fatal error:  Uncaught Exception   | #0 node.php(3): f()          | `  thrown in node.php on line 3`
Fatal error: exception Failure("boom") | Called from Dune.f in file x |
Error: boom                            | `    at f (/tmp/node.js:3)`  | Node.js v20.20.2
boom at node.pl line 3.                | `\tmain::f() called at 3`    |
thread 7 panic: boom                   | /tmp/node.zig:3:5: 0x1 in f  |
""")
    void theReasonIsTheFirstLine(String reason, String frame, String end) {
        String log =
                Stream.of(
                                List.of("ready", "working"),
                                List.of(reason),
                                Collections.nCopies(30, frame),
                                Stream.ofNullable(end).toList())
                        .flatMap(List::stream)
                        .map(line -> "0.007 s  " + line.translateEscapes() + "\n")
                        .collect(Collectors.joining());
        List<String> shown = LastWords.linesToShow(log);
        assertEquals("0.007 s  " + reason, shown.getFirst());
        assertEquals(12, shown.size());
    }

    private static String timed(String log) {
        return log.lines().map(line -> "0.007 s  " + line + "\n").collect(Collectors.joining());
    }

    /** @param library a frame that stands 200 times between the reason and the program's own frame */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    panic: boom | `sort.f()\\n\t/go/src/sort/sort.go:9` | `main.f()\\n\t/app/node.go:7 +0x1d` | node.go
                    x.Error: boom | `\tat x.Library.f(Unknown Source)` | `\tat Node.f(Node.java:7)` | Node.java
                    Error: boom | `    at f (/app/node_modules/x.js:9:1)` | `    at f (/app/node.js:7:1)` | node.js
                    """)
    void theOwnFrameOfADeepStackIsFoundAndQuoted(String reason, String library, String own, String file) {
        String earlier = "Error: harmless\n\tat Node.g(Node.java:3)\n";
        String log = timed(earlier + (reason + "\n" + (library + "\n").repeat(200) + own).translateEscapes());
        Frame frame = LastWords.stackFrames(log).getFirst();
        assertEquals(file + ":7", Path.of(frame.file()).getFileName() + ":" + frame.line());
        List<String> quoted = timed(own.translateEscapes()).lines().toList();
        List<String> shown = LastWords.linesToShowWithFrame(log, frame);
        assertEquals(quoted, shown.subList(shown.size() - quoted.size(), shown.size()));
    }

    @Test
    void theInnermostFrameOfADeepTracebackIsItsLast() {
        String log =
                timed(
                        "Traceback (most recent call last):\n"
                                + "  File \"/app/node.py\", line 3, in f\n    g()\n".repeat(30)
                                + "  File \"/app/node.py\", line 7, in g\n    copy(x)\n"
                                + "  File \"/usr/lib/python3.12/copy.py\", line 9, in copy\n    copy(y)\n".repeat(200)
                                + "TypeError: x");
        Frame frame = LastWords.stackFrames(log).getFirst();
        assertEquals(new Frame("/app/node.py", 7), frame);
        assertEquals(LastWords.linesToShow(log), LastWords.linesToShowWithFrame(log, frame));
    }

    /** Rust's error crates put headings between the reason and the frames. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "\nStack backtrace:",
                "\nCaused by:\n    bad digit\n\nStack backtrace:",
                "\nLocation:\n    src/main.rs:3:5",
                "stack backtrace:"
            })
    void headingsBelongToTheTrace(String headings) {
        String log =
                ("ready\nError: boom\n" + headings + "\n  1: node::f\n      at ./src/main.rs:3:5".repeat(20))
                        .lines()
                        .map(line -> "0.007 s  " + line + "\n")
                        .collect(Collectors.joining());
        assertEquals("0.007 s  Error: boom", LastWords.linesToShow(log).getFirst());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    KeyError: 'valeu' | 0.007 s  KeyError: 'valeu'
                    cannot go on      | 0.007 s  cannot go on
                    """)
    void withoutATraceTheLastLinesCount(String last, String shown) {
        String log = "0.001 s  handled a request\n".repeat(40) + "0.007 s  " + last + "\n";
        assertEquals(shown, LastWords.linesToShow(log).getLast());
        assertEquals(12, LastWords.linesToShow(log).size());
    }

    @Test
    void aLogIsReadWithoutItsColours(@TempDir Path folder) throws IOException {
        Path log = Files.writeString(folder.resolve("n0.log"), "\033[1;31mfatal:\033[0m no leader\n");
        assertEquals("fatal: no leader\n", LastWords.readTail(log));
    }
}
