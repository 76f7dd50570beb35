import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import module java.base;
import bench.base.io.FileTree;
import bench.engine.sim.Player;
import bench.history.Journal;
import bench.node.LaunchSpec;
import bench.node.NodeFactory;
import bench.node.external.ExternalSimNode;
import bench.node.preload.ShimBuild;
import bench.program.go.GoBuildInfo;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Programs in any language live in virtual time: runs are quick, can be repeated exactly, and made small. */
@Order(1)
@Tag("slow")
@Tag("real")
class SimulationProbeTest {

    private static final List<String> IN_A_CUT =
            List.of(
                    "-w",
                    "broadcast",
                    "--node-count",
                    "5",
                    "--time-limit",
                    "5",
                    "--rate",
                    "10",
                    "--nemesis",
                    "partition");
    private static final List<String> ECHO = List.of("-w", "echo", "--node-count", "1", "--time-limit", "1");

    /** So short because each step of shrinking starts all nodes again. */
    private static final List<String> IN_A_SHORT_CUT =
            List.of(
                    "-w",
                    "broadcast",
                    "--node-count",
                    "3",
                    "--time-limit",
                    "2",
                    "--rate",
                    "10",
                    "--nemesis",
                    "partition");

    private static final Pattern SHRUNK = Pattern.compile("operations \\d+ to (\\d+), nodes 3 to (\\d+)");

    @RegisterExtension static final Workplace WORKPLACE = new Workplace();

    private static final Map<String, Boolean> WORKING = new ConcurrentHashMap<>();
    private static Path built;

    private final Path folder = WORKPLACE.folder();

    /** The same node in several languages. Each has threads, timers and random numbers. */
    enum Language {
        C("cc", "-o", "gossip_c", "gossip.c", "-lpthread"),
        RUST("rustc", "-o", "gossip_rust", "gossip.rs"),
        GO("go"),
        PYTHON("python3");

        private final List<String> compiler;

        Language(String... compiler) {
            this.compiler = List.of(compiler);
        }

        /** What to type behind {@code --bin}. */
        private String bin() {
            MissingTool.skipUnless(works(compiler.getFirst()), compiler.getFirst());
            return switch (this) {
                case C -> built.resolve("gossip_c").toString();
                case RUST -> built.resolve("gossip_rust").toString();
                case GO -> Shell.home().resolve("tests/programs/gossip.go").toString();
                case PYTHON -> "python3 " + Shell.home().resolve("tests/programs/gossip.py");
            };
        }
    }

    @BeforeAll
    static void build() throws IOException {
        assumeTrue(System.getProperty("os.name").equals("Linux"), "programs are simulated on Linux only");
        Shell.assumeThereIs("cc");
        built = Files.createTempDirectory("programs");
        for (Language language : Language.values()) {
            if (language.compiler.size() > 1 && works(language.compiler.getFirst())) {
                compile(language.compiler);
            }
        }
    }

    /** Whether it says its version. A rustc without a toolchain does not. */
    private static boolean works(String compiler) {
        String option = compiler.equals("go") ? " version" : " --version";
        return WORKING.computeIfAbsent(
                compiler, _ -> Shell.in(built).run("", "sh", "-c", compiler + option).status() == 0);
    }

    private static void compile(List<String> command) {
        List<String> words = new ArrayList<>(command);
        words.replaceAll(word -> word.matches("\\w+\\.(c|rs)") ? source(word) : word);
        Shell.Result result = Shell.in(built).run("", words.toArray());
        assertEquals(0, result.status(), result::err);
    }

    private static String source(String name) {
        return Shell.home().resolve("tests/programs").resolve(name).toString();
    }

    @AfterAll
    static void delete() {
        if (built != null) {
            FileTree.delete(built);
        }
    }

    /** At the usual rate, one such run in thirty has no broadcast, and so no verdict. */
    private static List<String> brief(int nodes) {
        return List.of("-w", "broadcast", "--node-count", Integer.toString(nodes), "--time-limit", "1", "--rate", "50");
    }

