import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The hops of a slow value name the line that it has waited for. Each node here gossips every 700 ms. */
@Tag("slow")
@Tag("real")
class HopWaitsTest {
    private static final String SCRIPT =
            """
            //DEPS tools.jackson.core:jackson-databind:3.3.1
            //SOURCES %s
            record Topology() {}
            record TopologyOk() {}
            record Broadcast(int message) {}
            record BroadcastOk() {}
            record Read() {}
            record ReadOk(Set<Integer> messages) {}
            record Gossip(Set<Integer> values) {}
            record Ping() {}
            Set<Integer> seen = new HashSet<>();
            String peer;
            void gossip(Maelstrom.Node node) {
                node.send(peer, new Gossip(seen));
            }
            void main() { Maelstrom.serve(node -> {
                peer = node.peers().getFirst();
                node.on(Broadcast.class, request -> { seen.add(request.message()); return new BroadcastOk(); });
                node.on(Read.class, _ -> new ReadOk(seen));
                node.on(Topology.class, _ -> new TopologyOk());
                node.hear(Gossip.class, (gossip, _) -> seen.addAll(gossip.values()));
                node.on(Ping.class, ping -> { node.sleep(900); return ping; });
                %s
            }); }
            """;
    private static final String PYTHON =
            """
            #!/usr/bin/env python3
            import json, sys, threading, time
            seen = set()
            def send(dest, **body):
                sys.stdout.write(json.dumps({"src": me, "dest": dest, "body": body}) + "\\n")
                sys.stdout.flush()
            def gossip():
                send("n1" if me == "n0" else "n0", type="gossip", values=sorted(seen))
            def sleep():
                while True:
                    time.sleep(0.7)
                    gossip()
            def timer():
                gossip()
                threading.Timer(0.7, timer).start()
            for line in sys.stdin:
                message = json.loads(line)
                me, body = message["dest"], message["body"]
                seen.update([body["message"]] if "message" in body else body.get("values", []))
                if body["type"] == "topology":
                    threading.Thread(target=%s, daemon=True).start()
                if "msg_id" in body:
                    fields = {"messages": sorted(seen)} if body["type"] == "read" else {}
                    send(message["src"], type=body["type"] + "_ok", in_reply_to=body["msg_id"], **fields)
            """;
    private static final String JAVASCRIPT =
            """
            #!/usr/bin/env node
            const seen = new Set();
            let me;
            const send = (dest, body) => console.log(JSON.stringify({ src: me, dest, body }));
            const gossip = () => send(me === "n0" ? "n1" : "n0", { type: "gossip", values: [...seen] });
            setInterval(() => {}, 100);
            async function start() {
              %s
            }
            require("readline").createInterface({ input: process.stdin }).on("line", line => {
              const { src, dest, body } = JSON.parse(line);
              me = dest;
              if (body.type === "gossip") return body.values.forEach(value => seen.add(value));
              if (body.type === "topology") start();
              if (body.type === "broadcast") seen.add(body.message);
              const messages = body.type === "read" ? [...seen] : undefined;
              send(src, { type: body.type + "_ok", in_reply_to: body.msg_id, messages });
            });
            """;
    private static final String GO =
            """
            package main
            import ("encoding/json"; "os"; "sync"; "time")
            type object = map[string]any
            var (lock sync.Mutex; me string; own, others = []int{}, []int{})
            func send(dest string, body object) {
                json.NewEncoder(os.Stdout).Encode(object{"src": me, "dest": dest, "body": body})
            }
            func gossip() {
                %s
                    lock.Lock()
                    send(map[string]string{"n0": "n1", "n1": "n0"}[me], object{"type": "gossip", "values": own})
                    lock.Unlock()
                }
            }
            func main() {
                for in := json.NewDecoder(os.Stdin); ; {
                    var m struct { Src, Dest string; Body struct { Type string; Msg_id, Message int; Values []int } }
                    if in.Decode(&m) != nil { return }
                    lock.Lock()
                    reply := object{"type": m.Body.Type + "_ok", "in_reply_to": m.Body.Msg_id}
                    switch me = m.Dest; m.Body.Type {
                    case "topology": go gossip()
                    case "broadcast": own = append(own, m.Body.Message)
                    case "gossip": others = m.Body.Values
                    case "read": reply["messages"] = append(others, own...)
                    }
                    if m.Body.Type != "gossip" { send(m.Src, reply) }
                    lock.Unlock()
                }
            }
            """;

