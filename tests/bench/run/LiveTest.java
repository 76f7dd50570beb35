import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import module java.base;
import bench.base.Context;
import bench.finding.Code;
import bench.finding.Finding;
import bench.finding.NodeError;
import bench.finding.NodeError.Type;
import bench.net.Exit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A broken process is reported clearly and with Maelstrom's exit status, and no process outlives its test. */
@Order(1)
@Tag("slow")
@Tag("real")
class LiveTest {

    private static final long PATIENCE_SECONDS = 120;

    /** Habits that could fill the bench's memory. They meet a JVM of their own, with a heap of this size. */
    private static final Map<String, String> FLOODS = Map.of("raves", "256m", "raves_on", "256m", "begs", "256m",
            "babbles", "96m", "storms", "256m");

    @TempDir
    private static Path folder;
    private static Map<String, Future<JsonResult>> runs;

    /**
     * A habit of tests/broken/node.py, and how it is judged.
     *
     * @param status Maelstrom's exit status
     * @param said   the {@link Code} of a finding, or something whose text the bench prints
     */
    private record Habit(String name, String options, int status, List<Object> said) {

        static Habit of(String name, String options, int status, Object... said) {
            return new Habit(name, options, status, List.of(said));
        }

        JsonResult run() throws IOException {
            Shell shell = Shell.in(Files.createTempDirectory(folder, name));
            return JsonResult.of(arguments -> FLOODS.containsKey(name)
                    ? MaelstromCommand.alone(shell.with("JDK_JAVA_OPTIONS", "-Xmx" + FLOODS.get(name)), arguments)
                    : MaelstromCommand.run(shell, arguments), testOf(name, options));
        }

        @Override
        public String toString() {
            return name + " " + options;
        }
    }

    private static String[] testOf(String habit, String options) {
        String bin = String.join(" ", Python.command("broken/node.py")) + " " + habit;
        return Stream.concat(Stream.of("test", "--bin", bin, "--engine", "live", "--node-count", "1", "--rate", "20"),
                Stream.of(options.split(" "))).toArray(String[]::new);
    }

    static List<Habit> habits() {
        String echo = "-w echo --time-limit 2";
        String good = "Everything looks good!";
        NodeError longLine = Type.LONG_LINE.with(16_777_216);
        String bad = "Analysis invalid!";
        String log = "--log-stderr";
        return List.of(
                Habit.of("none", echo, 0, good),
                Habit.of("prints", echo, 1, Code.DEAF_NODE, "not JSON", "got a request", log, bad),
                Habit.of("prints", echo + " --availability total", 1, "✗ Invalid: unavailable", Code.DEAF_NODE,
                        log, bad),
                Habit.of("skips_lines", echo, 1, Code.DEAF_NODE, Type.EMPTY_LINE.with(), log, bad),
                Habit.of("raves", "-w echo --time-limit 10", 1, Code.DEAF_NODE, longLine, log, bad),
                Habit.of("raves_on", "-w echo --time-limit 10", 1, Code.DEAF_NODE, longLine, log, bad),
                Habit.of("stays", echo, 0, good),
                Habit.of("declines", echo, 255, exit(7)),
                Habit.of("begs", "-w echo --time-limit 60", 255, "n0 has ", " messages ", log),
                Habit.of("babbles", "-w echo --time-limit 60", 255, "n0 has ", " MB", "memory", log),
                Habit.of("omits_line_ends", echo, 255,
                        Type.UNFINISHED_ANSWER.with("init", 10, "{\"src\": \"n0\", \"dest\": \"c0\""), log),
                Habit.of("swaps", echo, 255, Type.UNUSABLE_ANSWER.with("init", 10),
                        Code.WRONG_SENDER, "\"src\": \"c0\"", log),
                Habit.of("shouts", echo, 255, "{\"type\":\"INIT_OK\"", "\"init_ok\"", log),
                Habit.of("glues", echo, 1, Code.SEVERAL_ON_A_LINE, "\"news\"}}{\"src\"", log, bad),
                Habit.of("misshapes", echo, 1, Code.DEAF_NODE, "the field 'from'", "{\"from\": \"n0\"", log, bad),
                Habit.of("answers_nobody", echo, 1, "✗ Invalid: never-succeeded",
                        Code.DEAF_NODE, Type.UNKNOWN_DEST.with("n99"), bad),
                Habit.of("tells_nobody", echo, 1, Code.DEAF_NODE, Type.UNKNOWN_DEST.with("n99"),
                        "\"dest\": \"n99\"", log, bad),
                Habit.of("throws", echo, 1, "n0 logged: KeyError: 'text'",
                        bad, Code.EXCEPTION, "makes no progress"),
                Habit.of("exits", echo, 255, exit(3), log, "Report      store/echo/"),
                Habit.of("chokes", echo, 255, "n0 crashed: TypeError", "with status 1", "reply(request, right | {",
                        "TypeError: Object of type set is not JSON serializable"),
                Habit.of("unwinds", echo, 255, "status 1", "Unhandled exception. Oops"),
                Habit.of("storms", "-w echo --time-limit 60", 255, "n0 has ", " messages in flight", log),
                Habit.of("sleeps", echo, 255, Type.NO_ANSWER.with("init", 10, "protocol"), log),
                Habit.of("greets", echo, 255, Code.DEAF_NODE, ": hello", Type.DEAF_BEFORE_ANSWER.with("init"), log),
                Habit.of("answers_nothing", echo, 255, Type.UNUSABLE_ANSWER.with("init", 10), Code.NOT_A_REPLY, log));
    }