    private Shell.Result test(String bin, List<String> options, String... more) {
        List<String> words = new ArrayList<>(List.of("test", "--once", "--bin", bin));
        words.addAll(options);
        words.addAll(List.of(more));
        return MaelstromCommand.runImpatiently(Shell.in(folder), words.toArray(String[]::new));
    }

    private Shell.Result valid(String bin, List<String> options, String... more) {
        Shell.Result result = test(bin, options, more);
        assertEquals(0, result.status(), () -> result.out() + result.err());
        return result;
    }

    private JsonResult testAsJson(String bin, List<String> options) {
        return JsonResult.of(json -> test(bin, options, json));
    }

    /** Asserts that a test passes in real time, and prints a reason in which this pattern is found. */
    private void assertValidInRealTime(String bin, List<String> options, String pattern) {
        JsonResult result = testAsJson(bin, options);
        assertEquals(0, result.status(), result::toString);
        assertEquals("live", result.engine(), result::toString);
        String reason = result.finding("real-time").get("title").asString();
        assertFinds(pattern, reason);
        assertTrue(result.output().out().contains(reason), result::toString);
    }

    private static void assertFinds(String pattern, String text) {
        assertTrue(Pattern.compile(pattern).matcher(text).find(), text);
    }

    /** All that happened in the last run. */
    private String journal() throws IOException {
        return Files.readString(folder.resolve("store/latest/journal.jsonl"));
    }

    @Tag("go")
    @ParameterizedTest
    @EnumSource
    void aSeedRepeatsARunAndAnotherSeedIsAnotherRun(Language language) throws IOException {
        // Before 1.22, Go takes random numbers from the processor.
        MissingTool.skipUnless(
                language != Language.GO
                        || !Shell.in(folder)
                                .run("", "sh", "-c", "go version")
                                .out()
                                .matches("(?s).* go1\\.(1\\d|2[01])\\D.*"),
                "go (1.22 or newer)");
        Shell.Result first = valid(language.bin(), IN_A_CUT, "--seed", "7");
        assertTrue(first.out().matches("(?s)Engine: sim \\(virtual time; --seed 7v\\d+ .*"), first::out);
        String journal = journal();
        valid(language.bin(), IN_A_CUT, "--seed", "7");
        assertEquals(journal, journal());
        valid(language.bin(), IN_A_CUT, "--seed", "8");
        assertNotEquals(journal, journal());
    }

    @Test
    void aNodeThatLosesValuesIsMadeSmall() {
        Shell.Result result = test(Language.C.bin(), IN_A_SHORT_CUT, "--seed", "2", "--shrink", "--", "once");
        assertEquals(1, result.status(), result::out);
        Matcher shrunk = SHRUNK.matcher(result.out());
        assertTrue(shrunk.find(), result::out);
        assertTrue(Integer.parseInt(shrunk.group(1)) <= 3, result::out);
        assertEquals("2", shrunk.group(2), result::out);
    }

