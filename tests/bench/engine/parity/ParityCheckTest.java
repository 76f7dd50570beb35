import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.finding.Code;
import bench.finding.Finding;
import bench.finding.NodeError;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Java does not pass on sim if it fails as a process, and does not fail there if it is correct as a process. */
@Order(1)
@Tag("slow")
@Tag("real")
class ParityCheckTest {

    private static final String TEST = "-w echo --node-count 1 --time-limit 2 --bin node.java ";
    private static final String ONCE = "test " + TEST + "--seed 1";
    private static final String SEARCH = "test " + TEST + "--engine sim --search-seed 1 --other-runs 1";
    private static final String PROCESSES = CodeText.of(Code.PROCESSES);

    @TempDir private Path folder;
    private BiFunction<Shell, String[], Shell.Result> maelstrom = MaelstromCommand::run;

    /** How an echo node serves. It gives no reply if its method {@code answer} returns null. */
    enum Form {
        SCRIPT(
                """
                //SOURCES HELPER
                record Echo(Object echo) {}
                record EchoOk(Object echo) {}
                void serve() {
                    Maelstrom.serve(node -> node.on(Echo.class,
                            request -> answer(request.echo()) instanceof Object echo ? new EchoOk(echo) : null));
                }
                """),
        ORDINARY(
                """
                void serve() throws Exception {
                    while (IO.readln() instanceof String line) {
                        if (answer(line, Pattern.compile("Please echo [0-9]+").matcher(line)) instanceof String reply) {
                            IO.println(reply.replace("src", "@").replace("dest", "src").replace("@", "dest")
                                    .replace("msg_id", "in_reply_to").replaceFirst("(type.:.[a-z]+)", "$1_ok"));
                        }
                    }
                }
                String answer(String line, Matcher echo) throws Exception {
                    return !echo.find() ? line : answer(echo.group()) instanceof String it ? echo.replaceAll(it) : null;
                }
                """);

        final String source;

        Form(String source) {
            this.source = source.replace("HELPER", Shell.home().resolve("lib/Maelstrom.java").toString());
        }
    }

    @BeforeEach
    void needsSimulatedProcesses() {
        Shell.assumeThereIs("cc");
    }

    /** The name of the folder makes it a program that no earlier test has left in the cache. */
    private void write(Form form, String start, String handler) throws IOException {
        Files.writeString(
                folder.resolve("node.java"),
                """
                //JAVA 25+
                //DEPS tools.jackson.core:jackson-databind:3.3.1
                void main() throws Exception { %s serve(); }
                Object answer(Object echo) throws Exception { %s return echo; }
                final boolean shared = !"app".equals(getClass().getClassLoader().getName());
                final String folder = "%s";
                volatile int count;
                """
                                .formatted(start, handler, folder)
                        + form.source);
    }

    /** What a command prints, without its line breaks. */
    private String run(int status, String command) {
        Shell.Result run = maelstrom.apply(Shell.in(folder).withParityCheck(), command.split(" "));
        assertEquals(status, run.status(), run::toString);
        return (run.out() + run.err()).replaceAll("\\s+", " ");
    }

    private static void assertHas(String printed, String... parts) {
        Stream.of(parts).forEach(part -> assertTrue(printed.contains(part), printed));
    }

    private static void assertOnProcesses(String printed, String... reason) {
        int notes = printed.contains("Search ") && printed.contains("Everything looks good") ? 2 : 1; // again at a pass
        assertEquals(notes + 1, printed.split(PROCESSES, -1).length, printed);
        assertHas(printed, reason);
    }

