import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import com.sun.jdi.Bootstrap;
import com.sun.jdi.ThreadReference;
import com.sun.jdi.connect.AttachingConnector;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What lib/Maelstrom.java promises of a process: its stdin, its stdout, its stderr and its end. */
@Tag("quick")
@Tag("slow")
@Tag("real")
class HelperProcessTest {

    private static final String INIT =
            fromClient("{'type': 'init', 'msg_id': 1, 'node_id': 'n0', 'node_ids': ['n0', 'n1']}");

    private static final String DEBUGGABLE = "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,quiet=y";

    @TempDir
    private Path folder;

    /** The node that these tests start. */
    static final class Program {

        private record Echo(Object echo) {
        }

        private record EchoOk(Object echo) {
        }

        private record Random() {
        }

        private record RandomOk(long value) {
        }

        private record Look() {
        }

        private record LookOk(long now, String disk) {
        }

        private record Wait() {
        }

        private record Nap() {
        }

        private record NapOk() {
        }

        /** A request to compute until this file exists. */
        private record Compute(String until) {
        }

        private record ComputeOk() {
        }

        /** A request to keep a timer due for ever. */
        private record Spin() {
        }

        private record Interrupt() {
        }

        private record InterruptOk() {
        }

        private record CloseOutput() {
        }

        private record CloseOutputOk() {
        }

        public static void main(String... args) {
            Maelstrom.serve(node -> {
                System.out.println("a forgotten println");
                node.log("a log line");
                node.every(1, () -> { });
                node.on(Echo.class, request -> new EchoOk(request.echo()));
                node.on(Random.class, _ -> new RandomOk(node.random().nextLong()));
                node.on(Look.class, _ -> new LookOk(node.now(), node.disk().toString()));
                node.on(Wait.class, _ -> {
                    node.sleep(3_600_000);
                    return null;
                });
                node.on(Nap.class, _ -> {
                    node.sleep(10);
                    return new NapOk();
                });
                node.on(Compute.class, request -> {
                    node.send("n1", request);
                    while (!Files.exists(Path.of(request.until()))) {
                        LockSupport.parkNanos(10_000_000); // to the helper, this is the same as computing
                    }
                    return new ComputeOk();
                });
                node.hear(Spin.class, (_, _) -> spin(node));
                node.on(Interrupt.class, _ -> {
                    Thread.currentThread().interrupt();
                    return new InterruptOk();
                });
                node.on(CloseOutput.class, _ -> {
                    System.out.close();
                    return new CloseOutputOk();
                });
            });
        }

        private static void spin(Maelstrom.Node node) {
            node.after(0, () -> spin(node));
        }
    }

    /** What a node printed until its input ended, and how it exited. */
    private record Run(List<String> stdout, String stderr, int status) {
    }

    /** From another node, which waits for ever, however long this machine takes to start a JVM. */
    private static String message(String body) {
        return "{'src': 'n1', 'dest': 'n0', 'body': %s}\n".formatted(body).replace('\'', '"');
    }

    /** From a client, which gives up after some seconds. */
    private static String fromClient(String body) {
        return message(body).replaceFirst("n1", "c1"); // the first one is the sender
    }

    /** The program with little memory. */
    private static ProcessBuilder program() {
        return new ProcessBuilder(new ArrayList<>(Shell.java(Program.class.getName(), "-Xmx256m")));
    }

    private Run run(byte[] input) throws IOException, InterruptedException {
        return run(program(), input);
    }

    private Run run(ProcessBuilder program, byte[] input) throws IOException, InterruptedException {
        Path stdout = folder.resolve("stdout");
        Path stderr = folder.resolve("stderr");
        Process process = program.redirectOutput(stdout.toFile()).redirectError(stderr.toFile()).start();
        try (OutputStream stdin = process.getOutputStream()) {
            stdin.write(input);
        }
        boolean ended = process.waitFor(300, TimeUnit.SECONDS);
        process.destroyForcibly();
        assertTrue(ended, "the node lives on after the end of its input");
        return new Run(Files.readAllLines(stdout), Files.readString(stderr), process.exitValue());
    }

    @Test
    void theEndOfInputIsTheEndOfTheProcessWhateverTimersRunAndHandlersWait() throws Exception {
        Run run = run((INIT + message("{'type': 'wait', 'msg_id': 2}")).getBytes(StandardCharsets.UTF_8));
        assertEquals(0, run.status());
        assertEquals(1, run.stdout().size());
    }

