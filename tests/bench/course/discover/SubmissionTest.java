import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.course.discover.Submission;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where people's programs are, in the layouts of many languages. */
class SubmissionTest {

    private static final Map<String, String> CONTENTS =
            Map.of(
                    "go",
                    "package main\n\nfunc main() {\n}\n",
                    "package.json",
                    """
                    {"name": "glomers", "bin": {"echo": "src/cli.js"}, "scripts": {"test": "maelstrom test -w echo",
                    "kafka": "node src/cli.js kafka", "build:counter": "tsc"}}
                    """,
                    "pyproject.toml",
                    "[project]\nname = 'x'\n[project.scripts] # two\necho = \"nodes.echo:main\"\n");

    @TempDir private Path folder;

    private void write(String name) throws IOException {
        Path file = folder.resolve(name.replace("!", ""));
        Files.createDirectories(file.getParent());
        String ending = name.substring(name.lastIndexOf('.') + 1);
        Files.writeString(
                file,
                CONTENTS.getOrDefault(
                        file.getFileName().toString(),
                        CONTENTS.getOrDefault(ending, name.startsWith("!") ? "#!/bin/sh\n" : "")));
    }

    /** A file behind ! begins with #!. None of them has its run bit, as after many a download. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    echo.py README.md broadcast.md               | echo.py
                    echo/main.py echo/node.py kv/store.py        | echo/main.py
                    src/echo.py src/helper.py old/deep/echo.py   | src/echo.py
                    3a/main.rb 3d-efficient/main.rb              | 3a/main.rb, 3d-efficient/main.rb
                    unique-id-generation/index.js                | unique-id-generation/index.js
                    go.mod cmd/echo/main.go cmd/kafka/main.go    | cmd/echo, cmd/kafka
                    maelstrom-echo/main.go maelstrom-txn/kv.go   | maelstrom-echo, maelstrom-txn
                    cmd/echo.go cmd/broadcast.go                 | cmd/broadcast.go, cmd/echo.go
                    kafka/5a.go kafka/5b.go                      | kafka/5a.go, kafka/5b.go
                    Cargo.toml src/bin/echo.rs !target/debug/echo| target/debug/echo
                    Cargo.toml src/bin/echo.rs                   | src/bin/echo.rs
                    !target/debug/deps/echo-1f echo/Cargo.toml   |
                    echo/Cargo.toml !echo/target/debug/my-node   | echo/target/debug/my-node
                    !build/install/echo/bin/echo                 | build/install/echo/bin/echo
                    node_modules/echo/index.js tests/echo.py     |
                    package.json src/cli.js                      | package.json kafka, src/cli.js echo
                    pyproject.toml src/nodes/echo.py             | pyproject.toml echo
                    helper2.py 2024-notes.py part-of-it.py       |
                    lin_kv.py txn-list-append.py 8/main.py txn.py| txn.py
                    """)
    void programsAreFoundWhereTheirLanguageKeepsThem(String files, String programs) throws IOException {
        for (String name : files.split(" ")) {
            write(name);
        }
        List<String> found =
                Submission.findByNames(Contexts.in(folder), folder, true).stream().map(Submission::shown).toList();
        assertEquals(programs == null ? "" : programs, String.join(", ", found));
    }

    @ParameterizedTest
    @CsvSource({"my-echo, 1", "nechols, 0"})
    void onlyAWholeWordOfTheTopFolderNamesAWorkload(String top, int programs) throws IOException {
        write(top + "/main.py");
        assertEquals(programs, Submission.findByNames(Contexts.in(folder), folder.resolve(top), true).size());
    }

    @Test
    void aScriptWithoutItsRunBitGetsItsInterpreter() throws IOException {
        write("!echo");
        write("txn.py");
        Files.writeString(folder.resolve("kafka.py"), "#!/usr/bin/env -S sh -e\r\n");
        assertEquals(
                List.of(
                        List.of("/bin/sh", folder.resolve("echo").toString()),
                        List.of("sh", "-e", folder.resolve("kafka.py").toString()),
                        List.of("python3", folder.resolve("txn.py").toString())),
                Submission.findByNames(Contexts.in(folder), folder, false).stream().map(Submission::command).toList());
    }

    @Test
    void aNodeThatQuotesItsTestCommandIsFoundButAScriptThatRunsItIsNot() throws IOException {
        MaelstromCommand.run(folder, "new", "echo.py");
        MaelstromCommand.run(folder, "new", "broadcast.js");
        Files.writeString(folder.resolve("kafka.sh"), "#!/bin/sh\nmaelstrom test -w kafka --bin ./node\n");
        assertEquals(
                List.of("broadcast.js", "echo.py"),
                Submission.findByNames(Contexts.in(folder), folder, true).stream().map(Submission::shown).toList());
    }

    @Test
    void ofTwoBuildsTheNewerOneCounts() throws IOException {
        write("!target/debug/echo");
        write("!target/release/echo");
        Files.setLastModifiedTime(folder.resolve("target/debug/echo"), FileTime.fromMillis(1));
        assertEquals(
                List.of("target/release/echo"),
                Submission.findByNames(Contexts.in(folder), folder, true).stream().map(Submission::shown).toList());
    }
}
