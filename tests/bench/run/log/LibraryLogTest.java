import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.finding.Frame;
import bench.history.Event;
import bench.history.Thrown;
import bench.run.log.HelperLine;
import bench.run.log.LogReader;
import bench.run.log.SourceLocation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The line of a logging library is no exception, whatever it mentions. A stack trace below it is one. */
class LibraryLogTest {
    private static final String EXCEPTION = "java.io.IOException: closed";
    private static final String FRAME = "\tat app.Peer.send(Peer.java:12)";

    static final List<String> FORMATS =
            List.of(
                    "[main] WARN org.example.Peer - %s",
                    "[] INFO org.example.Peer - %s",
                    "WARN %s",
                    "[handler] WARN org.example.Peer - %s",
                    "153 [pool-1-thread-2] ERROR org.example.Peer - %s",
                    "ERROR org.example.Peer - %s",
                    "12:30:45.123 [main] WARN  org.example.Peer -- %s",
                    "12:30:45.123 [main] \u001B[31mWARN \u001B[0;39m org.example.Peer -- %s",
                    "2024-05-17 12:30:45,123 ERROR [main] o.e.Peer (Peer.java:12) - %s",
                    "[WARN ] 2024-05-17 12:30:45.123 [main] Peer - %s",
                    "May 17, 2024 1:30:45 PM org.example.RetryOnError run\nWARNING: %s",
                    "May 17, 2024 1:30:45 PM org.example.Peer send\nSEVERE: %s",
                    "ERROR:raft.peer:%s",
                    "2024-05-17 12:30:45,123 - raft.peer - WARNING - %s",
                    "2024/05/17 12:30:45 WARN %s",
                    "2024-05-17T12:30:45.123Z [ERROR] raft: %s",
                    "2024-05-17T12:30:45.123Z\tWARN\traft/peer.go:12\t%s",
                    "time=2024-05-17T12:30:45.123Z level=WARN msg=\"%s\"",
                    "{\"level\":\"error\",\"ts\":1715949045.1,\"msg\":\"%s\"}");

    /** Returns the exceptions that become findings. */
    private static List<String> reported(String log) {
        LogReader reader = new LogReader();
        List<String> texts = new ArrayList<>();
        for (String line : log.lines().toList()) {
            reader.read(0, new Event.Log("n0", line), _ -> {}).ifPresent(thrown -> texts.add(thrown.get().text()));
        }
        return texts;
    }

    /** Returns the classes of the exceptions that the parity check compares. */
    private static List<String> compared(String log) {
        LogReader reader = new LogReader();
        return log.lines()
                .flatMap(line -> reader.readJava(0, new Event.Log("n0", line)).stream())
                .map(Thrown::type)
                .distinct()
                .toList();
    }

    @ParameterizedTest
    @FieldSource("FORMATS")
    void aMentionIsNoException(String format) {
        for (String text :
                List.of("send failed: " + EXCEPTION, "an error, or an exception", "conflict\n  at index 5")) {
            String log = format.formatted(text);
            assertEquals(List.of(), reported(log), log);
            assertEquals(List.of(), compared(log), log);
            assertEquals(Optional.empty(), HelperLine.parse(log.lines().findFirst().orElseThrow()));
        }
    }

    @ParameterizedTest
    @FieldSource("FORMATS")
    void aStackTraceBelowTheLineIsAnException(String format) {
        for (String text : List.of("send failed", "send failed: " + EXCEPTION)) {
            String log = String.join("\n", format.formatted(text), EXCEPTION, FRAME);
            assertEquals(List.of(EXCEPTION), reported(log), log);
            assertEquals(List.of("java.io.IOException"), compared(log), log);
        }
    }

    @Test
    void aStackTraceMayBeginInTheLoggersLine() {
        String line = "[main] WARN org.example.Peer - send failed: " + EXCEPTION;
        assertEquals(List.of(line), reported(line + "\n" + FRAME));
        assertEquals(List.of("java.io.IOException"), compared(line + "\n" + FRAME));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "dropped: ", "ERROR: ", "[n0] ", "12:30:45 [main] FATAL Peer - "})
    void anExceptionThatTheProgramPrintsIsStillCompared(String start) {
        assertEquals(List.of("java.io.IOException"), compared(start + EXCEPTION));
    }

    @Test
    void aLaterStackTraceDoesNotBelongToAnEarlierMention() {
        String log = String.join("\n", EXCEPTION, "[main] WARN org.example.Peer - lost", "NoLeader{term=3}", FRAME);
        assertEquals(List.of("NoLeader{term=3}"), reported(log));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "7.783 s  "})
    void theCallOfServeIsNoPartOfATask(String timeInLogFile) {
        String log =
                """
                NoLeader{term=3}
                \tat org.example.Task.run(Task.java:5)
                \tat Maelstrom$EventLoop.loop(Maelstrom.java:804)
                \tat Maelstrom.serve(Maelstrom.java:135)
                \tat node.main(node.java:30)
                Caused by: java.io.IOException: closed
                \tat node.send(node.java:42)
                """
                        .replaceAll("(?m)^", timeInLogFile);
        assertEquals(
                List.of("Task.java:5", "node.java:42"),
                SourceLocation.stackIn(log).stream().map(Frame::place).toList());
    }
}
