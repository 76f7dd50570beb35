import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.report.explain.Explanation;
import bench.report.explain.ExplanationFile;
import bench.report.explain.trace.Flow;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.Trace.Step;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the trace of a scenario shows, whether that passes or fails. */
@Tag("slow")
class ScenarioTraceTest {

    private static final String SOLUTION = Shell.home().resolve("broadcast.java").toString();
    private static final String FLOODING = Shell.home().resolve("lib/examples/flooding.java").toString();

    @TempDir private Path folder;
    private String printed;

    private Trace trace(int status, String bin, String options, String steps) throws IOException {
        Files.writeString(folder.resolve("a.scenario"), "test " + options + " --seed 1\n----\n" + steps);
        Shell.Result run = MaelstromCommand.run(folder, "test", "--scenario", "a.scenario", "--bin", bin);
        assertEquals(status, run.status(), run::toString);
        printed = run.out();
        Path stored = folder.resolve("store/current");
        return ExplanationFile.readPass(stored)
                .map(Explanation::trace)
                .orElse(ExplanationFile.read(stored).firstTrace());
    }

    private String echoScript(String start, String handler) throws IOException {
        Files.writeString(
                folder.resolve("node.java"),
                """
                //JAVA 25+
                //DEPS tools.jackson.core:jackson-databind:3.3.1
                //SOURCES %s
                record Echo(String echo) {}
                record EchoOk(String echo) {}
                void main() {
                    Maelstrom.serve(node -> {
                        %s
                        node.on(Echo.class, request -> { %s return new EchoOk(request.echo()); });
                    });
                }
                """
                        .formatted(Shell.home().resolve("lib/Maelstrom.java"), start, handler));
        return "node.java";
    }

    private static List<Step> steps(Trace trace, String text) {
        return trace.steps().stream().filter(step -> step.wording().text().contains(text)).toList();
    }

    private static Flow flow(Step step) {
        return step.flow().orElseThrow();
    }

    @Test
    void aPassShowsTheDroppedMessageAndItsRepairButFewOfTheRounds() throws IOException {
        Trace trace =
                trace(
                        0,
                        SOLUTION,
                        "-w broadcast --nodes n0,n1",
                        """
                        2 s  cut n0 | n1
                        2.5 s  n1 broadcast 7
                        3 s  heal
                        13 s  n0 read nil :final?
                        """);
        List<Step> gossip = steps(trace, "gossip");
        assertEquals(Flow.Fate.LOST, flow(gossip.getFirst()).fate(), printed);
        assertTrue(
                gossip.get(1).execution().changes().contains("n0.values: +7")
                        && gossip.get(1).execution().source().isPresent(),
                printed);
        assertTrue(trace.messageCount() > 200 && trace.steps().size() < 20, printed);
        assertTrue(printed.matches("(?s).*dropped by the partition.*Everything looks good.*"), printed);
    }

    /** The stream makes the node's state opaque, as that of a process is. */
    @Test
    void withoutFieldsAMessageIsFoldedOnlyIfItRepeatsTheLastOne() throws IOException {
        String node =
                echoScript(
                        """
                        record State(long phase) {}
                        var opaque = new ByteArrayOutputStream();
                        node.hear(State.class, (_, _) -> opaque.write(1));
                        long[] echoes = {0};
                        if (node.id().equals("n0")) node.every(100, () -> node.send("n1", new State(echoes[0] % 2)));
                        """,
                        "echoes[0]++;");
        Trace trace =
                trace(
                        0,
                        node,
                        "-w echo --nodes n0,n1",
                        """
                        3.05 s  n0 echo "a"
                        5.05 s  n0 echo "b"
                        7.01 s  kill n1
                        7.02 s  restart
                        8.05 s  n0 echo "c"
                        """);
        assertEquals(
                List.of("state phase=0", "state phase=1", "state phase=0", "state phase=0"),
                steps(trace, "phase").stream().limit(4).map(each -> each.wording().text()).toList(),
                printed);
    }

    @Test
    void withoutFieldsAHeartbeatHasOneExampleThatArrivesAndOneThatIsLost() throws IOException {
        String node =
                echoScript(
                        """
                        record Beat(long round) {}
                        var opaque = new ByteArrayOutputStream();
                        node.hear(Beat.class, (_, _) -> opaque.write(1));
                        long[] rounds = {0};
                        node.every(100, () -> node.peers().forEach(peer -> node.send(peer, new Beat(rounds[0]++))));
                        """,
                        "");
        Trace trace =
                trace(
                        0,
                        node,
                        "-w echo --nodes n0,n1,n2",
                        """
                        2 s  cut n0 | n1 n2
                        3.02 s  n0 echo "a"
                        4 s  heal
                        6.02 s  n1 echo "b"
                        """);
        assertEquals(
                2, steps(trace, "beat").stream().filter(step -> step.kind() != Trace.Kind.PERIODIC).count(), printed);
    }

    @Test
    void aTurnThatOverwritesAFileIsNotFolded() throws IOException {
        String node =
                echoScript(
                        """
                        record Tick() {}
                        int[] ticks = {0};
                        node.hear(Tick.class, (_, _) -> {
                            try {
                                Files.writeString(node.disk().resolve("phase"), "" + ++ticks[0] / 20);
                            } catch (IOException e) {
                                throw new UncheckedIOException(e);
                            }
                        });
                        if (node.id().equals("n0")) node.every(100, () -> node.send("n1", new Tick()));
                        """,
                        "");
        Trace trace = trace(0, node, "-w echo --nodes n0,n1", "4.05 s  n0 echo \"a\"\n");
        assertTrue(
                steps(trace, "tick").stream()
                        .flatMap(step -> step.execution().changes().stream())
                        .anyMatch(change -> change.contains("+20")),
                printed);
    }