    /** A conversation with a running node, which is killed at the end of the test. */
    private final class Talk implements AutoCloseable {

        private final Path stderr = folder.resolve("stderr");
        private final Process process;
        private final BufferedReader stdout;

        private Talk(String... javaOptions) throws IOException {
            ProcessBuilder program = program();
            program.command().addAll(1, List.of(javaOptions));
            process = program.redirectError(stderr.toFile()).start();
            stdout = process.inputReader(StandardCharsets.UTF_8);
            say(INIT);
            assertTrue(stdout.readLine().contains("init_ok"));
        }

        private void say(String lines) throws IOException {
            process.getOutputStream().write(lines.getBytes(StandardCharsets.UTF_8));
            process.getOutputStream().flush();
        }

        /** The next message of the node; waits for it until the test times out. */
        private String hear() throws IOException {
            return stdout.readLine().replace('"', '\'');
        }

        /** A signal takes effect only when the process gets a processor. */
        private void stop() throws IOException, InterruptedException {
            Shell.assumeThereIs("ps");
            signal("STOP");
            Await.until("the node has stopped",
                    () -> Shell.in(folder).run("", "ps", "-o", "state=", "-p", process.pid()).out().startsWith("T"));
        }

        /** Suspends the thread that is in this method, and lets the others run. The node must be debuggable. */
        private ThreadReference suspendThreadIn(String method) throws Exception {
            AttachingConnector connector = Bootstrap.virtualMachineManager().attachingConnectors().stream()
                    .filter(each -> each.name().equals("com.sun.jdi.ProcessAttach"))
                    .findAny().orElseThrow();
            var arguments = connector.defaultArguments();
            arguments.get("pid").setValue(Long.toString(process.pid()));
            List<ThreadReference> threads = connector.attach(arguments).allThreads();
            while (true) { // until the thread has got there
                for (ThreadReference thread : threads) {
                    thread.suspend();
                    if (thread.frames().stream().anyMatch(frame -> frame.location().method().name().equals(method))) {
                        return thread;
                    }
                    thread.resume();
                }
            }
        }

        private void signal(String name) throws IOException, InterruptedException {
            new ProcessBuilder("kill", "-" + name, Long.toString(process.pid())).start().waitFor();
        }

        @Override
        public void close() {
            process.destroyForcibly();
        }
    }

    /** A request to compute until the file exists, and two that wait behind it, one of a client and one of a node. */
    private String computeThenEcho(Path file) {
        return message("{'type': 'compute', 'msg_id': 2, 'until': '" + file + "'}")
                + fromClient("{'type': 'echo', 'msg_id': 3, 'echo': 1}")
                + message("{'type': 'echo', 'msg_id': 4, 'echo': 1}");
    }

    @Test
    void whatAHandlerSaidGoesOutWhileItComputesAndMoreInputWaits() throws Exception {
        try (Talk node = new Talk()) {
            Path file = folder.resolve("go on");
            node.say(computeThenEcho(file));
            assertTrue(node.hear().contains("'dest':'n1','body':{'type':'compute'"), "said before it ended");
            Files.createFile(file);
            assertTrue(node.hear().contains("'type':'compute_ok'"));
        }
    }

    @Test
    void aRequestGrowsOldWhileAHandlerBeforeItComputes() throws Exception {
        try (Talk node = new Talk()) {
            Path file = folder.resolve("go on");
            node.say(computeThenEcho(file));
            // A request begins to grow old when the node reads it. No pipe holds this line, so by its end it has.
            node.say(message("{'type': 'echo', 'msg_id': 5, 'echo': '" + "x".repeat(1_000_000) + "'}"));
            node.hear();
            Thread.sleep(3_500);
            Files.createFile(file);

            assertTrue(node.hear().contains("'type':'compute_ok'"));
            assertTrue(node.hear().contains("'in_reply_to':4"), "the client of request 3 has given up");
        }
    }