    @Test
    void programsAreKilledPausedAndMisledAboutTheTime() throws IOException {
        List<String> options =
                List.of(
                        "-w",
                        "broadcast",
                        "--node-count",
                        "3",
                        "--time-limit",
                        "5",
                        "--rate",
                        "10",
                        "--nemesis",
                        "kill,pause,clock",
                        "--nemesis-interval",
                        "1",
                        "--seed",
                        "1");
        Shell.Result first = test(Language.C.bin(), options);
        for (String fault : List.of("kill", "pause", "clock")) {
            assertTrue(journal().contains("\"fault\":\"" + fault + "\""), fault);
        }
        assertTrue(first.out().matches("(?s).* n2 +restarts.*"), first::out); // which is why it has lost values
        String journal = journal();
        test(Language.C.bin(), options);
        assertEquals(journal, journal());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "python3 -m pkg",
                "sh start.sh",
                "sh starts_and_waits.sh",
                "python3 starter.py",
                "python3 builder.py",
                "LEVEL=1 python3 pkg/__main__.py"
            })
    void theNodeIsTheProgramThatReadsTheMessages(String bin) throws IOException {
        Python.assumeInstalled();
        Files.createDirectory(folder.resolve("pkg"));
        Files.writeString(folder.resolve("pkg/__main__.py"), Python.ECHO);
        Files.writeString(folder.resolve("start.sh"), "state=$(mktemp -d)\nrmdir $state\nexec python3 -m pkg\n");
        Files.writeString(folder.resolve("starts_and_waits.sh"), "python3 -m pkg\necho done >&2\n");
        Files.writeString(
                folder.resolve("starter.py"),
                """
                import subprocess, sys
                subprocess.run([sys.executable, "-m", "pkg"])
                """);
        Files.writeString(
                folder.resolve("builder.py"),
                """
                import subprocess, sys
                work = "import time\\nwhile time.process_time() < 3: pass" # more than a node may compute here
                subprocess.run([sys.executable, "-c", work])
                subprocess.run([sys.executable, "-m", "pkg"])
                """);
        Shell.Result result = valid(bin, ECHO);
        assertTrue(result.out().startsWith("Engine: sim "), result::out);
    }

    @Test
    void aShellScriptPreparesEachNodeEvenWithoutAFirstLineThatNamesTheShell() throws IOException {
        Python.assumeInstalled();
        Files.writeString(folder.resolve("node.py"), Python.ECHO);
        Files.writeString(folder.resolve("run.sh"), "echo prepared >&2\nexec python3 node.py\n");
        valid("sh run.sh", ECHO);
        assertTrue(Files.readString(folder.resolve("store/echo/latest/node-logs/n0.log")).contains("prepared"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"python3 start.py", "python3 -u start.py", "python3 -m start"})
    void aLauncherOfTheUsersThatCallsExecPreparesEachNode(String bin) throws IOException {
        Python.assumeInstalled();
        Files.writeString(folder.resolve("node.py"), Python.ECHO);
        Files.writeString(
                folder.resolve("start.py"),
                """
                import os, sys
                print("prepared", file=sys.stderr, flush=True)
                os.execl(sys.executable, sys.executable, os.path.join(os.path.dirname(__file__), "node.py"))
                """);
        assertTrue(valid(bin, ECHO).out().startsWith("Engine: sim "));
        assertTrue(Files.readString(folder.resolve("store/echo/latest/node-logs/n0.log")).contains("prepared"));
    }

    /** Launchers such as pyenv's do this. The shell is slow here, so that sed surely has to wait for it. */
    @Test
    void aProgramThatWaitsInAPipelineOfTheStartScriptIsNotTheNode() throws IOException {
        Python.assumeInstalled();
        Files.writeString(folder.resolve("node.py"), Python.ECHO);
        Files.writeString(
                folder.resolve("run.sh"),
                """
                name() { i=0; while [ $i -lt 20000 ]; do i=$((i + 1)); done; echo NODE.py; }
                exec python3 "$(name | sed s/NODE/node/ | sort)"
                """);
        Shell.Result result = valid("sh run.sh", ECHO);
        assertTrue(result.out().startsWith("Engine: sim "), result::out);
    }

    @ParameterizedTest
    @ValueSource(strings = {"python3 node.py | cat", "cat | python3 node.py"})
    void messagesThatPassThroughAPipelineNeedRealTime(String pipeline) throws IOException {
        Python.assumeInstalled();
        Files.writeString(folder.resolve("node.py"), Python.ECHO);
        Files.writeString(folder.resolve("run.sh"), pipeline + "\n");
        Shell.Result refused = test("sh run.sh", ECHO, "--engine", "sim");
        assertEquals(254, refused.status(), refused::out);
        assertTrue(refused.err().contains("pipeline"), refused::err);
    }

    @Test
    void aStaticProgramRunsInRealTimeAndIsToldWhy() throws IOException {
        compile(List.of("cc", "-static", "-o", "static", "gossip.c", "-lpthread"));
        String bin = built.resolve("static").toString();
        assertValidInRealTime(bin, brief(1), "^static .*statically");
        Shell.Result refused = test(bin, ECHO, "--engine", "sim");
        assertEquals(254, refused.status());
        assertFinds("static .*statically.*dynamically", refused.err());
        Files.writeString(folder.resolve("run.sh"), bin + "\necho done >&2\n");
        Shell.Result started = test("sh run.sh", ECHO, "--engine", "sim");
        assertFinds("starts static.*statically", started.err());
    }

    /** Writes a module in Go with one program, and returns its file. */
    private Path goModule(String name, String main) throws IOException {
        Path module = Files.createDirectories(folder.resolve(name));
        Files.writeString(module.resolve("go.mod"), "module node\n\ngo 1.19\n");
        return Files.writeString(module.resolve("main.go"), main);
    }

    /** People install their nodes with go install, which links them statically. */
    @Tag("go")
    @Test
    void aProgramThatGoHasBuiltIsBuiltAgainUntilItsSourceChanges() throws IOException {
        Shell.assumeThereIs("go");
        Path main = goModule("node", Files.readString(Path.of(source("gossip.go"))));
        Path source = main.getParent();
        Path used = Files.createDirectory(source.resolve("a_package"));
        Files.writeString(
                source.resolve("use.go"),
                "package main\n\nimport \"node/a_package\"\n\n" + "var used = a_package.Name()\n");
        Files.writeString(
                used.resolve("name.go"),
                "package a_package\n\n//go:noinline\n" + "func Name() string { return \"a\" }\n");
        Files.writeString(used.resolve("tool.go"), "//go:build ignore\n\npackage main\n\nfunc main() {}\n");
        Shell.Result build =
                Shell.in(source).with("CGO_ENABLED", "0").run("", "go", "build", "-o", "../installed", ".");
        assertEquals(0, build.status(), build::err);
        List<String> broadcast = brief(1);
        assertTrue(valid("./installed", broadcast).out().startsWith("Engine: sim "));
        Files.writeString(folder.resolve("run.sh"), "exec " + folder.resolve("installed") + " \"$@\"\n");
        assertTrue(valid("sh run.sh", broadcast).out().startsWith("Engine: sim "));
        Files.writeString(main, Files.readString(main) + "\n// changed\n");
        assertTrue(valid("./installed", broadcast).out().contains(": --bin ./node\n"));
        assertTrue(valid("./node", broadcast).out().startsWith("Engine: sim "));
        assertTrue(valid("./node/main.go", broadcast).out().startsWith("Engine: sim "));
        assertTrue(valid("go run node/main.go", broadcast).out().startsWith("Engine: sim "));

        String advice =
                new GoBuildInfo("cmd/go", null, List.of(), false, false, List.of())
                        .whyNotCurrent(Contexts.in(folder)); // a start script has called go run
        assertFinds("--bin .*go run", advice);
    }

    /** A clock inside Go runs one goroutine at a time, and this one would never let another do its part. */
    @Tag("go")
    @Test
    void aLoopMayWaitForAnotherGoroutine() throws IOException {
        Shell.assumeThereIs("go");
        Shell.assumeThereIs("gcc");
        String loop = "func main() {\n\tgo func() {\n\t\tfor isNew() {\n\t\t}\n\t}()\n";
        goModule(
                "node",
                Files.readString(Path.of(source("gossip.go"))).replace("func main() {\n", loop)
                        + "\nfunc isNew() bool {\n\tlock.Lock()\n\tdefer lock.Unlock()\n\treturn self == \"\"\n}\n");
        assertFinds("(?s)^Note: node runs with the preloaded library.*\nEngine: sim ", valid("./node", brief(2)).out());
    }

    /** Neither a clock inside nor the library lets this node get the message that would end its loop. */
    @Tag("go")
    @Test
    void theLineOfALoopInGoIsNamedAfterOneTrialOfEachKind() throws IOException {
        Shell.assumeThereIs("go");
        Shell.assumeThereIs("gcc");
        Path starts = folder.resolve("starts");
        goModule(
                "node",
                """
                package main

                import ("encoding/json"; "os"; "sync/atomic")

                func main() {
                    log, _ := os.OpenFile("%s", os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0600)
                    log.WriteString("started\\n")
                    var hasEchoed atomic.Bool
                    go func() { for !hasEchoed.Load() {} }()
                    var m struct { Src, Dest string; Body map[string]any }
                    for in := json.NewDecoder(os.Stdin); in.Decode(&m) == nil; {
                        hasEchoed.Store(m.Body["type"] == "echo")
                        body := map[string]any{"type": m.Body["type"].(string) + "_ok",
                            "in_reply_to": m.Body["msg_id"], "echo": m.Body["echo"]}
                        json.NewEncoder(os.Stdout).Encode(map[string]any{"src": m.Dest, "dest": m.Src, "body": body})
                    }
                }
                """
                        .formatted(starts));
        assertValidInRealTime("./node", ECHO, "node .* 2 s .*main.go:9, .*first message");
        assertEquals(3, Files.readAllLines(starts).size(), "two trials, and the run in real time");
    }

    @Tag("go")
    @Test
    void aMistakeInGoIsShownWithTheFileAsSeenFromHere() throws IOException {
        Shell.assumeThereIs("go");
        goModule("cmd/node", "package main\n\nfunc main() {\n\tsend()\n}\n");
        String complaint = test("./cmd/node", List.of("-w", "echo")).err();
        assertTrue(complaint.contains("cmd/node/main.go:4:2: undefined: send"), complaint);
    }

    /** One source for all levels, and a value of the linker that says which; or several programs in one folder. */
    @Tag("go")
    @Test
    void aProgramThatGoHasBuiltIsBuiltAgainWithItsFlagsAndWithoutItsNeighbours() throws IOException {
        Shell.assumeThereIs("go");
        String checksItsFlags =
                """
                var level, mode string

                func main() {
                    if level != "3 a" || mode != "b\\"" {
                        panic(level + mode)
                    }
                """;
        String program = Files.readString(Path.of(source("gossip.go"))).replace("func main() {", checksItsFlags);
        Path source = goModule("node", program).getParent();
        Files.writeString(source.resolve("other.go"), "package main\n\nfunc main() {}\n");
        Shell.Result build =
                Shell.in(source)
                        .with("CGO_ENABLED", "0")
                        .run(
                                "",
                                "go",
                                "build",
                                "-ldflags",
                                "-s -w -X 'main.level=3 a' -X main.mode=b\"",
                                "-o",
                                "../installed",
                                "main.go");
        assertEquals(0, build.status(), build::err);
        assertTrue(valid("./installed", brief(1)).out().startsWith("Engine: sim "));
    }

    /** Each second start of the node answers wrongly. So whatever a run shows, the next one does not. */
    @Test
    void aRunThatDoesNotRepeatItselfIsNotShrunk() throws IOException {
        Python.assumeInstalled();
        Files.writeString(
                folder.resolve("moody.py"),
                """
                import pathlib
                echoed = pathlib.Path("%s")
                is_first = not echoed.exists()
                """
                                .formatted(folder.resolve("echoed"))
                        + Python.ECHO.replace(
                                "    print(",
                                "    if is_first and 'echo' in body: echoed.touch(); "
                                        + "body['echo'] = 'wrong'\n    print("));
        String said = test("python3 moody.py", ECHO, "--rate", "20", "--shrink").out();
        assertFinds("not reproducible.* invalid.* valid", said);
    }

    @Test
    void aTimersSignalInterruptsTheReading() throws IOException {
        Python.assumeInstalled();
        Files.writeString(
                folder.resolve("signals.py"),
                """
                import json, signal, sys
                waiting = []
                def answer(signal, frame):
                    while waiting:
                        request = waiting.pop()
                        body = request["body"]
                        body["in_reply_to"] = body.pop("msg_id")
                        body["type"] += "_ok"
                        print(json.dumps({"src": request["dest"], "dest": request["src"], "body": body}), flush=True)
                signal.signal(signal.SIGALRM, answer)
                signal.setitimer(signal.ITIMER_REAL, .1, .1)
                for line in sys.stdin:
                    waiting.append(json.loads(line))
                """);
        assertTrue(valid("python3 signals.py", ECHO).out().startsWith("Engine: sim "));
    }

    /** As when a node retries everything after a partition. */
    @Test
    void aMissingHandlerForTopologyIsNotBlamedOnVirtualTime() throws IOException {
        Python.assumeInstalled();
        Files.writeString(
                folder.resolve("bare.py"),
                """
                import json, sys
                for message in map(json.loads, sys.stdin):
                    body = {"type": "init_ok"} if "node_id" in message["body"] else {"type": "error", "code": 10}
                    body["in_reply_to"] = message["body"]["msg_id"]
                    print(json.dumps({"src": "n0", "dest": message["src"], "body": body}), flush=True)
                """);
        Shell.Result result = test("python3 bare.py", List.of("-w", "broadcast", "--node-count", "1"));
        assertTrue(result.out().contains("topology_ok"), result::out);
        assertFalse(result.out().contains("real time"), result::out);
    }

    @Test
    void aBurstThatEarlierRequestsAccountForIsSimulated() throws IOException {
        Python.assumeInstalled();
        Files.writeString(
                folder.resolve("burst.py"),
                """
                import json, sys
                def send(dest, body):
                    print(json.dumps({"src": message["dest"], "dest": dest, "body": body}), flush=True)
                for count, message in enumerate(map(json.loads, sys.stdin)):
                    body = message["body"]
                    if body["type"] != "retry":
                        send(message["src"], dict(body, type=body["type"] + "_ok", in_reply_to=body["msg_id"]))
                    for _ in range(5000 if count == 150 and message["dest"] == "n0" else 0):
                        send("n1", {"type": "retry"})
                """);
        Shell.Result result =
                test(
                        "python3 burst.py",
                        List.of(
                                "-w",
                                "echo",
                                "--node-count",
                                "2",
                                "--rate",
                                "20",
                                "--time-limit",
                                "20",
                                "--engine",
                                "sim",
                                "--seed",
                                "1"));
        assertEquals(0, result.status(), result::out);
        assertTrue(Pattern.compile("Messages +1\\d\\b").matcher(result.out()).find(), result::out);
    }

    @Test
    void nodesThatAnswerEachOtherWithoutEndAreLeftToRealTime() throws IOException {
        Python.assumeInstalled();
        Files.writeString(
                folder.resolve("chatty.py"),
                """
                import json, sys
                def send(src, dest, body):
                    print(json.dumps({"src": src, "dest": dest, "body": body}), flush=True)
                for line in sys.stdin:
                    message = json.loads(line)
                    me, sender, body = message["dest"], message["src"], message["body"]
                    if body["type"] == "ping":
                        send(me, sender, body)
                    else:
                        answer = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"], "echo": "wrong"}
                        send(me, sender, answer)
                        send(me, "n1" if me == "n0" else "n0", {"type": "ping"})
                """);
        List<String> echo = List.of("-w", "echo", "--node-count", "2", "--time-limit", "3");
        JsonResult result = testAsJson("python3 chatty.py", echo);
        assertEquals(1, result.status(), result::toString);
        assertEquals("live", result.engine());
        assertFinds("storm", result.finding("real-time").get("title").asString());
        assertFinds("restarts", result.output().out());
        assertFalse(result.output().out().contains("maelstrom why"), "only the simulator can: " + result.output());
    }

    @Test
    void aFloodThatHasUsedUpTheMessagesOfALevelFailsItWithoutRealTime() throws IOException {
        Python.assumeInstalled();
        Files.writeString(
                folder.resolve("flood.py"),
                """
                import json, sys
                def line(dest, **body): return json.dumps({"src": me, "dest": dest, "body": body}) + "\\n"
                for text in sys.stdin:
                    message = json.loads(text)
                    me, body = message["dest"], message["body"]
                    if "msg_id" in body:
                        more = {"messages": []} if body["type"] == "read" else {}
                        out = line(message["src"], type=body["type"] + "_ok", in_reply_to=body["msg_id"], **more)
                        if body["type"] == "topology":
                            out += line("n1" if me == "n0" else "n0", type="ping") * 3500
                        print(out, end="", flush=True)
                """);
        JsonResult result = JsonResult.run(folder, "challenge", "3e", "--bin", "python3 flood.py", "--once");
        assertEquals(1, result.status(), result::toString);
        assertEquals("flood", result.codes().getFirst());
        assertFinds("limit\\D+20\\b", result.json().at("/story/0").asString());
        assertEquals("sim", result.engine());
    }

    /** A JVM warns on stdout if another one has locked its file there. */
    @Test
    void aJvmUsesNoFileInTheFolderOfPerformanceCounters() throws IOException {
        Files.writeString(
                folder.resolve("Maps.java"),
                """
                void main() throws IOException {
                    System.err.println("shared: " + Files.readString(Path.of("/proc/self/maps")).contains("hsperf"));
                }\
                """);
        Shell.Result result =
                MaelstromCommand.run(
                        Shell.in(folder),
                        "test",
                        "-w",
                        "echo",
                        "--node-count",
                        "1",
                        "--engine",
                        "sim",
                        "--once",
                        "--bin",
                        "'%s/bin/java' Maps.java".formatted(System.getProperty("java.home")));
        assertTrue(result.out().contains("shared: false"), () -> result.out() + result.err());
    }

    /** As Java's Random and many programs in Go and C++ do. All nodes start at once, and some of them again. */
    @Test
    void randomNumbersFromTheClockDifferOnEachNodeAndAfterEachStart() throws IOException {
        Python.assumeInstalled();
        Files.writeString(
                folder.resolve("dice.py"),
                """
                import json, random, sys, time
                dice = random.Random(time.time_ns())
                for line in sys.stdin:
                    request = json.loads(line)
                    body = {"type": request["body"]["type"] + "_ok", "in_reply_to": request["body"]["msg_id"],
                            "id": dice.getrandbits(50)}
                    print(json.dumps({"src": request["dest"], "dest": request["src"], "body": body}), flush=True)
                """);
        String ids =
                valid(
                                "python3 dice.py",
                                List.of(
                                        "-w",
                                        "unique-ids",
                                        "--node-count",
                                        "3",
                                        "--time-limit",
                                        "5",
                                        "--rate",
                                        "20",
                                        "--nemesis",
                                        "kill",
                                        "--nemesis-interval",
                                        "1",
                                        "--seed",
                                        "5"))
                        .out();
        assertTrue(ids.startsWith("Engine: sim ") && ids.contains("killed: n"), ids);
    }

    /** Whether a program can be simulated is tried with one node first. */
    @Test
    void aNodeThatNeedsNeighboursIsSimulated() throws IOException {
        Python.assumeInstalled();
        Files.writeString(
                folder.resolve("social.py"),
                Python.ECHO.replace(
                        "    body[\"in_reply_to\"]",
                        "    if body[\"type\"] == \"init\": friend = body[\"node_ids\"][1]\n"
                                + "    body[\"in_reply_to\"]"));
        String echo = valid("python3 social.py", List.of("-w", "echo", "--node-count", "2", "--time-limit", "1")).out();
        assertTrue(echo.startsWith("Engine: sim "), echo);
    }

    /** Killing the node ends its turn. The simulator must not then go on with the test, which would never end. */
    @Test
    void theSimulatorStopsWhenItHasGivenUpOnANode() throws InterruptedException {
        Python.assumeInstalled();
        Path library =
                new ShimBuild(Contexts.in(folder), Contexts.cache(Contexts.installation().cache()))
                        .buildWorkingLibrary()
                        .file();
        LaunchSpec launch = new LaunchSpec(List.of("python3", "-c", "while True: pass"), folder, System.getenv());
        NodeFactory nodes = ExternalSimNode.preloaded(launch, library);
        CompletableFuture<Thread> simulator = new CompletableFuture<>();
        Player player =
                new Player(
                        nodes.madeBy(around -> {
                            simulator.complete(Thread.currentThread());
                            return nodes.create(around);
                        }),
                        Duration.ofMillis(300));
        assertTrue(player.play(Scripts.parse(ECHO, 1), Journal.NOBODY).simulatorGaveUp());
        assertTrue(simulator.join().join(Duration.ofMinutes(1)));
    }

    /** Such as one that sends again whatever it could not write as JSON. */
    @Test
    void aThreadThatComputesWithoutEndIsLeftToRealTime() throws IOException {
        Python.assumeInstalled();
        Files.writeString(
                folder.resolve("busy.py"),
                Python.ECHO.replace(
                        "import json, sys\n",
"""
import json, sys, threading, time
def compute():
    while True:
        sum(range(2_000_000)) # far more than a millisecond on any machine, and far less than a second
        time.sleep(0.001)
threading.Thread(target=compute, daemon=True).start()
"""));
        assertValidInRealTime("python3 busy.py", ECHO, "one second");
    }

    @Test
    void aNodeWhoseChildAnswersIsLeftToRealTime() throws IOException {
        Python.assumeInstalled();
        Files.writeString(folder.resolve("child.py"), Python.ECHO);
        Files.writeString(
                folder.resolve("parent.py"),
                """
                import subprocess, sys
                child = subprocess.Popen([sys.executable, "child.py"], stdin=subprocess.PIPE, text=True, cwd="%s")
                for line in sys.stdin:
                    child.stdin.write(line)
                    child.stdin.flush()
                """
                        .formatted(folder));
        assertValidInRealTime("python3 parent.py", ECHO, "started .*answers");
    }

    /** Scripts in Erlang and Elixir give their name to the virtual machine that runs them. */
    @Test
    void erlangIsKnownByItsFileAndLeftToRealTime() throws IOException {
        Shell.assumeThereIs("bash");
        compile(List.of("cc", "-o", "beam.smp", "gossip.c", "-lpthread"));
        Files.writeString(folder.resolve("node.sh"), "exec -a my_node " + built.resolve("beam.smp") + "\n");
        assertValidInRealTime("bash node.sh", brief(1), "Erlang");
    }

    @Test
    void aNodeThatSpeaksWithAnotherProgramIsLeftToRealTime() throws IOException {
        Python.assumeInstalled();
        Files.writeString(
                folder.resolve("connected.py"),
                """
                import socket, sys
                server = socket.create_server(("127.0.0.1", 0))
                client = socket.create_connection(server.getsockname())
                """
                        + Python.ECHO);
        assertValidInRealTime("python3 connected.py", ECHO, "connected to");
    }

    @Tag("go")
    @Test
    void aProgramThatLooksForDataRacesIsNotSimulated() throws IOException {
        Shell.assumeThereIs("go");
        Files.writeString(folder.resolve("main.go"), "package main\n\nfunc main() {}\n"); // imports take long to build
        Shell.Result build =
                Shell.in(folder).with("CGO_ENABLED", "1").run("", "go", "build", "-race", "-o", "racing", "main.go");
        assertEquals(0, build.status(), build::err);
        Shell.Result refused = test("./racing", ECHO, "--engine", "sim");
        assertEquals(254, refused.status(), refused::out);
        assertFinds("racing .*data races", refused.err());
    }

    /** It counts on another thread to change a variable, and calls nothing while it waits for that. */
    @Test
    void aLoopThatNeverWaitsIsLeftToRealTime() throws IOException {
        Path spinner =
                Files.writeString(
                        folder.resolve("spinner.c"),
"""
#include <pthread.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>
static volatile int ready;
static void *prepare(void *unused) { usleep(1000); ready = 1; return unused; }
int main(void) {
    char line[10000];
    pthread_t thread;
    pthread_create(&thread, 0, prepare, 0);
    while (!ready) { }
    while (fgets(line, sizeof line, stdin)) {
        int id = 1, msg = strstr(line, "\\"init\\"") != 0;
        char text[10000] = "\\"\\"", from[10] = "c0";
        sscanf(strstr(line, "\\"src\\":\\"") + 7, "%9[^\\"]", from);
        sscanf(strstr(line, "\\"msg_id\\":") + 9, "%d", &id);
        if (!msg) sscanf(strstr(line, "\\"echo\\":") + 7, "%9999[^,}]", text);
        printf("{\\"src\\":\\"n0\\",\\"dest\\":\\"%s\\",\\"body\\":{\\"type\\":\\"%s_ok\\","
                "\\"in_reply_to\\":%d,\\"echo\\":%s}}\\n", from, msg ? "init" : "echo", id, text);
        fflush(stdout);
    }
}
""");
        compile(List.of("cc", "-o", "spinner", spinner.toString(), "-lpthread"));
        assertValidInRealTime(built.resolve("spinner").toString(), ECHO, " 2 s .*break");
    }
}
