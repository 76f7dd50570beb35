import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import module java.base;
import bench.base.Context;
import bench.base.shell.Arguments;
import bench.cli.options.ArgumentChecker;
import bench.cli.test.TestCommand;
import bench.node.preload.ShimBuild;
import bench.program.BinAdvice;
import bench.program.BinParser;
import bench.program.BuildException;
import bench.program.Builder;
import bench.program.NotSimulatableException;
import bench.program.Program;
import bench.program.discover.ProgramFinder;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** The value of --bin is understood; where it cannot run, the complaint says what to type. */
@Tag("quick")
class ProgramTest {

    private static final ArgumentChecker TEST =
            new ArgumentChecker(new CommandLine(new TestCommand()).getCommandSpec(), Contexts.in(Shell.home()));

    /** What JBang has answered. */
    @TempDir static Path answers;

    @TempDir Path folder;
    Path script;

    @BeforeEach
    void aScript() throws IOException {
        folder = folder.toRealPath();
        script = Files.writeString(folder.resolve("hello.java"), "void main() { }");
        Files.createDirectory(folder.resolve("bin"));
        Files.createFile(folder.resolve("notes"));
    }

    /** As in a shell, but a path may have blanks. npm and make must not print on stdout, which is for messages. */
    @Tag("real")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    ./hello.java                                  | [hello.java]
                    bin/../hello.java                             | [hello.java]
                    lib/bin/jbang run hello.java                  | [hello.java]
                    ` jbang  hello.java -x 7`                     | [hello.java, -x, 7]
                    jbang --quiet 'hello.java' "a b" c            | [hello.java, a b, c]
                    jbang run hello.java a\\ b c # with two words | [hello.java, a b, c]
                    my nodes/node                                 | [my nodes/node]
                    ./my\\ nodes/node a\\ b '\\d+' \\$x           | [my nodes/node, a b, \\d+, $x]
                    /bin/sh hello.java -v                         | [/bin/sh, hello.java, -v]
                    /bin/sh run .                                 | [/bin/sh, run, .]
                    npm start                                     | [npm, --silent, start]
                    make run                                      | [make, --silent, run]
                    DEBUG=1 LEVEL='a b' ./npm -v                  | [/env, DEBUG=1, LEVEL=a b, npm, -v]
                    """)
    void whatPeopleTypeIsUnderstood(String bin, String words) throws IOException {
        Files.createFile(folder.resolve("run"));
        for (String program : List.of("my nodes/node", "npm", "make")) {
            Shell.program(folder.resolve(program), "");
        }
        assertEquals(
                words,
                BinParser.parse(bin, Contexts.in(folder))
                        .words()
                        .toString()
                        .replace(folder + "/", "")
                        .replaceFirst("[/\\w]*/env,", "/env,"));
    }

    @Tag("real")
    @Test
    void onlyACommandStartsWhereItWasTyped() throws IOException {
        assertTrue(BinParser.isCommand("python3 -m kv", Contexts.in(folder)));
        assertFalse(BinParser.isCommand(Shell.program(folder.resolve("my node"), "").toString(), Contexts.in(folder)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    helo.java        | ; did you mean hello.java?
                    jbang ehllo.java | ; did you mean hello.java?
                    hello            | ; did you mean hello.java?
                    ~/no-such-node   | HOME/no-such-node
                    java two.java    | type jbang instead of java
                    """)
    void aSlipIsNamed(String bin, String complaint) throws IOException {
        Files.writeString(folder.resolve("two.java"), "//SOURCES hello.java\nvoid main() { }");
        assertComplaint(complaint.replace("HOME", System.getProperty("user.home")), bin);
    }

    @Tag("real")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    `#!/usr/bin/env python3\\r\\nimport sys`     | node has Windows line endings
                    `#!/usr/bin/env python3\\rimport sys`       | run perl -pi -e 's/\\r/\\n/g' on it
                    `#!/opt/no/bin/python3\\nimport sys`        | #!/usr/bin/env python3 finds python3 on the PATH
                    `\uFEFF#!/usr/bin/env python3\\nimport sys` | node is saved with a byte-order mark
                    """)
    void aScriptWhoseFirstLineStartsNoInterpreterNeedsAKnownEnding(String text, String complaint) throws IOException {
        Path node = Shell.program(folder.resolve("node"), "");
        Files.writeString(node, text.translateEscapes());
        assertComplaint(complaint, "./node");
        Path source = Files.copy(node, folder.resolve("node.py"), StandardCopyOption.COPY_ATTRIBUTES);
        assertEquals(List.of(source.toString()), BinParser.parse("./node.py", Contexts.in(folder)).args());
        Path bare = Files.copy(node, folder.resolve("bare"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.writeString(bare, "echo\n"); // a shell runs it, and so does Maelstrom
        assertEquals(bare, BinParser.parse("./bare", Contexts.in(folder)).file());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    pom.xml             | mvn package        | kv/target/NAME.jar
                    build.gradle        | gradle installDist | kv/build/install/NAME/bin/NAME
                    build.gradle.kts    | gradle installDist | kv/build/install/NAME/bin/NAME
                    settings.gradle.kts | gradle installDist | kv/NAME/build/install/NAME/bin/NAME
                    """)
    void aFolderOfMavenOrGradleMustBeBuiltFirst(String buildFile, String build, String result) throws IOException {
        Files.createFile(Files.createDirectory(folder.resolve("kv")).resolve(buildFile));
        assertComplaint(build, "./kv");
        assertComplaint("--bin '" + result + "'", "kv/ --verbose");
    }

    /** Each level of a solution in Go is mostly a folder, with the level in its name. */
    @Test
    void aFolderInGoIsAProgramToo() throws IOException {
        Path echo = Files.createDirectory(folder.resolve("my echo"));
        Files.writeString(echo.resolve("main.go"), "package main\n\nfunc main() {\n}\n");
        assertTrue(ProgramFinder.allIn(folder).contains(echo));
        assertEquals(echo, BinParser.parse("my echo", Contexts.in(folder)).file());
    }

    /** On all systems, it begins as a program for Windows does. */
    @Test
    void aLibraryOfDotnetIsStartedByDotnet() throws IOException {
        Path file = Files.writeString(folder.resolve("Kv.dll"), "MZ");
        assertComplaint("--bin 'dotnet Kv.dll'", file.toString());
    }

    @ParameterizedTest
    @CsvSource({
        "kv.py,  '',                    python3",
        "kv.ts,  '',                    node",
        "kv.mts, '',                    node",
        "kv.cts, '',                    node",
        "kv.js,  #!/usr/bin/env bun,    bun"
    })
    void aSourceFileRunsWithItsInterpreter(String name, String firstLine, String interpreter) throws IOException {
        Path source = Files.writeString(folder.resolve(name), firstLine + "\n");
        Context context = Contexts.in(folder).with("PATH", folder.resolve("bin").toString());
        BuildException missing = assertThrows(BuildException.class, () -> BinParser.parse(name, context));
        assertEquals(
                "--bin: %s needs %s, which is not on the PATH".formatted(source, interpreter), missing.getMessage());

        Path installed = Files.createFile(folder.resolve("bin").resolve(interpreter));
        assertTrue(installed.toFile().setExecutable(true));
        Program program = BinParser.parse(name + " --fast", context);
        assertEquals(new Program.Executable(installed, List.of(source.toString(), "--fast")), program);
    }

    private void assertComplaint(String complaint, String bin) {
        BuildException e = assertThrows(BuildException.class, () -> BinParser.parse(bin, Contexts.in(folder)));
        assertTrue(e.getMessage().contains(complaint), e.getMessage());
    }

    @Tag("slow")
    @Tag("real")
    @Test
    void whatCannotBeRunIsSaidInOneLine() {
        for (String bin :
                List.of(
                        "nothing",
                        "nothing.java",
                        "jbang nothing.java",
                        "notes",
                        "bin",
                        "",
                        "jbang x.jsh",
                        "jbang x.kt",
                        "jbang --debug hello.java",
                        "jbang",
                        "'hello.java",
                        "./node | tee log",
                        "$HOME/node",
                        "A=1",
                        "A=1 hello.java",
                        "nul\0")) {
            BuildException e = assertThrows(BuildException.class, () -> BinParser.parse(bin, Contexts.in(folder)), bin);
            assertEquals(1, e.getMessage().lines().count());
        }
    }

    /** Neither the run bit nor a first line would help these. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    kv.jar      | --bin 'java -cp %s Main'
                    kv.go       | --bin 'go run %s'
                    Kv.kt       | kotlinc %s
                    kv.rs       | cargo build
                    kv.nim      | --bin 'nim r %s'
                    my kv.hs    | --bin 'runghc "%s"'
                    kv.java.txt | mv '%s'
                    """)
    void aFileThatTheSystemCannotStartSaysWhatDoes(String name, String instead) throws IOException {
        Path file = Files.writeString(folder.resolve(name), "fun main() { }\n");
        assertComplaint(instead.formatted(name), name);
        assertTrue(file.toFile().setExecutable(true));
        assertComplaint(instead.formatted(name), name);
    }

    /** People who work under WSL type what they know; a shell may have taken the backslashes away. */
    @Tag("real")
    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '`',
            delimiter = '|',
            textBlock =
                    """
                    C:\\Users\\me\\kv.exe                     | --bin /mnt/c/Users/me/kv.exe
                    "C:\\Program Files\\nodejs\\node" kv.js   | --bin '"/mnt/c/Program Files/nodejs/node" kv.js'
                    D:/kv/kv.py                             | --bin /mnt/d/kv/kv.py
                    go run .\\cmd\\kv                       | --bin 'go run ./cmd/kv'
                    java -jar target\\kv.jar                | --bin 'java -jar target/kv.jar'
                    \\\\wsl$\\Ubuntu\\home\\me\\kv             | --bin /home/me/kv
                    %USERPROFILE%\\kv                       | --bin '~/kv'
                    C:Usersmekv                             | /mnt/c in place of C:
                    .bindebugkv                             | Did you mean bin/debug/kv?
                    sh.exe kv                               | did you mean sh?
                    kv.bat                                  | is a script for Windows
                    """)
    void whatPeopleOnWindowsTypeIsSaidInTheWordsOfLinux(String bin, String instead) throws IOException {
        Shell.program(folder.resolve("bin/debug/kv"), "");
        Files.createFile(folder.resolve("kv.bat"));
        assertComplaint(instead, bin);
    }

    /** Some universities mount homes like this. */
    @Tag("slow")
    @Tag("real")
    @Test
    void aFileSystemThatStartsNoProgramsIsNamed() throws IOException {
        Shell.assumeThereIs("mount", "umount");
        Path home = Files.createDirectory(folder.resolve("a home"));
        Shell.Result mount = Shell.in(folder).run("", "mount", "-t", "tmpfs", "-o", "noexec", "none", home);
        assumeTrue(mount.status() == 0, "no such file system can be made here: " + mount.err().strip());
        try {
            Files.copy(Path.of("/bin/sh"), home.resolve("node"));
            assertComplaint("file system", "'a home/node'");
            Path script = Shell.program(home.resolve("node.py"), "");
            assertEquals(List.of(script.toString()), BinParser.parse("'a home/node.py'", Contexts.in(folder)).args());
            Builder builder = Contexts.builder(home, home);
            assertTrue(
                    assertThrows(
                                    NotSimulatableException.class,
                                    new ShimBuild(builder.context(), builder.cache())::buildWorkingLibrary)
                            .getMessage()
                            .contains("set XDG_CACHE_HOME"));
        } finally {
            Shell.in(folder).run("", "umount", home);
        }
    }

    @Test
    void aProgramForAnotherSystemIsRecognizedByItsFirstBytes() throws IOException {
        Path mac = Files.write(folder.resolve("mac"), new byte[] {(byte) 0xCF, (byte) 0xFA, (byte) 0xED, (byte) 0xFE});
        Path windows = Files.writeString(folder.resolve("kv.exe"), "MZ");
        String here = System.getProperty("os.name");
        assertEquals(
                !here.startsWith("Mac"),
                BinAdvice.hintAfterCrash(mac, Contexts.in(folder)).orElse("").contains("for macOS"));
        assertEquals(
                !here.startsWith("Windows"),
                BinAdvice.hintAfterCrash(windows, Contexts.in(folder)).orElse("").contains("for Windows"));
        assertEquals(
                Optional.empty(),
                BinAdvice.hintAfterCrash(Path.of(System.getProperty("java.home"), "bin/java"), Contexts.in(folder)));
        assertEquals(Optional.empty(), BinAdvice.hintAfterCrash(script, Contexts.in(folder)));
        assertTrue(
                BinAdvice.hintAfterCrash(Path.of("/usr/bin/npm"), Contexts.in(folder))
                        .orElse("")
                        .matches("(?s).*npm .*--silent.*"));
    }

    @Test
    void anOptionWithoutItsDashesIsNoArgumentOfANode() {
        assertTrue(complaint("rate", "7").orElseThrow().contains("mean --rate 7?"));
        assertTrue(complaint("rate=7").orElseThrow().contains("mean --rate 7?"));
        assertTrue(complaint("kafka", "7").isEmpty());
        assertTrue(complaint("rate").isEmpty());
    }

    private static Optional<String> complaint(String... stray) {
        return TEST.refusal("./kv", List.of(stray), new Arguments(List.of(stray)));
    }

    /** A node may have an option of the same name, so this is no mistake. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    hello.java --rate 5 --seed 1   | --rate | --bin hello.java --rate 5 --seed 1
                    jbang hello.java -x --rate=5     | --rate=5 | --bin 'jbang hello.java -x' --rate=5
                    hello.java -- --rate 5           | |
                    cargo run --bin kv --release     | |
                    hello.java                       | |
                    """)
    void anOptionOfTheTestInTheQuotesOfTheProgramIsNoticed(String bin, String option, String meant) {
        Optional<String> note = TEST.noteOnQuotedOption(bin, new Arguments(List.of("--bin", bin)));
        assertEquals(option != null, note.isPresent());
        note.ifPresent(text -> assertTrue(text.startsWith(option + " ") && text.endsWith(": " + meant), text));
    }

    @Test
    void anOptionOfTheTestAndOfTheProgramIsNoMistake() {
        String bin = "my-node -w broadcast";
        Arguments typed = new Arguments(List.of("-w", "broadcast", "--bin", bin));
        assertEquals(Optional.empty(), TEST.noteOnQuotedOption(bin, typed));
    }

    /** JBang, which runs the script elsewhere, refuses these too. Here it is not even asked. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    windows-1252 | Größe       | : it is not in UTF-8
                    UTF-16LE     | \uFEFFsize  | : it is not in UTF-8
                    UTF-8        | \uFEFFsize  | : it is saved with a byte-order mark
                    """)
    void aScriptInAnotherEncodingIsNamedEachTime(String charset, String word, String reason) throws IOException {
        String mark = word.startsWith("\uFEFF") ? "\uFEFF" : "";
        Files.write(
                script,
                (mark + "//JAVA 25+\nvoid main() { IO.println(\"" + word + "\"); }")
                        .getBytes(Charset.forName(charset)));
        Builder builder = Contexts.builder(folder.resolve("cache"), folder.resolve("no-jbang"));
        for (int i = 0; i < 2; i++) {
            BuildException e = assertThrows(BuildException.class, () -> builder.build(script));
            assertTrue(e.getMessage().contains("hello.java" + reason), e.getMessage());
        }
    }

    @Test
    void aScriptThatLacksTheRunBitIsFoundInItsFolder() throws IOException {
        Path node = Files.writeString(folder.resolve("my_echo.py"), "#!/usr/bin/env python3\n");
        assertEquals(List.of(script, node), ProgramFinder.allIn(folder));
        assertEquals(List.of(node.toString()), BinParser.parse("my_echo.py", Contexts.in(folder)).args());
    }

    @Test
    void anExtensionInCapitalsIsNamedAsTheCause() throws IOException {
        Files.writeString(folder.resolve("mine.JAVA"), "///usr/bin/env jbang \"$0\" \"$@\" ; exit $?\n");
        assertComplaint("mv 'mine.JAVA' 'mine.java'", "mine.JAVA");
        Files.writeString(folder.resolve("main.Go"), "package main\n");
        assertComplaint("mv 'main.Go' 'main.go'", "main.Go");
        Files.writeString(folder.resolve("node.PY"), "#!/usr/bin/env python3\n");
        assertTrue(BinParser.parse("node.PY", Contexts.in(folder)).file().endsWith("python3"));
    }

    /** The compiler only says that it does not know a name. */
    @Tag("real")
    @Tag("slow")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    package org.kv; class Kv { Object o = Maelstrom.class; } | remove the line 'package org.kv;'
                    import Maelstrom.Rpc; class Kv { }                       | remove the line 'import Maelstrom.Rpc;'
                    class Kv { Clock o = new Clock(); }                      | //SOURCES Clock.java
                    import com.fasterxml.jackson.databind.JsonNode;          | import tools.jackson
                    """)
    void whatTheCompilerMissesIsNamedWithItsCause(String text, String cause) throws IOException {
        Files.writeString(folder.resolve("Clock.java"), "class Clock { }");
        Files.writeString(script, "//JAVA 25+\n" + text.replace("; ", ";\n") + "\n");
        Builder builder = Contexts.builder(answers, Shell.home().resolve("lib/bin/jbang"));
        String complaint = assertThrows(BuildException.class, () -> builder.build(script)).getMessage();
        assertTrue(complaint.lines().toList().getLast().contains(cause), complaint);
    }
}
