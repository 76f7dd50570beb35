import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.report.explain.ExplanationFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A failure on the simulator points to lines of the program, in each language that can report its stacks. */
@Tag("real")
class SourceLinesTest {

    private static final String LOST_IN_A_PARTITION =
            """
            test -w broadcast --nodes n0,n1 --seed 1
            ----
            1.1 s  cut n0 | n1
            1.2 s  n0 broadcast 7
            2 s  heal
            3 s  n1 read nil :final?
            """;

    private static final String TWO_ECHOES =
            """
            test -w echo --nodes n0 --seed 1
            ----
            1.1 s  n0 echo "a"
            1.2 s  n0 echo "b"
            """;

    /** A thread for each request, and one that writes. BODY stands for the handler of echo. */
    private static final String PYTHON_ECHO =
            """
            import json, os, queue, sys, threading
            lock, outbox = threading.Lock(), queue.Queue()
            def write():
                while True:
                    print(json.dumps(outbox.get()), flush=True)
            def reply(request, **body):
                body["in_reply_to"] = request["body"]["msg_id"]
                outbox.put({"src": request["dest"], "dest": request["src"], "body": body})
            def on_init(request):
                reply(request, type="init_ok")
            def on_echo(request):
                BODY
            threading.Thread(target=write).start()
            for line in sys.stdin:
                request = json.loads(line)
                threading.Thread(target=globals()["on_" + request["body"]["type"]], args=[request]).start()
            """;

    @TempDir private Path folder;
    private JsonResult lastRun;

    private String run(String scenario, String bin) throws IOException {
        Files.writeString(folder.resolve("run.scenario"), scenario);
        lastRun =
                JsonResult.of(
                        arguments -> MaelstromCommand.runImpatiently(Shell.in(folder), arguments),
                        "test",
                        "--scenario",
                        "run.scenario",
                        "--bin",
                        bin);
        return lastRun.output().out();
    }

    private void assertNoSourceLines(String reason) {
        String note = lastRun.finding("no-source-lines").get("title").asString();
        assertTrue(note.contains(reason) && lastRun.output().out().contains(note), lastRun::toString);
    }

    private String runPythonEcho(String body) throws IOException {
        Python.assumeSimulated();
        Files.writeString(folder.resolve("node.py"), PYTHON_ECHO.replace("BODY", body.indent(4).strip()));
        return run(TWO_ECHOES, "python3 node.py");
    }

    /** A node whose handler is not named after its message. */
    private static String unnamedHandler(String body) {
        return PYTHON_ECHO
                .replace("on_echo", "wrong")
                .replace("for line in", "globals()['on_' + 'echo'] = wrong\nfor line in")
                .replace("BODY", body);
    }

    /** Asserts that the output has this sentence, followed by the place of the file's first line with this code. */
    private static void assertNames(String out, String sentence, Path file, String code) throws IOException {
        List<String> lines = Files.readAllLines(file);
        int line =
                1 + IntStream.range(0, lines.size()).filter(i -> lines.get(i).contains(code)).findFirst().orElseThrow();
        assertTrue(
                out.lines().anyMatch(text -> text.contains(sentence) && text.contains(file.getFileName() + ":" + line)),
                out);
        assertTrue(out.lines().anyMatch(text -> text.contains(line + " | ") && text.contains(code)), out);
    }

    @Test
    void aScriptShowsTheSenderAndTheStoredRunKeepsThem() throws IOException {
        Path script = Shell.home().resolve("lib/examples/flooding.java");
        String out = run(LOST_IN_A_PARTITION, script.toString());
        assertNames(out, "n0 → n1", script, "node.send(peer");

        Path run = folder.resolve("store/latest");
        assertEquals(2, ExplanationFile.read(run).errors().getFirst().source().size());
        Files.delete(run.resolve("report.html"));
        MaelstromCommand.run(Shell.in(folder).with("BROWSER", "true"), "report");
        assertTrue(Files.readString(run.resolve("report.html")).contains("node.hear(News.class"));
    }

    /** With this seed, n0 starts last. */
    @Tag("slow")
    @Test
    void aReplayDrawsTheSameRandomNumbersWhicheverNodeStartsFirst() throws IOException {
        Python.assumeSimulated();
        Files.writeString(
                folder.resolve("node.py"),
                PYTHON_ECHO.replace("BODY", "reply(request, type='echo_ok', echo=os.urandom(8).hex())"));
        String scenario = "test -w echo --nodes n0,n1,n2 --seed 1\n----\n1.1 s  n0 echo \"a\"\n";
        String out = run(scenario, "python3 node.py");
        assertFalse(out.contains("differed"), out);
        assertNames(out, "A → n0", folder.resolve("node.py"), "os.urandom");
    }

