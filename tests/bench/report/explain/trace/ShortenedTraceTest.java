import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.report.explain.ExplanationFile;
import bench.report.explain.trace.Trace;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A long trace of a crash or of a logged exception prints the steps that led to it, and not its aftermath. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
@Tag("real")
class ShortenedTraceTest {

    /**
     * After the first request, a thread calls the other nodes for four seconds. The answer of n3 is fatal. The types of
     * the messages differ, so that their steps are not folded.
     */
    private static final String NODE =
            """
            #!/usr/bin/env python3
            import json, os, sys, threading, time

            def send(src, dest, body):
                os.write(1, (json.dumps({"src": src, "dest": dest, "body": body}) + "\\n").encode())

            def call(me):
                for word in "abcdefghij":
                    for peer in nodes[1:]:
                        send(me, peer, {"type": "ping_" + word})
                    time.sleep(0.4)

            def serve():
                global nodes
                for line in sys.stdin:
                    message = json.loads(line)
                    me, src, body = message["dest"], message["src"], message["body"]
                    if body["type"] == "init":
                        nodes = body["node_ids"]
                        send(me, src, {"type": "init_ok", "in_reply_to": body["msg_id"]})
                    elif body["type"].startswith("ping"):
                        send(me, src, {"type": "abcdefgh"[int(me[1])] + "_got_" + body["type"]})
                    elif body["type"] == "generate":
                        threading.Thread(target=call, args=[me]).start()
                        send(me, src, {"type": "generate_ok", "in_reply_to": body["msg_id"], "id": 1})
                    elif src == "n3":
                        raise ValueError("no handler")

            %s
            """;

    private static final String SCENARIO =
            """
            test -w unique-ids --nodes n0,n1,n2,n3,n4,n5,n6,n7 --require liveness --seed 1
            ----
            1.1 s  n0 generate nil
            1.2 s  n0 generate nil
            ----
            """;

    @TempDir private Path folder;

    private String run(String mainCode) throws IOException {
        Python.assumeSimulated();
        Files.writeString(folder.resolve("node.py"), NODE.formatted(mainCode)).toFile().setExecutable(true);
        Files.writeString(folder.resolve("run.scenario"), SCENARIO);
        return MaelstromCommand.run(folder, "test", "--scenario", "run.scenario", "--bin", "node.py").out();
    }

    private static void assertShowsStepsBeforeException(String screen) {
        for (String step :
                List.of(
                        "n0 → 7 nodes +.*ping_a",
                        "n1 → n0 +.*b_got_ping_a",
                        "n0 +logs: Traceback",
                        "⋮ +\\d+ steps left out",
                        "✗ +\\d+ +\\d+\\.\\d+ ")) {
            assertTrue(Pattern.compile(step).matcher(screen).find(), step + " is not in\n" + screen);
        }
        assertFalse(screen.contains("ping_j"), screen);
    }

    @Test
    void aProcessThatOutlivesItsException() throws IOException {
        String screen = run("serve()");
        assertShowsStepsBeforeException(screen);
        assertTrue(screen.contains("It logged that at 1.10 s, and exited with status 1 at 5.10 s."), screen);
    }

    @Test
    void anExceptionThatOnlyEndsAThread() throws IOException {
        assertShowsStepsBeforeException(run("threading.Thread(target=serve).start(); time.sleep(1000)"));
    }

    @Test
    void theStoredTraceKnowsTheStepOfTheCrash() throws IOException {
        run("serve()");
        Trace trace = ExplanationFile.read(folder.resolve("store/latest")).firstTrace();
        assertEquals(Trace.Kind.LOG, trace.steps().get(trace.crashStep().orElseThrow()).kind());
    }
}
