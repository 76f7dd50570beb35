import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.Context;
import bench.course.Catalogue.Challenge;
import bench.course.discover.SubmissionFinder;
import bench.program.Builder;
import bench.program.ExecDiagnostics;
import bench.program.StaleBinary;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which levels each program of a repository gets: from names, from probing, and after a build. */
@Tag("real")
class SubmissionFinderTest {

    /** Acknowledges init and the given types of requests, and exits on any other, as Maelstrom's Go library does. */
    private static final String NODE =
            """
            import json, sys
            def send(dest, **body): print(json.dumps({"src": "n0", "dest": dest, "body": body}), flush=True)
            for line in sys.stdin:
                message = json.loads(line)
                kind = message["body"]["type"]
                if kind + "_ok" not in "init_ok %s".split(): sys.exit(1)
                if kind == "add":
                    send("seq-kv", type="read", key="sum", msg_id=7)
                    assert json.loads(next(sys.stdin))["body"]["code"] == 20
                if kind == "send":
                    send("lin-tso", type="ts", msg_id=8)
                    assert json.loads(next(sys.stdin))["body"]["ts"] == 0
                    send("n0", type="forward")
                    assert json.loads(next(sys.stdin))["src"] == "n0"
                send(message["src"], type=kind + "_ok", in_reply_to=message["body"]["msg_id"])
            """;

    private static final String RUST_NODE =
            """
            fn main() {
                for (i, line) in std::io::stdin().lines().enumerate() {
                    let kind = if i == 0 { "init_ok" } else { "generate_ok" };
                    line.unwrap();
                    println!(r#"{{"dest":"c1","body":{{"type":"{}","in_reply_to":{}}}}}"#, kind, i + 1);
                }
            }
            """;

