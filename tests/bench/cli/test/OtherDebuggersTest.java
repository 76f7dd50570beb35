import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program in any language may stand still in its own debugger, which may also print on stdout. */
@Tag("real")
class OtherDebuggersTest {

    /** Waits at its first request for longer than a client has patience otherwise. */
    private static final String NODE =
"""
            echo 'port 5678'
            while IFS= read -r line; do
              case $line in *'"echo":'*) [ -n "$stopped" ] || sleep 6; stopped=true ;; esac
              printf '%s\\n' "$line" | sed -E 's/.*"src":"([^"]+)","dest":"([^"]+)","body":\\{"type":"([a-z]+)"(.*),\
"msg_id":([0-9]+)\\}\\}/{"src":"\\2","dest":"\\1","body":{"type":"\\3_ok"\\4,"in_reply_to":\\5}}/; s/"node_id[^]]*],//'
            done\
""";

    @Tag("slow")
    @Test
    void aNodeThatStandsStillIsNotBlamed(@TempDir Path folder) throws IOException {
        Shell.program(folder.resolve("node.sh"), NODE);
        Shell.Result run =
                MaelstromCommand.run(
                        folder,
                        "test",
                        "-w",
                        "echo",
                        "--bin",
                        "./node.sh",
                        "--node-count",
                        "1",
                        "--time-limit",
                        "1",
                        "--rate",
                        "2",
                        "--nemesis",
                        "pause",
                        "--debug");
        assertEquals(0, run.status(), run.out() + run.err());
        assertTrue(run.out().contains("port 5678"), run.out());
        assertTrue(run.out().matches("(?s).*Operations +(all )?\\d+ answered.*"), run.out());
    }
}
