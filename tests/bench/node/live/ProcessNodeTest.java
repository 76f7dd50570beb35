import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import module java.base;
import bench.history.Body;
import bench.net.EventLoop;
import bench.net.EventLoop.Clock;
import bench.net.Exit;
import bench.net.Message;
import bench.net.Node;
import bench.node.LaunchSpec;
import bench.node.live.ProcessNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/** A node's process may be a wrapper around the real program. */
@Tag("quick")
@Tag("real")
class ProcessNodeTest {

    private static final long PATIENCE_SECONDS = 120;

    /** It has much to do on a busy machine; here it does not run at all. */
    private final EventLoop loop = new EventLoop(new Clock.Wall());
    private final List<String> logged = Collections.synchronizedList(new ArrayList<>());
    private final String id = "n" + UUID.randomUUID();
    private Node node;

    /** Starts a command of the shell, which writes no files. What it prints on stderr is {@link #logged}. */
    private void start(String command) {
        LaunchSpec launch = new LaunchSpec(List.of("sh", "-c", command), Path.of(System.getProperty("java.io.tmpdir")),
                System.getenv());
        node = ProcessNode.launcher(loop, launch, Path::of, (_, line) -> logged.add(line)).launch(id, _ -> { });
    }

    @AfterEach
    void kill() {
        node.kill();
    }

    private static Message message(long id, String text) {
        var body = JsonMapper.shared().createObjectNode().put("text", text);
        return new Message(id, "n1", "n0", Body.of(body), "n1");
    }

    @Test
    void aMessageComesWhenItIsDueWithoutTheEventLoop() throws Exception {
        start("cat >&2");
        long due = loop.now() + 50_000_000;
        node.expect(message(1, ""), loop.now());
        node.expect(message(2, ""), due);
        Await.until("two lines are logged", () -> logged.size() == 2);
        assertTrue(loop.now() >= due);
        assertEquals(List.of(1, 2), logged.stream().map(JsonMapper.shared()::readTree)
                .map(message -> message.get("id").asInt()).toList());
    }

    @Test
    void whatAStoppedProcessDoesNotReadIsItsBacklog() {
        start("exec cat"); // no child that the shell starts after the signal
        node.pause();
        for (int i = 0; i < 10; i++) {
            node.expect(message(i, "x".repeat(1_000_000)), loop.now());
        }
        Node.Load backlog = node.backlog(); // the pipe holds less than one of them
        assertTrue(backlog.messages() >= 9 && backlog.characters() >= 9_000_000, backlog.toString());
        assertTrue(node.unread().count() >= 9);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            read -r line; echo '{}' | ended by itself after answering init; a node reads stdin until it is killed
            true                    | ended by itself without answering init; a node reads stdin until it is killed
            exit 4                  | exited with status 4
            kill -SEGV $$           | exited with status 139, a segmentation fault
            """)
    void aNodeThatEndsIsToldWhatANodeDoes(String program, String crash) throws Exception {
        start(program);
        node.expect(message(1, ""), loop.now());
        Await.until("the node has crashed", () -> node.exit().map(Exit::toString).equals(Optional.of(crash)));
    }

    /** Nobody takes what it has read, because the loop does not run. */
    @Test
    void noThreadWaitsForALoopThatHasStopped() throws Exception {
        start("while echo y; do :; done");
        Await.until("a thread waits", () -> threads().anyMatch(thread -> thread.getState() == Thread.State.WAITING
                && thread.getName().endsWith("stdout")));
        List<Thread> threads = threads().toList();
        node.kill();
        for (Thread thread : threads) {
            assertTrue(thread.join(Duration.ofSeconds(PATIENCE_SECONDS)), thread + " waits for ever");
        }
    }

    private Stream<Thread> threads() {
        return Thread.getAllStackTraces().keySet().stream().filter(thread -> thread.getName().startsWith(id));
    }

    @Tag("slow")
    @Test
    void aPauseStopsAWrapperAndTheProgramBelowIt() throws Exception {
        start("echo $$ >&2; sh -c 'echo $$ >&2; read line; exit'; exit $?");
        Await.until("two lines are logged", () -> logged.size() == 2);
        node.pause();
        // A process obeys a signal only when it gets a processor.
        Await.until("the processes have stopped", () -> states(logged).equals(Set.of("T")));
        node.resume();
        Await.until("the processes go on", () -> states(logged).equals(Set.of("S")));
    }

    /** The states of these processes: T for stopped, S for waiting. */
    private static Set<String> states(List<String> pids) {
        Shell.assumeThereIs("ps");
        String states = Shell.in(Shell.home()).run("", "ps", "-o", "state=", "-p", String.join(",", pids)).out();
        return Arrays.stream(states.split("\\s+")).collect(Collectors.toSet());
    }

    /**
     * Each child of the first one is started by a shell that ends at once, and so it leaves the tree of the node's
     * process. The second one ends before it is killed.
     */
    @Tag("slow")
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            trap '' TERM; i=0; while [ $((i += 1)) -le 200 ]; do (sleep 3600 & echo $! >&2); done; sleep 3600 | 200
            sleep 3600 & echo $! >&2                                                                          | 1
            """)
    void whatANodeHasStartedDoesNotOutliveIt(String command, int children) throws Exception {
        assumeTrue(Files.exists(Path.of("/proc/self/environ")), "only Linux tells what has left a process's tree");
        start(command);
        Await.until("the children have started",
                () -> logged.size() == children && (children > 1 || node.exit().isPresent()));
        List<ProcessHandle> started = logged.stream().map(pid -> ProcessHandle.of(Long.parseLong(pid)).orElseThrow())
                .toList();
        node.kill();
        started.forEach(child -> child.onExit().orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS).join());
    }
}