    private static void assertInJvm(String printed) {
        assertFalse(printed.contains(PROCESSES) || printed.contains("restarts"), printed);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    SCRIPT   | if (shared) throw null;       | 0   | not as a process, a node logs: node.java:4
                    SCRIPT   | if (shared) return null;      | 0   | not as a process, a node never succeeds with echo
                    SCRIPT   | if (!shared) return "wrong";  | 1   | not in-process, a node wrongly answers echo
                    ORDINARY | if (shared) return "wrong";   | 0   | not as a process, a node wrongly answers echo
                    ORDINARY | if (!shared) throw null;      | 255 | not in-process, a node logs: Exception in thread
                    """)
    void theVerdictIsThatOfProcesses(Form form, String handler, int status, String reason) throws IOException {
        write(form, "", handler);
        assertOnProcesses(run(status, ONCE), reason);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "var task = new FutureTask<>(fail); task.run(); if (task.state() == Future.State.FAILED) return null;",
                "try { fail.call(); } catch (Exception e) { System.err.println(\"dropped: \" + e); return null; }"
            })
    void anExceptionThatOnlyCostsALaterReplyCounts(String handler) throws IOException {
        write(Form.ORDINARY, "", "Callable<?> fail = () -> 1 / (shared && ++count > 3 ? 0 : 1);" + handler);
        assertOnProcesses(run(0, ONCE), "ArithmeticException");
    }

    @Test
    void aScriptDoesNotFindAFileBesideIt() throws IOException {
        maelstrom = MaelstromCommand::alone; // a script sees the working folder of its JVM
        String read = "Files.readString(Path.of(\"timeout.txt\"));";
        write(Form.SCRIPT, read, "");
        assertInJvm(run(255, ONCE));
        Files.createFile(folder.resolve("timeout.txt"));
        assertOnProcesses(run(255, ONCE), "NoSuchFileException: timeout.txt", "temporary folder");
        write(Form.SCRIPT, "", read);
        assertOnProcesses(run(1, SEARCH), "NoSuchFileException");
    }

    /** An error reply, a timeout on both sides, and a timeout of another request. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "new Maelstrom.RpcError(20, \"key does not exist\").printStackTrace();",
                "new TimeoutException().printStackTrace();",
                "if (!shared && count++ == 0) { new TimeoutException().printStackTrace(); "
                        + "Thread.sleep(200); return echo; }"
            })
    void nothingElseInTheLogExcusesAFailureOfTheProcess(String logs) throws IOException {
        write(Form.SCRIPT, "", logs + "if (!shared) List.of().getFirst();");
        assertOnProcesses(run(1, ONCE + " --require liveness"), "NoSuchElementException");
    }

    @Test
    void aFileOfAnEarlierRunIsNoDifferenceAndIsNamed() throws IOException {
        maelstrom = MaelstromCommand::alone; // a script sees the working folder of its JVM
        String name = folder.getFileName() + ".state";
        write(
                Form.SCRIPT,
                "Path file = Path.of(\""
                        + name
                        + "\"); count = Files.exists(file) ? 1 : 0;"
                        + "if (shared) Files.move(Files.createTempFile(Path.of(\"\"), null, null), file, "
                        + "StandardCopyOption.ATOMIC_MOVE);",
                "if (count > 0) return \"stale\";");
        String printed = run(1, SEARCH);
        assertInJvm(printed);
        assertHas(printed, CodeText.of(Finding.of(Code.LEFTOVER_FILES).with("files", name)));
    }

    @Test
    void aCrashOfTheProcessIsNotCached() throws IOException {
        write(Form.SCRIPT, "if (!shared) Files.readString(Path.of(folder, \"settings\"));", "");
        assertOnProcesses(run(255, ONCE), "NoSuchFileException");
        Files.createFile(folder.resolve("settings"));
        assertInJvm(run(0, ONCE));
    }

    /** The rate makes the official run long, so that the search begins before it. */
    @ParameterizedTest
    @EnumSource
    void eachCommandButAScenarioUsesProcesses(Form form) throws IOException {
        write(form, "", "if (shared) return \"wrong\";");
        for (String command :
                List.of(
                        SEARCH + " --rate 10000",
                        "why " + TEST + "--seeds 1..1",
                        "soak 1 node.java --runs 1",
                        "why " + TEST + "--seed 1")) {
            assertOnProcesses(run(0, command), "wrongly answers");
        }
        assertFalse(Files.exists(folder.resolve(".maelstrom-failures/node.java")));
        Files.writeString(
                folder.resolve("one.scenario"),
                """
                test -w echo --nodes n0 --seed 1
                ----
                2 s  n0 echo "Please echo 1"
                """);
        assertInJvm(run(1, "test --scenario one.scenario --bin node.java"));
    }

    @Test
    void whatSimulatedProcessesDoNotShowNeedsRealTime() throws IOException {
        write(Form.SCRIPT, "", "if (!shared && System.getenv(\"LD_PRELOAD\") == null) return 0;");
        assertHas(run(1, ONCE), "Engine: live", "wrongly answers echo");
        String differs = NodeError.Type.DIFFERS_AS_PROCESS.with("").toString();
        assertHas(run(255, SEARCH), differs);
        assertHas(run(255, "soak 1 node.java --runs 1"), differs);
    }

    /** A busy machine, a timeout, chance, the time between requests, and the order of threads. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
"""
0 | if (!shared && count++ == 0) Thread.sleep(6_000);
0 | if (!shared) throw new TimeoutException();
0 | if (!shared) System.err.println("[main] WARN org.example.Peer - retrying after java.io.IOException: closed");
0 | if (Math.random() < 0.3) new IllegalStateException().printStackTrace();
0 | int now = (int) (System.nanoTime() / 1_000_000); if (shared && now == count) throw null; count = now;
1 | new Thread(() -> count = 1).start(); while (!shared && count == 0) { } if (count == 0) return "early";
""")
    void theseAreNoDifferences(int status, String handler) throws IOException {
        write(Form.ORDINARY, "", handler);
        assertInJvm(run(status, ONCE));
    }

    @Test
    void aSilentProcessLeavesTheProgramUnchecked() throws IOException {
        write(Form.ORDINARY, "", "if (!shared) return null;");
        String printed = run(0, ONCE);
        assertInJvm(printed);
        assertHas(printed, CodeText.of(Code.NO_PARITY));
    }

    @Test
    void aRaceFailsAProgramThatDiffersInAnotherWay() throws IOException {
        write(
                Form.ORDINARY,
                "if (shared) new IllegalStateException().printStackTrace();",
                """
                count = 0;
                List<Thread> both = Stream.generate(() -> Thread.ofPlatform().start(() -> count++)).limit(2).toList();
                for (Thread thread : both) thread.join();
                if (count != 2) return "lost update";
                """);
        assertOnProcesses(run(0, ONCE), "IllegalStateException");
        assertInJvm(run(1, "challenge 1 node.java --engine sim --search-seed 1"));
        assertHas(run(1, "test " + TEST + "--stress --seeds 1..20"), "a wrong echo");
    }

    @ParameterizedTest
    @EnumSource
    void aProcessIsStartedOnceForEachVersionAndArguments(Form form) throws IOException {
        Path starts = Files.createFile(folder.resolve("starts"));
        String count = "if (!shared) Files.writeString(Path.of(folder, \"starts\"), \"x\", StandardOpenOption.APPEND);";
        write(form, count, "");
        run(0, ONCE);
        run(0, SEARCH);
        assertEquals(1, Files.size(starts));
        run(0, ONCE + " -- argument");
        write(form, count, "count++;");
        run(0, ONCE);
        assertEquals(3, Files.size(starts));
    }

    /** The sleep stands for a busy machine. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    List.of().getFirst();                                        | NoSuchElementException at node.java:3
                    Maelstrom.serve(node -> { node.sleep(2_000); throw null; }); | ✗ n0 answered init with error 13
                    """)
    void aFailureOnBothSidesIsTheProgramsOwn(String start, String headline) throws IOException {
        write(Form.SCRIPT, start, "");
        String printed = run(255, SEARCH);
        assertInJvm(printed);
        assertHas(printed, headline);
    }

    /** A node has the formats of other languages, as it has under JBang. */
    @Test
    void aProcessHasTheLocalesThatItsScriptNames() throws IOException {
        write(Form.SCRIPT, "", "if (!String.format(Locale.GERMANY, \"%.1f\", 0.5).equals(\"0,5\")) throw null;");
        assertInJvm(run(0, ONCE));
    }
}
