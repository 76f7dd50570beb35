import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A broadcast that times out gets the advice to reply first, but only if its own handler waited for a peer. */
class WaitingHandlerTest {

    private static final String ADVICE = "Reply first, and pass the value on in ";

    private static final String SCRIPT =
            """
            //JAVA 25+
            //DEPS tools.jackson.core:jackson-databind:3.3.1
            //SOURCES %s
            record Topology() {}
            record TopologyOk() {}
            record Broadcast(long message) {}
            record BroadcastOk() {}
            record Read() {}
            record ReadOk(Set<Long> messages) {}
            record Add(long element) {}
            record News(long message) {}
            record NewsOk() {}
            record Hint() {}
            record Ack() {}
            record Ignored() {}
            Set<Long> values = new HashSet<>();
            boolean isAcked;
            NewsOk tell(Maelstrom.Node node, String peer, long pauseMillis) {
                while (true) {
                    try {
                        return node.rpc(peer, new News(1), NewsOk.class, 100);
                    } catch (Maelstrom.RpcError e) {
                        if (pauseMillis > 0) node.sleep(pauseMillis);
                    }
                }
            }
            void main() {
                Maelstrom.serve(node -> {
                    node.on(Topology.class, _ -> new TopologyOk());
                    node.on(Read.class, _ -> new ReadOk(values));
                    node.on(News.class, _ -> new NewsOk());
                    node.on(Add.class, _ -> tell(node, "n1", 0));
                    node.on(Ignored.class, _ -> null);
                    node.hear(Hint.class, (_, from) -> node.send(from, new Ack()));
                    node.hear(Ack.class, (_, _) -> isAcked = true);
                    node.on(Broadcast.class, request -> {
                        %s
                        return new BroadcastOk();
                    });
                });
            }
            """;

    /** Confirms a value to its client once n1 has confirmed it. With the argument "mute", it confirms nothing. */
    private static final String PYTHON =
            """
            #!/usr/bin/env python3
            import json, sys
            def send(src, dest, **body):
                print(json.dumps({"src": src, "dest": dest, "body": body}), flush=True)
            def reply(request, **fields):
                body = request["body"]
                send(request["dest"], request["src"], type=body["type"] + "_ok", in_reply_to=body["msg_id"], **fields)
            for line in sys.stdin:
                message = json.loads(line)
                kind = message["body"]["type"]
                if kind == "broadcast":
                    waiting = message
                    send(message["dest"], "n1", type="news", msg_id=1)
                elif kind == "news_ok":
                    reply(waiting)
                elif kind == "read":
                    reply(message, messages=[])
                elif kind != "news" or "mute" not in sys.argv:
                    reply(message)
            """;

    /** Asks one peer after the other, each until it confirms, and only then replies. */
    private static final String PYTHON_WITH_RETRIES =
            """
            #!/usr/bin/env python3
            import itertools, json, queue, sys, threading
            ids, replies = itertools.count(1), queue.Queue()
            def send(src, dest, **body):
                print(json.dumps({"src": src, "dest": dest, "body": body}), flush=True)
            def handle(request):
                body = request["body"]
                for peer in ["n1", "n2"] if body["type"] == "broadcast" else []:
                    while True:
                        send("n0", peer, type="news", msg_id=next(ids))
                        try:
                            replies.get(timeout=1)
                            break
                        except queue.Empty:
                            pass
                fields = {"messages": []} if body["type"] == "read" else {}
                send(request["dest"], request["src"], type=body["type"] + "_ok", in_reply_to=body["msg_id"], **fields)
            for line in sys.stdin:
                message = json.loads(line)
                if "in_reply_to" in message["body"]:
                    replies.put(message)
                else:
                    threading.Thread(target=handle, args=(message,), daemon=True).start()
            """;

    private static final String PARTITION = "1.5 s  cut n0 | n1\n";
    private static final String BROADCAST = "2.0 s  n0 broadcast 1\n";