    @TempDir private Path folder;

    /** Asserts that each hop names this waker, and the line with this code, which is listed. */
    private void assertWaitsFor(String waker, String code, String file, String source) throws IOException {
        Files.writeString(folder.resolve(file), source).toFile().setExecutable(true);
        Shell.Result result =
                MaelstromCommand.run(
                        folder,
                        ("test -w broadcast --engine sim --node-count 2 --seed 1 "
                                        + "--time-limit 3 --rate 30 --latency 10 --max-latency 200 --bin "
                                        + file)
                                .split(" "));
        String screen = result.out() + result.err();
        long line = 1 + source.lines().takeWhile(text -> !text.contains(code)).count();
        List<String> hops =
                screen.replaceAll(",\n +", ", ")
                        .lines() // a long cell takes two rows
                        .filter(row -> row.matches(".* n\\d → n\\d +gossip .*"))
                        .toList();
        assertFalse(hops.isEmpty(), screen);
        hops.forEach(hop -> assertTrue(hop.endsWith("  " + waker + ", line " + line), screen));
        assertTrue(screen.lines().anyMatch(row -> row.contains(line + " | ") && row.contains(code)), screen);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
"""
a timer                 | node.every(700, () -> gossip(node)); node.sleep(60_000);
node.sleep              | node.sleep(700);
the timeout of node.rpc | try { node.rpc(peer, new Ping(), Ping.class, 700); } catch (Exception e) { }
""")
    void inAScript(String waker, String wait) throws IOException {
        assertWaitsFor(
                waker,
                wait,
                "node.java",
                SCRIPT.formatted(
                        Shell.home().resolve("lib/Maelstrom.java"),
                        "node.after(1, () -> { while (true) {\n" + wait + "\ngossip(node); } });"));
    }

    /** A short period begins only when the round's rpc has ended, so a shorter period would not help. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "node.every(50, () -> node.together(node.peers(), _ -> { %s return 0; }));",
                "node.every(50, () -> { %s });",
                "node.after(1, () -> { while (true) { node.sleep(50); %s } });"
            })
    void theLongestWaitOfARoundIsNamed(String round) throws IOException {
        String rpc = "node.rpc(peer, new Ping(), Ping.class, 2_000);";
        String code = round.formatted("gossip(node);\n" + rpc + "\n");
        assertWaitsFor(
                "node.rpc", rpc, "node.java", SCRIPT.formatted(Shell.home().resolve("lib/Maelstrom.java"), code));
    }

    @ParameterizedTest
    @CsvSource({"sleep, time.sleep", "timer, threading.Timer"})
    void inPython(String function, String wait) throws IOException {
        Python.assumeSimulated();
        assertWaitsFor("a timer", wait, "node.py", PYTHON.formatted(function));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "setInterval(gossip, 700);",
                "for (;; gossip()) await new Promise(wake => setTimeout(wake, 700));",
                "for (;; gossip()) await require('timers/promises').setTimeout(700);"
            })
    void inJavaScript(String wait) throws IOException {
        Python.assumeSimulated();
        Shell.assumeThereIs("node");
        assertWaitsFor("a timer", wait, "node.js", JAVASCRIPT.formatted(wait));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "for { time.Sleep(700 * time.Millisecond)",
                "for range time.NewTicker(700 * time.Millisecond).C {"
            })
    void inGo(String wait) throws IOException {
        Shell.assumeThereIs("go");
        assertWaitsFor("a timer", wait, "node.go", GO.formatted(wait));
    }
}