    @TempDir private Path folder;
    @TempDir private Path cache;
    private List<String> notes;

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.writeString(folder.resolve(name), text);
    }

    /** Fake tools belong into {@code .bin}. */
    private String find() throws Exception {
        Shell shell =
                Shell.in(folder)
                        .with("PATH", folder.resolve(".bin") + ":" + Shell.path())
                        .with("JAVA_HOME", "/other/jdk")
                        .with("MAELSTROM_USER_JAVA_HOME", "/users/jdk");
        Context context =
                Contexts.of(
                        shell,
                        OutputStream.nullOutputStream(),
                        OutputStream.nullOutputStream(),
                        1,
                        Context.NodeLimits.DEFAULT);
        Builder builder = new Builder(context, Contexts.cache(cache), Path.of("jbang"));
        SubmissionFinder finder = new SubmissionFinder(builder, folder);
        notes = finder.notes();
        return finder.find().stream()
                .map(each ->
                        each.shown()
                                + ": "
                                + each.levels().stream().map(Challenge::level).collect(Collectors.joining(" "))
                                + each.refusal().map(_ -> " refused").orElse(""))
                .collect(Collectors.joining(", "));
    }

    private void assertNotes(String... patterns) {
        assertLinesMatch(List.of(patterns), notes);
    }

    /** The programs are in Java, because the finder need not start those. */
    @Tag("slow")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    ch3a-broadcast/main ch3c/main       | ch3a-broadcast/main: 3a, ch3c/main: 3c
                    6bc-txn Broadcast3D 05_a_kafka      | 05_a_kafka: 5a, 6bc-txn: 6b 6c, Broadcast3D: 3d
                    challenge-3bc 5ab/main              | 5ab/main: 5a 5b, challenge-3bc: 3b 3c
                    broadcast broadcast_d               | broadcast: 3a 3b 3c 3e, broadcast_d: 3d
                    kafka/a/main kafka/c/main           | kafka/a/main: 5a, kafka/c/main: 5c
                    3a/broadcast 3b/broadcast           | 3a/broadcast: 3a, 3b/broadcast: 3b
                    fault-tolerant-efficient-broadcast  | fault-tolerant-efficient-broadcast: 3c 3d 3e
                    kafka/multi-node-efficient/main     | kafka/multi-node-efficient/main: 5c
                    txn_read_uncommitted txn_single     | txn_read_uncommitted: 6b, txn_single: 6a
                    3e-multi-node-broadcast             | 3e-multi-node-broadcast: 3e
                    kafka performant_kafka              | kafka: 5a 5b, performant_kafka: 5c
                    ch3b2-broadcast broadcast_3d3e      | broadcast_3d3e: 3d 3e, ch3b2-broadcast: 3b
                    3e_efficiency_part_2/main           | 3e_efficiency_part_2/main: 3e
                    singletxn multitxn                  | multitxn: 6b 6c, singletxn: 6a
                    multi-broadcast-partition-tolerance | multi-broadcast-partition-tolerance: 3c
                    broadcast/part5/main kafka/part2    | broadcast/part5/main: 3e, kafka/part2: 5b
                    part5/main part3/broadcast          | part3/broadcast: 3a 3b 3c 3d 3e, part5/main: 5a 5b 5c
                    broadcast broadcast_b               | broadcast: 3a, broadcast_b: 3b
                    broadcast-efficiency-two            | broadcast-efficiency-two: 3e
                    multi-broadcast-ft                  | multi-broadcast-ft: 3c
                    5-bad-kafka                         | 5-bad-kafka: 5a 5b 5c
                    counter/cas/main counter/crdt/main  | counter/cas/main: 4, counter/crdt/main: 4
                    """)
    void aNameWithALevelGetsOnlyThatLevel(String files, String levels) throws Exception {
        for (String name : files.split(" ")) {
            write(name + ".java", "void main() {}");
        }
        assertEquals(levels, find().replace(".java", ""));
    }

    @Tag("slow")
    @Test
    void aProgramWithoutAWorkloadInItsNameIsProbed() throws Exception {
        Python.assumeInstalled();
        write("main.py", NODE.formatted("echo_ok add_ok send_ok"));
        write("handlers/echo.py", "");
        write("kafka_5c.py", NODE.formatted("send_ok"));
        assertEquals("kafka_5c.py: 5c, main.py: 1 4 5a 5b", find());
        assertNotes("handlers/echo.py .*init.*another program.*");
    }

    @Tag("slow")
    @Test
    void aProgramThatCrashesOnItsOnlyWorkloadIsTestedOnIt() throws Exception {
        Python.assumeInstalled();
        write("main.py", NODE.formatted("add_ok").replace("== 20", "== 21"));
        assertEquals("main.py: 4", find());
        write("main.py", NODE.formatted("") + "by_argument = ['add_ok', 'send_ok']");
        assertEquals("", find());
    }

    @Tag("slow")
    @Test
    void aProgramThatNeedsPeersForInitIsTestedOnItsOnlyWorkload() throws Exception {
        Python.assumeInstalled();
        write(
                "main.py",
                NODE.formatted("txn_ok")
                        .replace("    kind =", "    peer = message['body']['node_ids'][1]\n    kind ="));
        write("library.py", "import sys\ndef serve(): return sys.stdin, 'in_reply_to', 'init_ok', 'echo_ok'");
        assertEquals("main.py: 6a 6b 6c", find());
    }

    @Tag("slow")
    @Test
    void typeScriptInADenoProjectRunsOnDeno() throws Exception {
        Python.assumeInstalled();
        write("deno.json", "{}");
        write("src/main.ts", NODE.formatted("echo_ok"));
        Shell.program(folder.resolve(".bin/deno"), "[ $1 = run ] && exec python3 \"$3\"");
        Shell.program(folder.resolve(".bin/npx"), "exit 1");
        assertEquals("src/main.ts: 1", find());
        write("src/package.json", "{}");
        assertEquals("", find());
    }

    @Tag("slow")
    @Test
    void typeScriptInABunProjectRunsOnBun() throws Exception {
        Python.assumeInstalled();
        write("package.json", "{}");
        write("bun.lockb", "");
        write("main.ts", NODE.formatted("echo_ok"));
        Shell.program(folder.resolve(".bin/bun"), "[ $1 = run ] && exec python3 \"$2\"");
        assertEquals("main.ts: 1", find());
    }

    @Test
    void aBunProjectRunsOnNodeIfOnlyThatIsInstalled() throws Exception {
        write("package.json", "{}");
        write("bun.lockb", "");
        Path node = Shell.program(folder.resolve(".bin/node"), "");
        assertEquals(
                Optional.of(List.of("node")),
                ExecDiagnostics.usualInterpreter(
                        write("main.ts", ""), Contexts.in(folder).with("PATH", node.getParent().toString())));
    }

    @Tag("slow")
    @Test
    void aProgramIsTestedWithEachArgumentThatChoosesAWorkload() throws Exception {
        Python.assumeInstalled();
        write(
                "main.py",
                """
                import sys
                reply = {"unique": "generate_ok", "kafka": "send_ok", "5c": "send_ok", "txn": "todo"}[sys.argv[1]]
                """
                        + NODE.replace("\"init_ok %s\".split()", "['init_ok', reply]"));
        assertEquals("main.py 5c: 5c, main.py kafka: 5a 5b, main.py unique: 2", find());
        assertEquals(List.of(), notes);
    }

    @Tag("slow")
    @Test
    void theUsageMessageTellsTheOptionAndItsValuesAndNoOtherOptionIsTried() throws Exception {
        Python.assumeInstalled();
        write(
                "lib/options.py",
                """
                import argparse
                parser = argparse.ArgumentParser()
                parser.add_argument("--output", type=argparse.FileType("w"))
                parser.add_argument("--workload", required=True, choices=["my_counter", "clean"])
                if parser.parse_args().workload == "clean": open("clean", "w")
                """);
        write("main.py", "import lib.options\n" + NODE.formatted("add_ok"));
        assertEquals("main.py my_counter: 4", find());
        assertFalse(Stream.of("my_counter", "clean").map(folder::resolve).anyMatch(Files::exists));
    }

    @Tag("slow")
    @Test
    void theExamplesOfALibraryAreItsSolutions() throws Exception {
        Python.assumeInstalled();
        write("loop.py", "def run():\n" + NODE.formatted("add_ok").indent(4));
        write("examples/counter/main.py", "import loop\nloop.run()");
        assertEquals("examples/counter/main.py: 4", find());
        write("echo.py", NODE.formatted("echo_ok"));
        assertEquals("echo.py: 1", find());
    }

    @Tag("slow")
    @Test
    void eachLanguageHasItsOwnSolutionsAndOtherNodesAreNamed() throws Exception {
        Python.assumeInstalled();
        Shell.program(folder.resolve(".bin/ruby"), "exec python3 \"$1\"");
        for (String name : List.of("kafka.py", "kafka_5c.py", "old/kafka.py", "ruby/src/kafka.rb", "g_set.py")) {
            write(name, NODE.formatted("send_ok"));
        }
        assertEquals("kafka.py: 5a 5b, kafka_5c.py: 5c, ruby/src/kafka.rb: 5a 5b 5c", find());
        assertNotes("g_set.py .*no challenge.*", "old/kafka.py .*other programs.*");
    }

    @Tag("slow")
    @Test
    void anEntryPointInBinMayLeaveTheProtocolToLib() throws Exception {
        Python.assumeInstalled();
        write("lib/loop.py", NODE.formatted("add_ok"));
        write("bin/server", "#!/usr/bin/env python3\nexec(open('lib/loop.py').read())");
        assertEquals("bin/server: 4", find());
    }

    @Tag("slow")
    @Tag("go")
    @Test
    void aGoNodeNeedNotSpellOutItsRepliesOrReadItsName() throws Exception {
        Shell.assumeThereIs("go");
        write(
                "main.go",
                """
                package main
                import ("encoding/json"; "os")
                func main() {
                    for input := json.NewDecoder(os.Stdin); input.More(); {
                        var m struct { Src, Dest string; Body map[string]any }
                        input.Decode(&m)
                        m.Body["type"], m.Body["in_reply_to"] = m.Body["type"].(string)+"_ok", m.Body["msg_id"]
                        json.NewEncoder(os.Stdout).Encode(map[string]any{"src": m.Dest, "dest": m.Src, "body": m.Body})
                    }
                }\
                """);
        String found = find();
        assertTrue(found.startsWith("main.go: 1 "), found);
    }

    @Tag("slow")
    @Tag("go")
    @Test
    void goFilesThatThePackageDoesNotUseGetNoLevel() throws Exception {
        Python.assumeInstalled();
        Shell.assumeThereIs("go");
        write(
                "main.go",
                """
                package main
                import ("bufio"; "fmt"; "os")
                func main() {
                    input := bufio.NewScanner(os.Stdin)
                    for i, kind := range []string{"init_ok", "generate_ok"} {
                        input.Scan()
                        fmt.Printf(`{"dest":"c1","body":{"type":%q,"in_reply_to":%d}}`+"\\n", kind, i+1)
                    }
                }\
                """);
        write("echo.go", "package main\nfunc serveEcho() {}");
        write("go.mod", "module unique\n"); // also a package of Go 1.23
        write("_kafka.go", "package main\nfunc main() {}");
        assertEquals("main.go: 2", find());
        assertNotes("echo.go .*package.* echo.*");
    }

    @Tag("slow")
    @Test
    void aGradleLauncherIsFoundBesideAModuleNamedMaelstromAndGetsANewerJava() throws Exception {
        Python.assumeInstalled();
        write(".bin/node", NODE.formatted("add_ok"));
        write("build/install/app/lib/maelstrom.jar", "");
        Shell.program(
                folder.resolve("build/install/app/bin/app"),
                "[ \"$JAVA_HOME\" = '%s' ] && exec python3 .bin/node".formatted(System.getProperty("java.home")));
        assertEquals("build/install/app/bin/app: 4", find());
    }

    @Test
    void gradleMakesJarsIfItCannotMakeStartScripts() throws Exception {
        write("build.gradle", "");
        write("src/Node.java", "package app;\nclass Node { void main() {} }");
        write("gradlew", "echo $3 >>tasks.txt; echo \"Task '$3' not found in root project\"; [ $3 = assemble ]");
        find();
        assertEquals(List.of("installDist", "shadowJar", "assemble"), Files.readAllLines(folder.resolve("tasks.txt")));
    }

    @Tag("slow")
    @Test
    void transactionsOnListsAreNoSolutionForRegisters() throws Exception {
        Python.assumeInstalled();
        String node = NODE.formatted("txn_ok").replace("in_reply_to=", "txn=[[], ['r', 1, [7]]], in_reply_to=");
        write("datomic.py", node);
        write("store.py", node.replace("[7]", "[7] if 'append' in line else 7"));
        assertEquals("store.py: 6a 6b 6c", find());
        assertNotes("datomic.py .*no challenge.*");
    }

    @Tag("slow")
    @Test
    void upstreamsDemosMakeWayForTheAuthorsNodes() throws Exception {
        Python.assumeInstalled();
        Shell.program(folder.resolve(".bin/ruby"), "exec python3 \"$1\"");
        write("demo/ruby/echo.rb", NODE.formatted("echo_ok"));
        assertEquals("demo/ruby/echo.rb: 1", find());
        write("counter.py", NODE.formatted("add_ok"));
        assertEquals("counter.py: 4", find());
        assertNotes("demo .*upstream.*");
    }

    @Tag("slow")
    @Test
    void upstreamsDemosDoNotStandInForANodeThatCannotStart() throws Exception {
        Python.assumeInstalled();
        write("demo/ruby/echo.rb", NODE.formatted("echo_ok"));
        write("mine/main.py", "#!/usr/bin/env mojo0\n" + NODE.formatted("add_ok")).toFile().setExecutable(true);
        assertEquals("", find());
    }

    @Tag("slow")
    @Test
    void upstreamsDemosDoNotStandInForAProjectThatFailsToLink() throws Exception {
        Python.assumeInstalled();
        write("demo/ruby/echo.rb", NODE.formatted("echo_ok"));
        write("src/maelstrom/workload/echo.clj", "; echo_ok");
        write("node.c", "int main(void) { return serve(); }");
        write("CMakeLists.txt", "");
        Shell.program(
                folder.resolve(".bin/cmake"),
                "echo 'node.c: undefined reference to serve'; echo 'collect2: error: ld returned 1'; exit 1");
        assertEquals("", find());
        assertLinesMatch(List.of("CMakeLists.txt [^:]*: node.c: undefined reference to serve"), notes.subList(0, 1));
    }

    @Tag("slow")
    @Test
    void aScriptForAMissingVersionOfPythonRunsOnTheUsualOne() throws Exception {
        Python.assumeInstalled();
        write("echo.py", "#!/usr/bin/env python3.0\n" + NODE.formatted("echo_ok")).toFile().setExecutable(true);
        for (String name : List.of("first.py", "second.py")) {
            write(name, "#!/usr/bin/env mojo0\n" + NODE.formatted("add_ok")).toFile().setExecutable(true);
        }
        assertEquals("echo.py: 1", find());
        assertNotes("first.py .*mojo0.*PATH.* second.py.*");
    }

    @Tag("slow")
    @Test
    @EnabledOnOs(OS.LINUX)
    void aBinaryFromAnotherLinuxMakesWayForAProgramThatRuns() throws Exception {
        Python.assumeInstalled();
        Shell.assumeThereIs("cc");
        assertEquals(
                0,
                Shell.in(folder)
                        .run(
                                "int main(void) { return 0; }",
                                "cc",
                                "-x",
                                "c",
                                "-",
                                "-o",
                                "echo",
                                "-Wl,--dynamic-linker=/nix/none/ld.so")
                        .status());
        assertEquals("echo: 1 refused", find());
        write("src/echo.py", NODE.formatted("echo_ok"));
        assertEquals("src/echo.py: 1", find());
    }

    @Test
    void aRubyErrorAtTheStartIsShownWithItsMessage() throws Exception {
        Shell.program(
                folder.resolve(".bin/ruby"),
                """
                printf "main.rb:3:in 'require': cannot load oj (LoadError)\\n\\tfrom main.rb:3:in '<main>'\\n" >&2
                exit 1\
                """);
        write("main.rb", "# answers init_ok");
        find();
        assertNotes("main.rb .*status 1 [^:]*: cannot load oj \\(LoadError\\) \\(main.rb:3\\)");
    }

    @Tag("slow")
    @Test
    void aReplyWithAWrongIdStillShowsItsWorkload() throws Exception {
        Python.assumeInstalled();
        write("main.py", NODE.formatted("echo_ok send_ok").replace("message[\"body\"][\"msg_id\"]", "1"));
        assertEquals("main.py: 1 5a 5b 5c", find());
    }

    @Tag("slow")
    @Test
    void anErrorInColourIsPreferredToItsBacktrace() throws Exception {
        Python.assumeInstalled();
        write("main.py", "import sys # init_ok\nsys.exit('\\033[31merror\\033[0m: no module\\n  0: <unknown>')");
        find();
        assertNotes("main.py .*status 1 [^:]*: error: no module");
    }

    @Tag("slow")
    @Test
    void libIsSearchedOnlyIfThereIsNoOtherProgram() throws Exception {
        Python.assumeInstalled();
        write("lib/counter.py", NODE.formatted("add_ok"));
        assertEquals("lib/counter.py: 4", find());
        write("echo.py", NODE.formatted("echo_ok"));
        assertEquals("echo.py: 1", find());
    }

    @Tag("slow")
    @Test
    void aPanicAtTheStartIsShownWithItsReason() throws Exception {
        Python.assumeInstalled();
        Shell.program(
                folder.resolve("echo-node"),
                """
                printf "thread 'main' panicked at src/main.rs:3:5:\\nno argument\\nnote: run with a backtrace\\n" >&2
                exit 101\
                """);
        write("src/echo.py", NODE.formatted("echo_ok"));
        find();
        assertNotes("echo-node .*status 101 [^:]*: panic: no argument \\(main.rs:3\\)");
    }

    @Tag("slow")
    @Test
    void aCopyThatKeptItsOldNameGetsTheLevelOfItsFolder() throws Exception {
        Python.assumeInstalled();
        write("kafka-a/echo.py", NODE.formatted("echo_ok send_ok"));
        write("counter/echo.py", NODE.formatted("echo_ok"));
        write("echo/unique_ids.py", NODE.formatted("echo_ok generate_ok"));
        assertEquals("counter/echo.py: 1, echo/unique_ids.py: 2, kafka-a/echo.py: 5a", find());
    }

    @Tag("slow")
    @Test
    void aStartScriptForAnotherMachineMakesWayForTheSource() throws Exception {
        Python.assumeInstalled();
        Shell.program(folder.resolve("bin/echo-node"), "echo 'cannot open /Users/me/echo.py' >&2; exit 2");
        assertEquals("bin/echo-node: 1 refused", find());
        write("src/echo.py", NODE.formatted("echo_ok"));
        assertEquals("src/echo.py: 1", find());
        assertNotes("bin/echo-node .*status 2 [^:]*: cannot open /Users/me/echo.py");
    }

    @Tag("slow")
    @Test
    void aProgramIsNotBlamedForMissingArgumentsOrForAnotherOnesLock() throws Exception {
        Python.assumeInstalled();
        String locking =
                "import fcntl, time\nlock = open('%s', 'w')\n".formatted(folder.resolve("lock"))
                        + "fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)\ntime.sleep(1)\n"
                        + NODE.formatted("");
        write("echo.py", locking);
        write("unique_ids.py", locking);
        write("counter.py", "# test 4: -- 100\nimport sys\nsys.argv[1]");
        assertEquals("counter.py: 4, echo.py: 1, unique_ids.py: 2", find());
    }

    @Tag("slow")
    @Test
    void aProgramThatCrashesIsNotReplacedByAnOldAttempt() throws Exception {
        Python.assumeInstalled();
        write("echo.py", "def main(:");
        write("old/echo.py", NODE.formatted("echo_ok"));
        assertEquals("echo.py: 1 refused", find());
    }

    @Tag("slow")
    @Test
    void aLibraryNamedAfterAWorkloadGetsNoLevel() throws Exception {
        Python.assumeInstalled();
        write("kafka.py", "LOGS = {}");
        assertEquals("kafka.py: 5a 5b 5c refused", find());
        write("kafka_single_node.py", NODE.formatted("send_ok"));
        assertEquals("kafka_single_node.py: 5a", find());
    }

    @Tag("slow")
    @Test
    void aScriptRunsWithoutTheInterpreterOfItsAuthor() throws Exception {
        Python.assumeInstalled();
        Shell.program(folder.resolve(".bin/venv-python"), "echo 'no such environment' >&2; exit 1");
        write("echo.py", "#!/usr/bin/env venv-python\n" + NODE.formatted("echo_ok")).toFile().setExecutable(true);
        assertEquals("echo.py: 1", find());
        assertNotes("echo.py .*another way.*status 1 [^:]*: no such environment");
    }

    @Tag("slow")
    @Test
    void aScriptWithRelativeImportsRunsAsAModule() throws Exception {
        Python.assumeInstalled();
        write("src/nodes/loop.py", "def run():\n" + NODE.formatted("echo_ok").indent(4));
        write("src/nodes/echo.py", "from .loop import run\nrun()");
        assertEquals("src/nodes/echo.py: 1", find());
    }

    @Tag("slow")
    @Test
    void aDotnetProjectIsBuiltAndItsAssemblyIsProbed() throws Exception {
        Python.assumeInstalled();
        write(".bin/node", NODE.formatted("add_ok"));
        Shell.program(
                folder.resolve(".bin/dotnet"),
                """
                [ "$1" = build ] || exec python3 .bin/node
                mkdir -p bin/Debug && cd bin/Debug && touch App.runtimeconfig.json
                printf 'MZi\\0n\\0i\\0t\\0_\\0o\\0k\\0' >App.dll\
                """);
        write("App.csproj", "");
        write("Program.cs", "await new Node().Run();");
        write("KafkaLog.cs", "class KafkaLog {}");
        assertEquals("bin/Debug/App.dll: 4", find());
        Shell.program(folder.resolve("bin/Debug/App"), "echo 'You must install .NET' >&2; exit 131");
        assertEquals("bin/Debug/App: 4", find());
    }

    @Test
    void mavenGetsANewerJdkIfItAsksForOne() throws Exception {
        write("pom.xml", "");
        write("src/Node.java", "package app;\nclass Node { void main() {} }");
        write(
                "mvnw",
                "[ -e .jdk ] || { touch .jdk; echo '[ERROR] invalid target release: 21'; exit 1; }\n"
                        + "echo \"$JAVA_HOME\" >.jdk");
        find();
        assertEquals(List.of(System.getProperty("java.home")), Files.readAllLines(folder.resolve(".jdk")));
    }

    @Tag("slow")
    @Test
    void typeScriptIsCompiledIfThereIsNoTsx() throws Exception {
        Python.assumeInstalled();
        write(".bin/compiled", NODE.formatted("add_ok"));
        Shell.program(folder.resolve(".bin/node"), "exec python3 \"$1\"");
        Shell.program(
                folder.resolve(".bin/npx"), "[ \"$3\" = tsc ] && mkdir -p $9/src && cp .bin/compiled $9/src/index.js");
        write("tsconfig.json", "{}");
        write("src/index.ts", "// answers init_ok");
        assertEquals("src/index.ts: 4", find());
    }

    @Tag("slow")
    @Test
    void theModuleOfAnEntryPointIsNotCalledUntested() throws Exception {
        Python.assumeInstalled();
        write("pyproject.toml", "[project.scripts]\nids = \"second:main\"");
        write("second.py", "def main():\n" + NODE.formatted("generate_ok").indent(4));
        assertEquals("pyproject.toml ids: 2", find());
        assertEquals(List.of(), notes);
    }

    @Test
    void scriptsThatAreNoNodesAreNeverStarted() throws Exception {
        Path trace = folder.resolve("started");
        write("deploy.py", "open('%s', 'w')\n".formatted(trace));
        write("run_tests.py", "open('%s', 'w') # expects echo_ok\n".formatted(trace));
        Shell.program(folder.resolve("demo.sh"), "touch '%s' # prints init_ok\n".formatted(trace));
        write("expected.snap", "touch '%s' # init_ok\n".formatted(trace)).toFile().setExecutable(true);
        assertEquals("", find());
        assertFalse(Files.exists(trace));
    }

    @Tag("slow")
    @Test
    void librariesShareOneNote() throws Exception {
        Python.assumeInstalled();
        write("main.py", NODE.formatted("echo_ok"));
        write("messages.py", "FIELD = 'in_reply_to'");
        write("protocol.py", "FIELD = 'in_reply_to'");
        assertEquals("main.py: 1", find());
        assertNotes("messages.py .*init.*library.* protocol.py.*");
    }

    @Tag("slow")
    @Test
    void aScriptFindsALibraryAtTheTopOfItsRepository() throws Exception {
        Python.assumeInstalled();
        write("maelstrom.py", "if __name__ != '__main__':\n" + NODE.formatted("generate_ok").indent(4));
        write("second/main.py", "import maelstrom # answers init_ok\n");
        assertEquals("second/main.py: 2", find());
    }

    @Tag("slow")
    @Test
    void aGradleProjectIsBuiltByItsWrapperAndItsClassesAreNoPrograms() throws Exception {
        Python.assumeInstalled();
        write("build.gradle", "");
        write("src/main/java/app/Echo.java", "package app;\nrecord Echo(String echo) {}");
        write("src/main/java/app/Node.java", "package app;\nclass Node { void main() {} }");
        write("gradlew", "echo 'Starting'; echo 'src/main/java/app/Node.java:2: error: cannot find symbol'; exit 1");
        assertEquals("", find());
        assertNotes("build.gradle [^:]*: src/main/java/app/Node.java:2: error: cannot find symbol");

        write("gradlew", "printf '* What went wrong:\\n%s is too old\\n\\nBUILD FAILED in 5s\\n' $JAVA_HOME; exit 1");
        find();
        assertNotes("build.gradle [^:]*: \\* What went wrong: /users/jdk is too old");

        Files.writeString(
                Shell.program(folder.resolve(".bin/app"), ""), "#!/usr/bin/env python3\n" + NODE.formatted("add_ok"));
        write("gradlew", "bin=build/install/app/bin; [ $3 = installDist ] && mkdir -p $bin && cp .bin/app $bin");
        assertEquals("build/install/app/bin/app: 4", find());

        write("gradlew", "exit 1");
        assertEquals("build/install/app/bin/app: 4", find(), "the earlier build still runs");
    }

    @Tag("slow")
    @Test
    void makeRunsOnlyIfItOnlyCompiles() throws Exception {
        Shell.assumeThereIs("make");
        Shell.assumeThereIs("cc");
        write("node.c", "int main(void) { return 0; }");
        write("Makefile", "all:\n\tcc -o kafka node.c\n\ttouch installed\n");
        assertEquals("", find());
        assertNotes("Makefile .*\\(touch installed\\).*");
        assertFalse(Files.exists(folder.resolve("installed")));

        write("Makefile", "all:\n\t$(MAKE) --version; touch installed\n");
        assertEquals("", find());
        assertFalse(Files.exists(folder.resolve("installed")), "a dry run would have run this line");

        write("Makefile", "all:\n\tcc -o kafka \\\n\tnode.c\n");
        assertEquals("kafka: 5a 5b 5c", find());
    }

    @Test
    void npmInstallsOnlyWhatIsMissing() throws Exception {
        Shell.program(folder.resolve(".bin/npm"), "mkdir node_modules && echo \"$1\" >>calls.txt");
        write("package.json", "{\"dependencies\": {}}");
        find();
        write("package.json", "{\"dependencies\": {\"debug\": \"4\"}}");
        find();
        find();
        assertEquals(List.of("install"), Files.readAllLines(folder.resolve("calls.txt")));
        assertEquals(List.of(), notes);
    }

    @Test
    void eachGoModuleWithoutChecksumsGetsThemOnce() throws Exception {
        Shell.program(folder.resolve(".bin/go"), "echo \"$*\" >>go.sum");
        write("go.mod", "module a\nrequire example.com/b v1.0.0\n");
        write("inner/go.mod", "module c\nrequire example.com/b v1.0.0\n");
        write("plain/go.mod", "module d\n");
        find();
        find();
        for (String name : List.of("go.sum", "inner/go.sum")) {
            assertEquals(List.of("mod download all"), Files.readAllLines(folder.resolve(name)));
        }
        assertFalse(Files.exists(folder.resolve("plain/go.sum")));
    }

    @Tag("slow")
    @Test
    void aJarWithoutItsDependenciesMakesWayForOneWithThem() throws Exception {
        Python.assumeInstalled();
        write(".bin/node", NODE.formatted("echo_ok"));
        Shell.program(
                folder.resolve(".bin/java"),
                """
                case $2 in *-all.jar) exec python3 .bin/node; esac
                echo 'Exception in thread "main" java.lang.NoClassDefFoundError: kotlin/Unit' >&2
                echo '\tat app.Main.main(Main.java:3)' >&2; exit 1\
                """);
        Manifest manifest = new Manifest(new ByteArrayInputStream("Manifest-Version: 1\nMain-Class: A\n".getBytes()));
        for (String name : List.of("echo.jar", "echo-all.jar")) {
            new JarOutputStream(Files.newOutputStream(folder.resolve(name)), manifest).close();
        }
        assertEquals("echo-all.jar: 1", find());
    }

    @Tag("slow")
    @Test
    void aTestLineCountsBeforeTheFolderOfAPart() throws Exception {
        Python.assumeInstalled();
        write("broadcast/part2.py", "# test: -w g-counter\n" + NODE.formatted("add_ok"));
        assertEquals("broadcast/part2.py: 4", find());
    }

    @Test
    void aMissingCrateIsNamed() throws Exception {
        write("Cargo.toml", "");
        Shell.program(
                folder.resolve(".bin/cargo"),
                "printf 'error: no matching package found\\nsearched package name: ulid\\n' >&2; exit 101");
        find();
        assertNotes("Cargo.toml [^:]*: error: no matching package found: ulid");
    }

    @Tag("slow")
    @Test
    void aCargoProjectIsBuiltAsFarAsItCompiles() throws Exception {
        // That of rustup is on the PATH, but fails, where the home folder has no toolchain.
        MissingTool.skipUnless(Shell.in(folder).run("", "sh", "-c", "cargo --version").status() == 0, "cargo");
        write("Cargo.toml", "[package]\nname = \"nodes\"\nversion = \"0.1.0\"\nedition = \"2021\"\n");
        write("src/lib.rs", "");
        write("examples/sample.rs", RUST_NODE);
        assertEquals("target/debug/examples/sample: 2", find());

        Path source = write("src/bin/ids.rs", RUST_NODE);
        assertEquals("target/debug/ids: 2", find());
        assertEquals(List.of(), notes);

        Context context = Contexts.in(folder);
        Path program = folder.resolve("target/debug/ids");
        Files.setLastModifiedTime(source, FileTime.fromMillis(program.toFile().lastModified() + 1000));
        assertTrue(StaleBinary.warning(program, context).orElseThrow().startsWith("target/debug/ids "));

        write("src/bin/echo.rs", "fn main() { missing() }");
        assertEquals("src/bin/echo.rs: 1 refused, target/debug/ids: 2", find());
        assertTrue(notes.getFirst().matches("Cargo.toml [^:]*: src/bin/echo.rs:1:.*"), notes.getFirst());
    }
}