    @Tag("slow")
    @Test
    void aLongScenarioThatPassesIsNotReplayed() throws IOException {
        String requests =
                IntStream.range(2, 51).mapToObj("%d s  n0 echo \"a\"\n"::formatted).collect(Collectors.joining());
        String out = run(TWO_ECHOES + requests, Shell.home().resolve("echo.java").toString());
        assertNoSourceLines("more than 50 requests");
        assertTrue(out.contains("A → n0") && !out.contains("echo.java:"), out);
    }

    @Tag("slow")
    @Test
    void aJarWithoutItsSourcesShowsFieldsAndSaysWhyItHasNoLines() throws IOException {
        ProgramKind.JAR.install(folder);
        Files.move(folder.resolve("src"), folder.resolve(".hidden"));
        String out = run(LOST_IN_A_PARTITION, "node.jar");
        assertTrue(out.contains("n0.MEMORY.elements: +7"), out);
        assertNoSourceLines("source files");
    }

    @Tag("slow")
    @Test
    void aLongRunShowsTheLinesOfItsStart() throws IOException {
        Path script = Shell.home().resolve("lib/examples/flooding.java");
        String out =
                MaelstromCommand.run(
                                folder,
                                "test",
                                "--engine",
                                "sim",
                                "--once",
                                "-w",
                                "broadcast",
                                "--bin",
                                script.toString(),
                                "--node-count",
                                "25",
                                "--time-limit",
                                "10",
                                "--rate",
                                "100",
                                "--nemesis",
                                "partition",
                                "--seed",
                                "1")
                        .out();
        assertTrue(Files.readAllLines(folder.resolve("store/latest/journal.jsonl")).size() > 20_000);
        assertNames(out, "→", script, "node.send(peer");
    }

    @Tag("slow")
    @Test
    @EnabledOnOs(OS.LINUX)
    void aFloodShowsTheLineThatSendsMost() throws IOException {
        Python.assumeSimulated();
        Path program =
                Files.writeString(
                        folder.resolve("node.py"),
                        """
                        import json, sys
                        def send(dest, **body):
                            print(json.dumps({"src": "n0", "dest": dest, "body": body}), flush=True)
                        for request in map(json.loads, sys.stdin):
                            if request["body"]["type"] == "init":
                                send(request["src"], type="init_ok", in_reply_to=request["body"]["msg_id"])
                            else:
                                send("n0", type="again")
                        """);
        assertNames(run(TWO_ECHOES, "python3 node.py"), "to n0 at", program, "again");
    }

    @Tag("slow")
    @Test
    @EnabledOnOs(OS.LINUX)
    void aCrashShowsTheLineAtTheEndOfItsLog() throws IOException {
        Python.assumeSimulated();
        Path program =
                Files.writeString(
                        folder.resolve("node.py"),
                        Python.ECHO.replace(
                                "    print(", "    if 'echo' in body: json.loads(body['echo'])\n    print("));
        assertNames(run(TWO_ECHOES, "python3 node.py"), "log points", program, "if 'echo' in body");
    }

    @Tag("slow")
    @Test
    void aCrashDeepInJavasLibraryShowsTheProgramsFrame() throws IOException {
        Path program =
                Files.writeString(
                        folder.resolve("Deep.java"),
                        """
                        import java.util.*;
                        public class Deep {
                            public static void main(String[] args) {
                                new Scanner(System.in).nextLine();
                                Comparator<String> order = Comparator.naturalOrder();
                                for (int i = 0; i < 100; i++) {
                                    order = order.thenComparing(Comparator.naturalOrder());
                                }
                                order.compare(null, "a");
                            }
                        }
                        """);
        String out = run(TWO_ECHOES, "Deep.java");
        assertNames(out, "log points", program, "order.compare(");
        assertTrue(out.contains("Deep.main(Deep.java:9)"), out);
    }

    @Tag("slow")
    @Test
    @EnabledOnOs(OS.LINUX)
    void aMessageToNobodyShowsTheLineThatSentIt() throws IOException {
        String out = runPythonEcho("print(json.dumps({'src': 'n0', 'dest': 'n9', 'body': {}}), flush=True)");
        assertNames(out, "n0 printed", folder.resolve("node.py"), "'n9'");
    }