    @Test
    void aMailboxAndAHeartbeatAddNoSteps() throws IOException {
        Files.writeString(
                folder.resolve("actor.java"),
                """
                final BlockingQueue<String> mailbox = new ArrayBlockingQueue<>(9);
                long beats;
                void main() throws Exception {
                    Executors.newScheduledThreadPool(1)
                            .scheduleAtFixedRate(() -> mailbox.add(""), 1, 1, TimeUnit.SECONDS);
                    Thread.startVirtualThread(() -> Stream.generate(IO::readln).forEach(mailbox::add));
                    while (true) {
                        String line = mailbox.take();
                        if (line.isEmpty()) beats++;
                        else IO.println(line.replace("src", "@").replace("dest", "src").replace("@", "dest")
                                .replace("msg_id", "in_reply_to").replaceFirst("(type.:.[a-z]+)", "$1_ok")
                                .replaceAll(",.node_id.:.n0.|,.node_ids.:[^]]*]", "").replace("right", "wrong"));
                    }
                }
                """);
        Trace trace = trace(1, "actor.java", "-w echo --nodes n0", "30.5 s  n0 echo \"right\"\n");
        assertTrue(trace.steps().size() <= 4 && !printed.contains("n0.mailbox"), printed);
        assertTrue(printed.contains("n0.beats: 1 → … → 29"), printed);
    }

    @Test
    void aLongPassHasNoSteps() throws IOException {
        assertEquals(
                Trace.NONE,
                trace(
                        0,
                        FLOODING,
                        "-w broadcast --nodes n0",
                        IntStream.range(2, 30)
                                .mapToObj("%d s  n0 broadcast %<d\n%<d.5 s  n0 read nil\n"::formatted)
                                .collect(Collectors.joining())));
    }

    @Test
    void aMessageSaysThatItLeftBeforeAChangeAndAClientHasOneNameOfItsOwn() throws IOException {
        Trace trace =
                trace(
                        0,
                        FLOODING,
                        "-w broadcast --nodes A,C --latency 100",
                        """
                        2 s  A broadcast 1
                        2.05 s  A broadcast 2
                        12 s  C read nil :final?
                        """);
        int second = trace.steps().indexOf(steps(trace, "broadcast message=2").getFirst()) + 1;
        assertEquals(List.of(second, 0), steps(trace, "news").stream().map(it -> flow(it).sentBefore()).toList());
        assertTrue(printed.contains("(sent before step " + second + ")"), printed);
        assertEquals(List.of("B", "B", "D"), List.copyOf(new TreeMap<>(trace.clients()).values()));
    }

    @Test
    void theDelaysBeforeAFailedInitAreShown() throws IOException {
        Trace trace =
                trace(
                        255,
                        echoScript("node.linKv().write(\"started\", 1);", ""),
                        "-w echo --nodes n0",
                        """
                        2 s  kill n0
                        3 s  restart
                        20 s  n0 echo "a"
                        delay n0 -> lin-kv #2 until 4 s
                        delay lin-kv -> n0 #2 until 9 s
                        """);
        assertEquals(
                List.of(Flow.Fate.DELIVERED, Flow.Fate.LATE, Flow.Fate.IN_FLIGHT),
                steps(trace, "write").stream().map(step -> flow(step).fate()).toList(),
                printed);
        assertEquals(Trace.Role.FAILURE, steps(trace, "error 13").getFirst().role());
    }

    @Test
    void theLogOfAStepIsOneEntryWithoutCopiesOfMessages() throws IOException {
        Trace trace =
                trace(
                        0,
                        echoScript(
                                "",
                                """
                                System.err.println("wire {\\n  type: 'echo',\\n  echo: 'a'\\n}");
                                System.err.println("state {\\n  size: 3\\n}\\nsuspicious {type: echo}");
                                System.err.println("wire {type: echo_ok, echo: a}");
                                """),
                        "-w echo --nodes n0",
                        "2 s  n0 echo \"a\"\n");
        assertEquals(
                List.of("logs: state { size: 3 } ¶ suspicious {type: echo}"),
                steps(trace, "logs:").stream().map(each -> each.wording().text()).toList());
    }

    /** A process does not tell for which request it goes on after a sleep. */
    @Tag("real")
    @Test
    void aRequestOfTheProofHasAllItsCallsAlsoInALargeRun() throws IOException {
        Shell.assumeThereIs("cc");
        Shell.assumeThereIs("python3");
        Files.writeString(
                folder.resolve("node.py"),
                """
                import json, sys, time
                def send(dest, **body):
                    print(json.dumps({"src": "n0", "dest": dest, "body": body}), flush=True)
                for line in sys.stdin:
                    message = json.loads(line)
                    body = message["body"]
                    for attempt in range(20 if body.get("message") == 99 else 0):
                        send("lin-kv", type="cas", key="k", to=attempt, msg_id=attempt, **{"from": 0})
                        sys.stdin.readline()
                        time.sleep(0.01)
                    result = {"messages": [1]} if body["type"] == "read" else {}
                    send(message["src"], type=body["type"] + "_ok", in_reply_to=body["msg_id"], **result)
                """);
        Trace trace =
                trace(
                        1,
                        "python3 node.py",
                        "-w broadcast --nodes n0 --require safety",
                        IntStream.range(2, 20)
                                        .mapToObj("%d s  n0 broadcast 1\n%<d.5 s  n0 read nil\n"::formatted)
                                        .collect(Collectors.joining())
                                + "20 s  n0 broadcast 99\n31 s  n0 read nil :final?\n");
        assertEquals(Trace.Extent.SELECTION, trace.extent());
        assertEquals(20, printed.lines().filter(row -> row.contains("⇒ error 20")).count(), printed);
    }
}