    @TempDir private Path folder;

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "tell(node, \"n1\", 0);",
                "tell(node, \"n1\", 900);",
                "node.rpc(\"n1\", new News(1), NewsOk.class);",
                "node.forward(\"n1\", new News(1), NewsOk.class);",
                "node.together(node.peers(), peer -> tell(node, peer, 0));",
                "node.gather(node.peers(), peer -> tell(node, peer, 900), all -> !all.isEmpty());",
                "while (!isAcked) { node.send(\"n1\", new Hint()); node.sleep(100); }",
                "node.send(\"n1\", new Hint()); node.waitUntil(() -> isAcked, 60_000);"
            })
    void anyWayOfWaitingForAPeerGetsTheAdvice(String handler) throws IOException {
        String out = failure(script(handler), "broadcast", PARTITION + BROADCAST);
        assertTrue(out.contains("The handler was waiting for n1. " + ADVICE + "node.after(0, …)."), out);
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "node.after(0, () -> tell(node, \"n1\", 0)); node.sleep(60_000);",
                "node.after(0, () -> tell(node, \"n1\", 0)); if (!isAcked) return null;",
                "node.after(0, () -> tell(node, \"n1\", 0));"
                        + "while (!isAcked) { node.linKv().readOr(\"x\", 0); node.sleep(100); }",
                "node.after(0, () -> node.withLock(1, () -> tell(node, \"n1\", 0)));"
                        + "node.sleep(1); node.withLock(1, () -> 1);",
                "while (!isAcked) node.sleep(100);"
            })
    void aHandlerThatWaitsForSomethingElseGetsNone(String handler) throws IOException {
        assertNoAdvice(failure(script(handler), "broadcast", PARTITION + BROADCAST));
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "for (String peer : node.peers()) {"
                        + "isAcked = false; node.send(peer, new Hint()); node.waitUntil(() -> isAcked, 500); }",
                "if (values.add(request.message())) node.peers().forEach(p -> node.rpc(p, request, BroadcastOk.class));"
            })
    void slowPeersAreEnoughWithoutAFault(String handler) throws IOException {
        String out = MaelstromCommand.run(folder, "challenge", "3d", script(handler), "--seed", "1").out();
        assertTrue(out.contains(ADVICE), out);
    }

    @Tag("slow")
    @Test
    void anotherWorkloadGetsNone() throws IOException {
        assertNoAdvice(failure(script(""), "g-set", PARTITION + "2.0 s  n0 add 1\n"));
    }

    @Tag("slow")
    @Test
    void theQuietRunGetsItUnlessTheLevelKillsNodes() throws IOException {
        String node = script("node.rpc(node.peers().getFirst(), new Ignored(), NewsOk.class, 60_000);");
        String out = MaelstromCommand.run(folder, "challenge", "3b", node, "--seed", "1").out();
        assertTrue(out.contains(ADVICE), out);

        String durable = MaelstromCommand.run(folder, "challenge", "8", node, "--seed", "1").out();
        assertTrue(durable.contains("the handler still waits"), durable);
        assertNoAdvice(durable);
    }

    @Tag("slow")
    @Tag("real")
    @Test
    void anotherLanguageGetsItInGeneralWords() throws IOException {
        String out = failure(python(PYTHON), "broadcast", PARTITION + BROADCAST);
        assertTrue(out.contains(ADVICE + "the background."), out);
        assertFalse(out.contains("node.after"), out);
    }

    @Tag("real")
    @Tag("slow")
    @Test
    void aCallThatFollowsARetryBelongsToTheRequest() throws IOException {
        String steps = "1.5 s  cut n0 | n1 n2\n" + BROADCAST + "2.4 s  heal\n2.5 s  cut n0 n1 | n2\n";
        String out = failure(python(PYTHON_WITH_RETRIES), "broadcast", "n0,n1,n2", steps);
        assertTrue(out.contains("n2 had not confirmed it yet"), out);
    }

    @Tag("real")
    @Tag("slow")
    @Test
    void aNodeThatAnswersNobodyGetsNone() throws IOException {
        assertNoAdvice(failure(python(PYTHON) + " mute", "broadcast", BROADCAST));
    }

    private static void assertNoAdvice(String out) {
        assertFalse(out.contains(ADVICE), out);
    }

    private String script(String handler) throws IOException {
        Files.writeString(
                folder.resolve("node.java"), SCRIPT.formatted(Shell.home().resolve("lib/Maelstrom.java"), handler));
        return "node.java";
    }

    private String python(String source) throws IOException {
        Shell.assumeThereIs("python3");
        Files.writeString(folder.resolve("node.py"), source);
        return "python3 node.py";
    }

    /** Returns the output of a scenario on two nodes, whose only request must fail. */
    private String failure(String program, String workload, String steps) throws IOException {
        return failure(program, workload, "n0,n1", steps);
    }

    private String failure(String program, String workload, String nodes, String steps) throws IOException {
        String options = "test -w " + workload + " --nodes " + nodes + " --availability total --seed 1";
        Files.writeString(folder.resolve("one.scenario"), options + "\n----\n" + steps);
        Shell.Result result = MaelstromCommand.run(folder, "test", "--scenario", "one.scenario", "--bin", program);
        assertEquals(1, result.status(), result::toString);
        return result.out();
    }
}