    @Tag("slow")
    @Tag("go")
    @Test
    void aLineOfDiagnosticsInGoIsFoundBeforeTheTestBegins() throws IOException {
        Shell.assumeThereIs("go");
        Path program =
                Files.writeString(
                        folder.resolve("main.go"),
                        """
                        package main

                        import ("bufio"; "fmt"; "os")

                        func main() {
                            for in := bufio.NewScanner(os.Stdin); in.Scan(); {
                                fmt.Println("got a message")
                            }
                        }
                        """);
        assertNames(run(TWO_ECHOES, "main.go"), "n0 printed", program, "got a message");
    }

    @Test
    void aScriptShowsWhereItsHandlersWait() throws IOException {
        Path script =
                Files.writeString(
                        folder.resolve("waits.java"),
                        """
                        //DEPS tools.jackson.core:jackson-databind:3.3.1
                        //SOURCES %s
                        record Echo(Object echo) {}
                        void main() {
                            Maelstrom.serve(node -> {
                                node.every(100, () -> node.sleep(1_000_000));
                                node.on(Echo.class, request -> {
                                    node.waitUntil(() -> false, 1_000_000);
                                    return null;
                                });
                            });
                        }
                        """
                                .formatted(Shell.home().resolve("lib/Maelstrom.java")));
        String out = run(TWO_ECHOES, "waits.java");
        assertNames(out, "2 handlers of n0", script, "node.waitUntil");
        assertFalse(out.contains("for time to pass"), "an idle timer is not stuck: " + out);
    }

    @Tag("slow")
    @Test
    @EnabledOnOs(OS.LINUX)
    void pythonShowsWhoQueuedAMessage() throws IOException {
        Python.assumeSimulated();
        Path program =
                Files.writeString(
                        folder.resolve("node.py"), unnamedHandler("reply(request, type='echo_ok', echo='x')"));
        assertNames(run(TWO_ECHOES, "python3 node.py"), "→", program, "echo='x'");
    }

    @Tag("slow")
    @Test
    @EnabledOnOs(OS.LINUX)
    void pythonShowsWhoWaitsForALock() throws IOException {
        String out = runPythonEcho("lock.acquire()");
        assertNames(out, "1 thread of n0", folder.resolve("node.py"), "lock.acquire()");
        assertTrue(out.contains(" for a lock."), out);
        assertFalse(out.contains("waits at node.py:5"), "an idle writer is not stuck: " + out);
    }

    @Tag("slow")
    @Test
    @EnabledOnOs(OS.LINUX)
    void pythonShowsALoopThatNeverWaits() throws IOException {
        assertNames(runPythonEcho("while True: pass"), "n0 was running", folder.resolve("node.py"), "while True: p");
    }

    /** A replay stops a known loop after 0.2 s of processor time. This program needs 0.8 s to start. */
    @Tag("slow")
    @Test
    @EnabledOnOs(OS.LINUX)
    void aSlowStartIsNotTakenForTheLoop() throws IOException {
        Python.assumeSimulated();
        String slowStart = "while int(open('/proc/self/stat').read().split()[13]) < 80: sum(range(100_000))\n";
        Path program = folder.resolve("node.py");
        Files.writeString(program, slowStart + PYTHON_ECHO.replace("BODY", "while True: pass"));
        assertNames(run(TWO_ECHOES, "python3 node.py"), "n0 was running", program, "while True: p");
    }

    @Tag("slow")
    @Test
    @EnabledOnOs(OS.LINUX)
    void aReplayThatDiffersNamesNoLine() throws IOException {
        Python.assumeSimulated();
        Files.writeString(
                folder.resolve("node.py"),
                unnamedHandler("reply(request, type='echo_ok', echo=os.environ.get('PYTHONPATH', ''))"));
        String out = run(TWO_ECHOES, "python3 node.py");
        assertNoSourceLines("differed");
        assertFalse(out.contains("node.py:"), out);
    }

