import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import module java.base;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ctrl-C, which reaches the bench and its nodes at once, ends a test with one plain line, and blames no node. */
@Tag("slow")
@Tag("real")
class InterruptTest {

    @TempDir
    private Path folder;

    @BeforeEach
    void install() throws IOException {
        MaelstromCommand.install(folder.resolve("maelstrom"));
    }

    @Test
    void aSimulationEnds() {
        assertEndsPlainly("--engine sim -w broadcast --node-count 25 --rate 1000 --time-limit 100000 --bin "
                + Shell.home().resolve("broadcast.java"));
    }

    @Test
    void nodesInPythonEnd() {
        Python.assumeInstalled();
        assertEndsPlainly("--engine live -w broadcast --time-limit 600 --bin "
                + Shell.home().resolve("tests/good/gossip.py"));
    }

    @Test
    void theDisksOfAStoredRunAreKept() throws IOException {
        Python.assumeSimulated();
        Files.writeString(folder.resolve("node.py"),
                "import os\nopen(os.environ['MAELSTROM_DISK'] + '/state', 'w').close()\n" + Python.ECHO);
        assertEndsPlainly("--seed 1 -w echo --node-count 2 --rate 1000 --time-limit 100000 --bin 'python3 node.py'");
        try (Stream<Path> files = Files.walk(folder.resolve("store"))) {
            assertEquals(2, files.filter(file -> file.endsWith("state")).count());
        }
    }

    /** The main thread goes on starting nodes while the JVM ends. */
    @Test
    void nodesThatStartMeanwhileEndToo() throws Exception {
        assumeTrue(Files.exists(Path.of("/proc/self/environ")), "only Linux tells what has left a process's tree");
        String mark = UUID.randomUUID().toString();
        Process bench = MaelstromCommand.start(Shell.in(folder).with("INTERRUPT_TEST", mark), "test", "-w", "echo",
                "--engine", "live", "--node-count", "300", "--bin", "sleep 600");
        Await.until("a node runs", () -> !bench.isAlive() || bench.descendants().count() > 1); // one is the reaper
        bench.destroy();
        assertEquals(143, bench.waitFor());
        try {
            Await.until("all nodes have ended", () -> processesWith(mark).isEmpty());
        } finally {
            processesWith(mark).forEach(ProcessHandle::destroyForcibly);
        }
    }

    /** The node ignores the end of its input, and has started an orphan and a process without the bench's mark. */
    @ParameterizedTest
    @ValueSource(strings = {"--engine live", "--engine sim --seed 1", "--engine sim --seeds 1..4"})
    void noNodeOutlivesABenchThatIsKilled(String options) throws Exception {
        assumeTrue(Files.exists(Path.of("/proc/self/environ")), "only Linux tells what has left a process's tree");
        Python.assumeSimulated();
        Files.writeString(folder.resolve("node.py"), Python.ECHO.replace("    print(", """
                    if "echo" in body:
                        os.system("unset LD_PRELOAD; (sleep 600 &)")
                        open("looping", "w").close()
                        os.execve(sys.executable, [sys.executable, "-c", "while True: pass"],
                                  {"INTERRUPT_TEST": os.environ["INTERRUPT_TEST"]})
                    print(\
                """).replace("json, sys", "json, os, sys"));
        String mark = UUID.randomUUID().toString();
        List<String> arguments = new ArrayList<>(List.of("test", "-w", "echo", "--bin", "python3 node.py"));
        arguments.addAll(List.of((options + " --node-count 1 --time-limit 600").split(" ")));
        Process bench = MaelstromCommand.start(Shell.in(folder).with("INTERRUPT_TEST", mark),
                arguments.toArray(String[]::new));
        try {
            Await.until("the node loops", () -> !bench.isAlive() || Files.exists(folder.resolve("looping")));
            bench.destroyForcibly();
            assertEquals(137, bench.waitFor());
            Await.until("all nodes have ended", () -> processesWith(mark).isEmpty());
        } finally {
            processesWith(mark).forEach(ProcessHandle::destroyForcibly);
        }
    }

    private static List<ProcessHandle> processesWith(String mark) {
        return ProcessHandle.allProcesses().filter(each -> hasInEnvironment(each, mark)).toList();
    }

    private static boolean hasInEnvironment(ProcessHandle process, String mark) {
        try {
            return Files.readString(Path.of("/proc/" + process.pid() + "/environ"), StandardCharsets.ISO_8859_1)
                    .contains(mark);
        } catch (IOException e) {
            return false; // it has ended
        }
    }

    @Test
    void aFailureThatIsBeingShrunkIsPrintedAndRemembered() throws Exception {
        assertPrintsSmallestFailure("test --search-seed 3 --json r.json --junit r.xml",
                "os.path.exists('.maelstrom-failures')");
        assertTrue(Files.readString(folder.resolve("r.json")).contains("\"verdict\" : \"invalid\""));
        assertTrue(Files.readString(folder.resolve("r.xml")).matches("(?s).*<failure .*&quot;no&quot;.*"));
        try (Stream<Path> files = Files.walk(folder.resolve(".maelstrom-failures"))) {
            assertEquals(List.of("command"), files.filter(Files::isRegularFile)
                    .map(file -> file.toString().replaceFirst(".*\\.", "")).toList());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"test --seed 3 --shrink", "test --seeds 3..3 --shrink", "why --seed 3"})
    void shrinkingOnRequestPrintsTheSmallestFailure(String command) throws Exception {
        assertPrintsSmallestFailure(command, "os.path.exists('answered')");
    }