    /**
     * After a stop, a node has one heartbeat to read what has waited. A busy machine may not give it that time, so a
     * debugger holds the heartbeat back until the node has answered.
     */
    @Test
    void aRequestGrowsOldWhileTheProcessIsStopped() throws Exception {
        try (Talk node = new Talk(DEBUGGABLE)) {
            ThreadReference heartbeat = node.suspendThreadIn("beat");
            node.stop();
            node.say(fromClient("{'type': 'echo', 'msg_id': 2, 'echo': 1}")
                    + message("{'type': 'echo', 'msg_id': 3, 'echo': 1}"));
            Thread.sleep(4_000);
            node.signal("CONT");
            assertTrue(node.hear().contains("'in_reply_to':3"), "the client of request 2 has given up");
            heartbeat.resume();
            hearAsNew(node);
        }
    }

    /** Asks until the node takes a request for new, which it does once it has seen that the pipe is empty. */
    private static void hearAsNew(Talk node) throws Exception {
        boolean isNew = false;
        for (int id = 4; !isNew; id += 2) {
            Thread.sleep(100);
            node.say(fromClient("{'type': 'echo', 'msg_id': " + id + ", 'echo': 1}")
                    + message("{'type': 'echo', 'msg_id': " + (id + 1) + ", 'echo': 1}"));
            isNew = node.hear().contains("'in_reply_to':" + id + "}");
        }
    }

    @Test
    void whatWasAskedDuringAStopIsAnsweredAlsoIfItIsTheEndOfInput() throws Exception {
        Path file = folder.resolve("now");
        try (Talk node = new Talk()) {
            node.stop();
            node.say(message("{'type': 'compute', 'msg_id': 2, 'until': '" + file + "'}"));
            node.process.getOutputStream().close();
            Thread.sleep(2_000); // longer than what counts as a stop
            node.signal("CONT");
            assertTrue(node.hear().contains("'type':'compute'"), "said before it ended");
            Thread.sleep(1_000); // the keeper of the process looks at its input meanwhile
            Files.createFile(file);
            assertTrue(node.hear().contains("'type':'compute_ok'"));
            assertEquals(0, node.process.waitFor());
        }
    }

    @Test
    void aTimerThatIsAlwaysDueStarvesNothing() throws Exception {
        try (Talk node = new Talk()) {
            node.say(message("{'type': 'spin'}").replace("n1", "n0")
                    + message("{'type': 'echo', 'msg_id': 3, 'echo': 1}"));
            assertTrue(node.hear().contains("'in_reply_to':3"));
        }
    }

    @Test
    void aHandlerMaySetItsInterruptFlagOrCloseSystemOut() throws Exception {
        Run run = run((INIT + message("{'type': 'interrupt', 'msg_id': 2}")
                + message("{'type': 'close_output', 'msg_id': 3}")
                + message("{'type': 'echo', 'msg_id': 4, 'echo': 1}")).getBytes(StandardCharsets.UTF_8));
        assertEquals(0, run.status());
        assertEquals(4, run.stdout().size());
        assertFalse(run.stderr().contains("Not a message"), run.stderr());
    }

    @Test
    void inputThatEndsBeforeInitIsFineToo() throws Exception {
        assertEquals(new Run(List.of(), "", 0), run(new byte[0]));
    }

    /** As when somebody tries a script with echo and a pipe. */
    @Test
    void whoSendsNoInitIsToldWhatToSend() throws Exception {
        String echo = fromClient("{'type': 'echo', 'msg_id': 2, 'echo': 1}");
        Run run = run(echo.getBytes(StandardCharsets.UTF_8));
        assertEquals(List.of(), run.stdout());
        String init = run.stderr().lines().toList().getLast();
        String again = init + "\n" + message("{'type': 'echo', 'msg_id': 2, 'echo': 1}");
        assertEquals(2, run(again.getBytes(StandardCharsets.UTF_8)).stdout().size());
    }

    @Test
    void requestsBeforeInitAreAnsweredAlsoIfItIsTheEndOfInput() throws Exception {
        Run run = run((message("{'type': 'echo', 'msg_id': 2, 'echo': 1}")
                + message("{'type': 'echo', 'msg_id': 3, 'echo': 1}") + INIT).getBytes(StandardCharsets.UTF_8));
        assertEquals(List.of("1", "2", "3"), run.stdout().stream()
                .map(line -> line.replaceAll(".*\"in_reply_to\":(\\d+).*", "$1")).toList());
    }

    @Test
    void theLastLineNeedsNoLineFeed() throws Exception {
        Run run = run((INIT + message("{'type': 'echo', 'msg_id': 2, 'echo': 1}").strip())
                .getBytes(StandardCharsets.UTF_8));
        assertEquals(2, run.stdout().size());
    }

