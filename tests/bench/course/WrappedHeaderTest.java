import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.course.LevelHeader;
import bench.course.OwnTest;
import bench.program.BuildException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A header comment keeps all its arguments wherever an editor wraps it, and takes in no prose. */
class WrappedHeaderTest {

    private static final String OPTIONS =
            "-w lin-kv --node-count 3 --stress --nemesis partition,kill -- 16 --fan 3 200";

    /** Long enough that an editor may have wrapped it. */
    private static final String FULL_LINE =
            "// test: -w broadcast --node-count 5 --time-limit 20 --rate 10 --latency 100";

    @TempDir private Path folder;

    private Path write(String header) throws IOException {
        return Files.writeString(folder.resolve("node.txt"), header + "\nimport sys\n");
    }

    private String options(String header) throws IOException {
        return String.join(" ", OwnTest.of(Shell.home(), List.of(write(header))).orElseThrow().options());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    //     | //      | ''
                    '#'    | '#    ' | ''
                    ///    | ///     | ''
                    --     | --      | ''
                    ;;     | ;;      | ''
                    /*     | ' *'    | ' */'
                    /*     | '  '    | ' */'
                    """)
    void aLineMayBeWrappedAtAnySpace(String firstSign, String nextSign, String end) throws IOException {
        for (int space = OPTIONS.indexOf(' '); space >= 0; space = OPTIONS.indexOf(' ', space + 1)) {
            String wrapped = OPTIONS.substring(0, space) + "\n" + nextSign + OPTIONS.substring(space);
            assertEquals(OPTIONS, options(firstSign + " test: " + wrapped + end), wrapped);
        }
        String oneWordPerLine = (" " + OPTIONS).replace(" ", "\r\n" + nextSign + " ");
        assertEquals(OPTIONS, options(firstSign + " test:" + oneWordPerLine + end));
    }

    @Test
    void aLineMayBeWrappedInsideAnArgument() throws IOException {
        assertEquals("-w lin-kv --node-count 3", options("# test: -w lin-\n# kv --node-\n# count 3"));
        assertEquals("-w echo --nemesis loss,kill", options("# test: -w echo --nemesis loss,\n# kill"));
        assertEquals("-w echo -- two words", options("# test: -w echo -- 'two\n# words'"));
        assertEquals("-w echo --rate 5", options("# test: -w echo # it's easy:\n# --rate 5 # slowly"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "// test 7c:\n// --invariants raft -- 5",
                "// test 7c: --invariants\n// raft -- 5",
                "# test 7c: --invariants raft\n# -- 5",
                "# test 7c: --invariants raft --\n# 5\n# test 7d: -- 6"
            })
    void theHeaderOfALevelMayBeWrapped(String header) throws IOException {
        assertEquals(new LevelHeader(true, false, List.of("5")), LevelHeader.read("7c", write(header)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "// Floods each value.",
                "// level: 2",
                "// test 3e: -- 1600",
                "// maelstrom test --bin node.java",
                "// --rate is low on purpose",
                "// - a list",
                "// -- imports --",
                "// ----------",
                "# -*- coding: utf-8 -*-",
                "//JAVA 25+",
                "//\n// --nemesis partition"
            })
    void proseIsNoArgument(String comment) throws IOException {
        for (String arguments : List.of("-w echo", "-w echo --once", "-w echo -- 5", "-w echo -- --verbose")) {
            assertEquals(arguments, options("// test: " + arguments + "\n" + comment));
        }
    }

    @Test
    void aSentenceMayFollowAFullLine() throws IOException {
        assertTrue(options(FULL_LINE + " -- fast\n// Floods each value").endsWith("-- fast"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"\n// --nemesis partition Floods each value.", " -- fast\n// lazy", " --rate\n// 5 \u2013once"})
    void whatCannotBeReadIsRefusedWithItsPlace(String rest) {
        String message = assertThrows(BuildException.class, () -> options(FULL_LINE + rest)).getMessage();
        assertTrue(message.startsWith("node.txt, line ") && !message.contains("\n"), message);
    }
}