    /**
     * The node answers wrongly, and holds up the shrinker when that tries it alone. It always answers init, because a
     * worker that starts late probes a single node, too.
     *
     * @param hasFailed a Python condition that is false until a run has failed
     */
    private void assertPrintsSmallestFailure(String command, String hasFailed) throws Exception {
        Python.assumeSimulated();
        Files.writeString(folder.resolve("node.py"), Python.ECHO.replace("    print(", """
                    if "node_ids" in body: holds_up = len(body["node_ids"]) == 1 and %s
                    elif holds_up:
                        open("shrinking", "w").close()
                        while True: pass
                    if "echo" in body: open("answered", "w").close()
                    body["echo"] = "no"
                    print(\
                """.formatted(hasFailed)).replace("json, sys", "json, os, sys"));
        try (Terminal terminal = Terminal.open(folder, 200, 60)) {
            terminal.type("./maelstrom " + command + " -w echo --node-count 2 --time-limit 5 --engine sim "
                    + "--bin 'python3 node.py'");
            terminal.await("hrinking");
            Await.until("a candidate runs", () -> Files.exists(folder.resolve("shrinking")));
            terminal.press("C-c");
            terminal.type("echo ended with $?");
            String screen = terminal.await("ended with 130");
            assertTrue(screen.matches("(?s).*already failed.*Shrunk +operations \\d+ to 1,.*✗ .*\"no\".*"
                    + "Repeat +maelstrom test -w echo .*--seed 3v\\d+ .*"), screen);
        }
    }

    @Test
    void aSoakPrintsWhatItHasFound() throws Exception {
        try (Terminal terminal = Terminal.open(folder)) {
            terminal.type("./maelstrom soak 3c --runs 100000 --bin "
                    + Shell.home().resolve("tests/broken/broadcast_sent_once.java"));
            terminal.await(Pattern.compile(" of 100000 runs, [1-9]"));
            terminal.press("C-c");
            terminal.type("echo ended with $?");
            String screen = terminal.await("ended with 130");
            Matcher row = Pattern.compile("\\| 3c [^|]+\\| +(\\d+) \\|.* [1-9]\\d* \\|").matcher(screen);
            assertTrue(row.find(), screen);
            assertTrue(screen.contains("✗ 3c broadcast-fault-tolerant"), screen);
            assertEquals(2, screen.split("Interrupted", -1).length, screen);
            assertTrue(screen.contains("Interrupted after " + row.group(1) + " of 100,000 runs."), screen);
            assertFalse(screen.contains(": broken"), screen);
        }
    }

    @Test
    void seedsTellWhatTheyHaveShown() throws Exception {
        try (Terminal terminal = Terminal.open(folder)) {
            terminal.type("./maelstrom test --seeds 1..100000 --keep-going --bin "
                    + Shell.home().resolve("tests/broken/counter_without_minus.java"));
            terminal.await(Pattern.compile(" of 100000 seeds, [1-9]"));
            terminal.press("C-c");
            terminal.type("echo ended with $?");
            String screen = terminal.await("ended with 130");
            String plain = screen.replaceAll("\\s+", " "); // a long line is wrapped, and one may follow our keys
            assertTrue(plain.matches(".*Seeds 1\\.\\.100000v\\d+: \\d+ valid, [1-9]\\d* invalid .*"), screen);
            assertTrue(plain.matches(".*Interrupted after [1-9]\\d* of 100,000 seeds\\. .*"), screen);
            assertFalse(screen.contains("aborted test"), screen);
        }
    }

    /**
     * The nine runs are a piece that has not ended. To leave time for Ctrl-C, there is only one worker, and each run
     * starts processes.
     */
    @Test
    void aSoakCountsEachRunThatHasEnded() throws IOException {
        Python.assumeSimulated();
        Files.copy(Shell.home().resolve("tests/good/gossip.py"), folder.resolve("gossip.py"));
        try (Terminal terminal = Terminal.open(folder)) {
            terminal.type("JDK_JAVA_OPTIONS=-XX:ActiveProcessorCount=1 ./maelstrom soak 3c --runs 9 --bin gossip.py");
            terminal.await(" of 9 runs");
            terminal.press("C-c");
            terminal.type("echo ended with $?");
            String screen = terminal.await("ended with 130");
            Matcher row = Pattern.compile("\\| 3c [^|]+\\| +([1-8]) \\|").matcher(screen);
            assertTrue(row.find(), screen);
            assertTrue(screen.contains("Interrupted after " + row.group(1) + " of 9 runs."), screen);
        }
    }

    @Test
    void aScorecardLeavesNoTemporaryFile() throws Exception {
        Path temporary = Files.createDirectory(folder.resolve("tmp"));
        try (Terminal terminal = Terminal.open(folder)) {
            terminal.type("JAVA_TOOL_OPTIONS=-Djava.io.tmpdir=" + temporary + " ./maelstrom scorecard --engine live "
                    + Shell.home());
            terminal.await("avail.");
            Await.until("there are temporary files", () -> !ownFiles(temporary).isEmpty());
            terminal.press("C-c");
            terminal.type("echo ended with $?");
            terminal.await("ended with 130");
            assertEquals(List.of(), ownFiles(temporary));
        }
    }

    private static List<Path> ownFiles(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.getFileName().toString().matches("(gossip-glomers|maelstrom-).{36}"))
                    .toList();
        }
    }

    private void assertEndsPlainly(String options) {
        try (Terminal terminal = Terminal.open(folder)) {
            terminal.type("./maelstrom test " + options);
            terminal.await("sending requests");
            terminal.press("C-c");
            terminal.type("echo ended with $?");
            String screen = terminal.await("ended with 130");
            assertEquals(2, screen.split("Interrupted", -1).length, screen);
            assertFalse(screen.contains("broke") || screen.contains("aborted") || screen.contains("alid"), screen);
        }
    }
}