    private static String exit(int status) {
        return "n0 " + new Exit(0, status, true, Optional.empty());
    }

    @BeforeAll
    static void beginAll() {
        Python.assumeInstalled();
        runs = Background.begin(habits(), Habit::run);
    }

    @ParameterizedTest
    @MethodSource("habits")
    void aBadHabitIsReported(Habit habit) throws Exception {
        JsonResult result = runs.get(habit.toString()).get();
        for (Object expected : habit.said()) {
            String text = expected instanceof Code code
                    ? result.finding(Finding.nameOf(code)).required("title").asString() : expected.toString();
            assertTrue(result.output().out().contains(text), () -> text + " is not in:\n" + result);
        }
        assertEquals(habit.status(), result.status(), result::toString);
    }

    @Test
    void aNodeThatDoesNotAnswerInitIsBlamedOnce() throws Exception {
        String said = runs.get("sleeps -w echo --time-limit 2").get().output().out();
        assertEquals(2, said.split("did not answer|did not reply", -1).length, said);
    }

    @Test
    void whatANodeSaysLastIsInItsLog() throws Exception {
        Path run = run("exits", 2, 255);
        assertEquals(List.of("n0 is here", "I have seen enough"), Files.readAllLines(run.resolve("node-logs/n0.log"))
                .stream().map(line -> line.replaceFirst("^[\\d.]+ s  ", "")).toList());
    }

    /** The store of a run that ended with this status, and in which a node may log 2 MB. */
    private static Path run(String habit, int seconds, int status) throws IOException {
        Path here = Files.createTempDirectory(folder, habit);
        Shell.Result result = MaelstromCommand.run(Shell.in(here), 1, new Context.NodeLimits(Scripts.PATIENCE, 2),
                testOf(habit, "-w echo --time-limit " + seconds));
        assertEquals(status, result.status(), result.out() + result.err());
        return here.resolve("store/current");
    }

    /** It ignores polite signals, keeps the node's stdout open, and its parent has ended. */
    @Test
    void aDaemonThatANodeHasStartedEndsWithTheTest() throws Exception {
        assumeTrue(Files.exists(Path.of("/proc/self/environ")), "only Linux tells what has left a process's tree");
        try (Stream<String> log = Files.lines(run("begets", 2, 0).resolve("node-logs/n0.log"))) {
            List<ProcessHandle> living = log.filter(line -> line.contains("beget "))
                    .map(line -> Long.parseLong(line.replaceFirst(".*beget ", "")))
                    .flatMap(pid -> ProcessHandle.of(pid).stream()).filter(daemon -> !ends(daemon)).toList();
            assertEquals(List.of(), living);
        }
    }

    /** What a node logs fills no disk: it goes to a file of its own, and to the journal. */
    @Test
    void theFilesOfARunAreSmallHoweverMuchANodeLogs() throws Exception {
        Path run = run("rambles", 2, 0);
        try (Stream<String> log = Files.lines(run.resolve("node-logs/n0.log"))) {
            assertTrue(log.reduce((_, line) -> line).orElseThrow().contains(" 2 MB"));
        }
        assertTrue(Files.size(run.resolve("journal.jsonl")) < 3_000_000, "the journal has all of it");
    }

    /**
     * The node {@code sleeps} ignores its input, and so would not end by itself. A bench that is killed cannot stop its
     * nodes, but others end with their input.
     */
    @ParameterizedTest
    @CsvSource({"INT, sleeps", "TERM, sleeps", "KILL, none"})
    void nodesEndWithTheBench(String signal, String habit) throws Exception {
        assumeSignalsWork(signal);
        Process bench = MaelstromCommand.start(Files.createTempDirectory(folder, "ended"),
                testOf(habit, "-w echo --time-limit 60"));
        try {
            List<ProcessHandle> nodes = nodesOf(bench);
            new ProcessBuilder("kill", "-" + signal, Long.toString(bench.pid())).start().waitFor();
            assertTrue(bench.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS), "the bench lives on");
            assertTrue(bench.exitValue() > 128, "the bench has ended by itself");
            assertTrue(nodes.stream().allMatch(LiveTest::ends), "a node lives on");
        } finally {
            bench.destroyForcibly();
        }
    }

    /** A shell starts background jobs so that they ignore SIGINT, and all that they start does so, too. */
    private static void assumeSignalsWork(String signal) {
        assumeTrue(Shell.in(folder).run("", "sh", "-c", "kill -" + signal + " $$").status() != 0,
                "whoever started this suite has it ignore SIG" + signal);
    }

    /** The nodes of a bench, as soon as there are some. */
    private static List<ProcessHandle> nodesOf(Process bench) throws InterruptedException {
        Await.until("a node runs", () -> !bench.isAlive() || bench.descendants().count() > 1); // one is the reaper
        assertTrue(bench.isAlive(), "the bench starts no node");
        return bench.descendants().toList();
    }

    private static boolean ends(ProcessHandle process) {
        process.onExit().completeOnTimeout(process, PATIENCE_SECONDS, TimeUnit.SECONDS).join();
        boolean ended = !process.isAlive();
        process.destroyForcibly();
        return ended;
    }
}