    @Tag("slow")
    @Test
    @EnabledOnOs(OS.LINUX)
    void aReplayMayShiftNodesAgainstEachOther() throws IOException {
        Python.assumeSimulated();
        Path program =
                Files.writeString(
                        folder.resolve("node.py"),
                        unnamedHandler("reply(request, type='echo_ok', echo='x')")
                                .replace(
                                        "def on_init(request):",
"""
def on_init(request):
    import time; time.sleep(0.01 * (request["dest"] == "n0" and "faulthandler" in sys.modules))\
"""));
        assertNames(
                run(TWO_ECHOES.replace("--nodes n0", "--nodes n0,n1"), "python3 node.py"), "→", program, "echo='x'");
    }

    @Tag("slow")
    @Test
    @EnabledOnOs(OS.LINUX)
    void pythonShowsWhoCreatedTheTaskThatSentAMessage() throws IOException {
        Python.assumeSimulated();
        Path program =
                Files.writeString(
                        folder.resolve("node.py"),
                        """
                        import asyncio, json, sys
                        async def reply(request, **body):
                            body["in_reply_to"] = request["body"]["msg_id"]
                            print(json.dumps({"src": "n0", "dest": request["src"], "body": body}), flush=True)
                        async def main():
                            while request := json.loads(await asyncio.to_thread(sys.stdin.readline)):
                                if "node_ids" in request["body"]:
                                    await reply(request, type="init_ok")
                                else:
                                    asyncio.create_task(reply(request, type="echo_ok", echo="x"))
                        asyncio.run(main())
                        """);
        assertNames(run(TWO_ECHOES, "python3 node.py"), "→", program, "create_task");
    }

