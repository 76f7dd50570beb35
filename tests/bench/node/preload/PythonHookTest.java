import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A Python node gets its source lines wherever it lies, however it starts, and however it encodes its messages. */
@Tag("slow")
@Tag("real")
class PythonHookTest {

    private static final String PRINT = "print(json.dumps(reply), flush=True)";
    private static final String STEP_2_RAN_LINE_7 = "2  7 |";

    /** An echo node. Line 7 is its bug, and line 9 sends. */
    private static final String NODE =
            """
            import json, os, sys, threading
            lock = threading.Lock()
            for request in map(json.loads, sys.stdin):
                body = request["body"]
                body.update(type=body["type"] + "_ok", in_reply_to=body.pop("msg_id"))
                if "echo" in body:
                    %s
                reply = {"src": request["dest"], "dest": request["src"], "body": body}
                %s
            """;

    @TempDir private Path folder;

    private String run(String subfolder, String bug, String send) throws IOException {
        Python.assumeSimulated();
        Path home = Files.createDirectories(folder.resolve(subfolder));
        Files.writeString(home.resolve("node.py"), NODE.formatted(bug, send));
        return MaelstromCommand.run(
                        home,
                        "test",
                        "--once",
                        "-w",
                        "echo",
                        "--node-count",
                        "1",
                        "--time-limit",
                        "1",
                        "--rate",
                        "3",
                        "--seed",
                        "1",
                        "--bin",
                        "python3 node.py")
                .out();
    }

    /** @param sendToNobody sends `reply`, which is addressed to a node that does not exist */
    private void assertShowsSender(String sendToNobody, String send) throws IOException {
        String out = run("node", "reply = {'src': 'n0', 'dest': 'n9', 'body': dict(body)}; " + sendToNobody, send);
        assertTrue(out.matches("(?s).*n0 printed [^\n]* node.py:7.*"), out);
        assertTrue(out.contains(STEP_2_RAN_LINE_7), out);
    }

    /** Python escapes these letters with two, four and eight digits. */
    @Test
    void aDeadlockIsFoundBelowAFolderWithAnyLetters() throws IOException {
        String out = run("übung-練習-𝛑", "lock.acquire(); lock.acquire()", PRINT);
        assertTrue(out.matches("(?s).*waits [^\n]*node.py:7 [^\n]*lock.*"), out);
    }

    @ParameterizedTest
    @ValueSource(strings = {"übung-練習-𝛑", "my-packages", "website-packages"})
    void linesAreShownInAnyFolder(String name) throws IOException {
        String out = run(name, "body['echo'] = 'wrong'", PRINT);
        assertTrue(out.contains(STEP_2_RAN_LINE_7), out);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "json.dump(reply, fp=sys.stdout)",
                "json.dump(fp=sys.stdout, obj=reply, sort_keys=True)",
                "reply['body']['once'] = iter([1]); json.dump(reply, sys.stdout, default=next)",
                "sys.stdout.write(json.dumps(obj=reply))",
                "sys.stdout.write(json.JSONEncoder().encode(o=reply))"
            })
    void linesAreShownForAnyCallOfJson(String call) throws IOException {
        assertShowsSender(call + "; print(flush=True)", PRINT);
    }

    @Test
    void linesAreShownAfterAnExec() throws IOException {
        assertShowsSender(PRINT, PRINT + "; os.execl(sys.executable, sys.executable, __file__)");
    }
}