    /** After the second wait, the loop runs on a thread that does not keep a process alive. */
    @Test
    void waitsEndAndTheNodeLivesOn() throws Exception {
        try (Talk node = new Talk()) {
            node.say(message("{'type': 'nap', 'msg_id': 2}") + message("{'type': 'nap', 'msg_id': 3}"));
            assertTrue(node.hear().contains("'type':'nap_ok','in_reply_to':2"));
            assertTrue(node.hear().contains("'type':'nap_ok','in_reply_to':3"));
            node.say(message("{'type': 'echo', 'msg_id': 4, 'echo': 1}"));
            assertTrue(node.hear().contains("'in_reply_to':4"));
            assertFalse(Files.readString(node.stderr).contains("Not a message"), "a timer is no line of input");
        }
    }

    @Test
    void nothingButProtocolReachesStdout() throws Exception {
        Run run = run(INIT.getBytes(StandardCharsets.UTF_8));
        assertEquals(List.of("{'src':'n0','dest':'c1','body':{'type':'init_ok','in_reply_to':1}}".replace('\'', '"')),
                run.stdout());
        assertEquals("a forgotten println\na log line\n", run.stderr().replace(System.lineSeparator(), "\n"));
    }

    @Test
    void garbageIsLoggedAndWhatFollowsIsAnswered() throws Exception {
        ByteArrayOutputStream input = new ByteArrayOutputStream();
        input.writeBytes(INIT.getBytes(StandardCharsets.UTF_8));
        input.writeBytes("{broken\n\n".getBytes(StandardCharsets.UTF_8));
        input.writeBytes("x".repeat(10_000_000).getBytes(StandardCharsets.UTF_8));
        input.writeBytes(new byte[] {'\n', (byte) 0xC3, (byte) 0x28, (byte) 0xFF, 0, '\n'});
        input.writeBytes(message("{'type': 'echo', 'msg_id': 2, 'echo': '" + "y".repeat(10_000_000) + "'}")
                .getBytes(StandardCharsets.UTF_8));
        input.writeBytes(message("{'type': 'echo', 'msg_id': 3, 'echo': 'ÿ'}").getBytes(StandardCharsets.ISO_8859_1));
        input.writeBytes(message("{'type': 'echo', 'msg_id': 4, 'echo': 'żółw'}").getBytes(StandardCharsets.UTF_8));
        Run run = run(input.toByteArray());
        assertEquals(0, run.status());
        assertEquals(4, run.stdout().size());
        assertTrue(run.stdout().get(1).contains("\"echo\":\"yyyy"));
        assertTrue(run.stdout().get(1).length() > 10_000_000);
        assertTrue(run.stdout().get(2).contains("\"in_reply_to\":3"));
        assertEquals("żółw", JsonMapper.shared().readTree(run.stdout().get(3)).at("/body/echo").stringValue());
        assertTrue(run.stderr().contains("{broken"), "what was wrong is logged");
        assertFalse(run.stderr().length() > 10_000, "but not all of it");
    }

    @Test
    void theClockCountsFrom1970AndTheEnvironmentNamesTheDisk() throws Exception {
        ProcessBuilder program = program();
        program.environment().put("MAELSTROM_DISK", folder.toString());
        Run run = run(program, (INIT + message("{'type': 'look', 'msg_id': 2}")).getBytes(StandardCharsets.UTF_8));
        JsonNode reply = JsonMapper.shared().readTree(run.stdout().getLast()).get("body");
        assertEquals(System.currentTimeMillis(), reply.get("now").asLong(), TimeUnit.MINUTES.toMillis(10));
        assertEquals(folder.toString(), reply.get("disk").asString());
    }

    @Test
    void anExceptionIsLoggedWithItsStack() throws Exception {
        ProcessBuilder program = program();
        program.environment().remove("MAELSTROM_DISK");
        Run run = run(program, (INIT + message("{'type': 'look', 'msg_id': 2}")).getBytes(StandardCharsets.UTF_8));
        assertTrue(run.stderr().contains("set MAELSTROM_DISK") && run.stderr().contains("\tat "), run.stderr());
    }

    @Test
    void randomnessDiffersAfterEachStart() throws Exception {
        byte[] input = (INIT + message("{'type': 'random', 'msg_id': 2}")).getBytes(StandardCharsets.UTF_8);
        assertNotEquals(run(input).stdout(), run(input).stdout());
    }
}