    @Tag("slow")
    @Test
    @EnabledOnOs(OS.LINUX)
    void aNoteSaysWhyOneLineThatSendsEverythingIsNotNamed() throws IOException {
        Python.assumeSimulated();
        Files.writeString(
                folder.resolve("node.py"),
                """
                import json, sys
                for request in map(json.loads, sys.stdin):
                    body = {"type": request["body"]["type"] + "_ok", "in_reply_to": request["body"]["msg_id"]}
                    print(json.dumps({"src": "n0", "dest": request["src"], "body": body}), flush=True)
                """);
        run(TWO_ECHOES, "python3 node.py");
        assertNoSourceLines("same lines");
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"node.js", "my node.mjs"})
    @EnabledOnOs(OS.LINUX)
    void javaScriptShowsTheSender(String name) throws IOException {
        Shell.assumeThereIs("node", "cc");
        Path program =
                Files.writeString(
                        folder.resolve(name),
"""
let src;
const messages = [];
const send = (dest, body) => console.log(JSON.stringify({ src, dest, body }));
const handlers = {
  news({ message }) {
    messages.push(message);
  },
  init: (body) => void (src = body.node_id),
  read: () => ({ messages }),
  broadcast({ message }) {
    setTimeout(() => send("n1", { type: "news", message }), 50);
  },
};
import("node:readline").then((lines) => lines.createInterface(process.stdin).on("line", (line) => {
  const { src, body } = JSON.parse(line);
  send(src, { ...handlers[body.type]?.(body), type: body.type + "_ok", in_reply_to: body.msg_id });
}));
""");

        String out = run(LOST_IN_A_PARTITION, "node '" + name + "'");

        assertNames(out, "n0 → n1", program, "setTimeout");
    }

    @Tag("slow")
    @Test
    @EnabledOnOs(OS.LINUX)
    void compiledJavaScriptShowsTheLinesOfItsSource() throws IOException {
        Shell.assumeThereIs("node", "cc");
        String code =
"""
let src;
const send = (dest, body) => console.log(JSON.stringify({ src, dest, body }));
require("node:readline").createInterface(process.stdin).on("line", (line) => {
  const { src: client, dest, body } = JSON.parse(line);
  src = dest;
  if (body.type === "broadcast") send("n1", { type: "news" });
  const result = body.type === "read" ? { messages: [] } : {};
  if (body.msg_id) send(client, { ...result, type: body.type + "_ok", in_reply_to: body.msg_id });
});
""";
        Path source = Files.writeString(folder.resolve("node.ts"), "type Id = string;\n" + code);
        Files.writeString(folder.resolve("node.js"), code + "//# sourceMappingURL=node.js.map\n");
        String eachLineComesFromTheNext = "AACA;".repeat((int) code.lines().count());
        Files.writeString(
                folder.resolve("node.js.map"),
                "{\"version\":3,\"sources\":[\"node.ts\"],\"names\":[],\"mappings\":\"%s\"}"
                        .formatted(eachLineComesFromTheNext));

        assertNames(run(LOST_IN_A_PARTITION, "node node.js"), "n0 → n1", source, "news");
    }

    /** The second message reaches the dead process before the test notices its end. */
    @Tag("slow")
    @Test
    @EnabledOnOs(OS.LINUX)
    void anExitWithoutAStackTraceShowsTheFatalMessageAndWhereItEnded() throws IOException {
        Python.assumeSimulated();
        Path program =
                Files.writeString(
                        folder.resolve("node.py"),
                        """
                        import json, sys
                        def send(dest, **body):
                            print(json.dumps({"src": request["dest"], "dest": dest, "body": body}), flush=True)
                        for request in map(json.loads, sys.stdin):
                            if "node_ids" in request["body"]:
                                send(request["src"], type="init_ok", in_reply_to=request["body"]["msg_id"])
                            elif "echo" in request["body"]:
                                send("n1", type="fatal")
                                send("n1", type="later")
                            else:
                                sys.exit(1)
                        """);

        String out = run(TWO_ECHOES.replace("--nodes n0", "--nodes n0,n1"), "python3 node.py");

        assertTrue(out.matches("(?s).*crash [^\n]*n0 at 1.10 s: \\{\"type\":\"fatal\"}.*"), out);
        assertNames(out, "n0 → n1", program, "sys.exit");
    }

    @Tag("slow")
    @Test
    @EnabledOnOs(OS.LINUX)
    void theLineThatLoggedAnErrorIsAmongTheExecutedOnes() throws IOException {
        Python.assumeSimulated();
        Files.writeString(
                folder.resolve("node.py"),
                "def complain(): print(f'cannot find the text of {1 + 1}', file=sys.stderr)\n"
                        + PYTHON_ECHO.replace("BODY", "reply(request, type='echo_ok', echo=complain())"));

        String out = run(TWO_ECHOES, "python3 node.py");
        assertTrue(out.contains("logs: cannot find") && out.contains("1 | def complain()"), out);
    }

    @Tag("slow")
    @Test
    void aCheapRunIsReplayedToItsEnd() throws IOException {
        Path script =
                Files.writeString(
                        folder.resolve("late.java"),
                        """
                        //DEPS tools.jackson.core:jackson-databind:3.3.1
                        //SOURCES %s
                        record Echo(Object echo) {}
                        record EchoOk(Object echo) {}
                        int count;
                        void main() {
                            Maelstrom.serve(node -> {
                                node.on(Echo.class, request -> new EchoOk(++count < 2_000 ? request.echo() : "late"));
                            });
                        }
                        """
                                .formatted(Shell.home().resolve("lib/Maelstrom.java")));
        String out =
                MaelstromCommand.run(
                                folder,
                                "test",
                                "--engine",
                                "sim",
                                "--once",
                                "-w",
                                "echo",
                                "--bin",
                                "late.java",
                                "--node-count",
                                "1",
                                "--time-limit",
                                "10",
                                "--rate",
                                "220",
                                "--seed",
                                "1")
                        .out();
        assertNames(out, "→", script, "node.on(Echo.class");
    }

    @Tag("slow")
    @Test
    @EnabledOnOs(OS.LINUX)
    void aProgramInCShowsItsLinesIfItHasDebugInformation() throws IOException {
        Shell.assumeThereIs("cc", "addr2line");
        Path source =
                Files.writeString(
                        folder.resolve("node.c"),
                        """
                        #include <stdio.h>
                        #include <stdlib.h>
                        #include <string.h>
                        static void reply(const char *line, const char *body) {
                            printf("{\\"src\\":\\"n0\\",\\"dest\\":\\"c%d\\",\\"body\\":{%s,\\"in_reply_to\\":%d}}\\n",
                                   atoi(strstr(line, "src") + 7), body, atoi(strstr(line, "msg_id") + 8));
                            fflush(stdout);
                        }
                        int main(void) {
                            char line[1000];
                            while (fgets(line, sizeof line, stdin))
                                if (strstr(line, "node_ids")) reply(line, "\\"type\\":\\"init_ok\\"");
                                else reply(line, "\\"type\\":\\"echo_ok\\",\\"echo\\":0");
                        }
                        """);
        assertEquals(0, Shell.in(folder).run("", "cc", "-g", "-o", "node", "node.c").status());
        assertNames(run(TWO_ECHOES, "./node"), "→", source, "echo_ok");
    }
}
