import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.report.explain.ExplanationFile;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.trace.Trace;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which line a message gets that one of Kotlin's coroutines prints for another. The library is imitated in Java. */
@Tag("slow")
class KotlinChannelTest {

    private static final Map<String, String> LIBRARY =
            Map.of(
                    "Unit.java",
                    """
                    package kotlin;
                    public class Unit { public static final Unit INSTANCE = new Unit(); }
                    """,
                    "BaseContinuationImpl.java",
                    """
                    package kotlin.coroutines.jvm.internal;
                    public class BaseContinuationImpl { public void resumeWith(Object result) {} }
                    """,
                    "BufferedChannel.java",
                    """
                    package kotlinx.coroutines.channels;
                    public class BufferedChannel {
                        private final java.util.ArrayDeque<Object> elements = new java.util.ArrayDeque<>();
                        public Object send(Object element) { return elements.add(element); }
                        public Object receive() { return elements.remove(); }
                        public boolean isEmpty() { return elements.isEmpty(); }
                    }
                    """);

    /**
     * Reads and then writes a key for each echo. The write's reply changes a field, whose line competes for the step.
     */
    private static final String NODE =
            """
            import kotlin.Unit;
            import kotlin.coroutines.jvm.internal.BaseContinuationImpl;
            import kotlinx.coroutines.channels.BufferedChannel;
            public class Node {
                static final BufferedChannel outbox = new BufferedChannel(), signals = new BufferedChannel();
                static final BaseContinuationImpl writer = new BaseContinuationImpl();
                static String id, request;
                static int writes;
                static String okTo(String line) {
                    return line.replace("src", "@").replace("dest", "src").replace("@", "dest")
                            .replace("msg_id", "in_reply_to").replaceFirst("(type.:.[a-z]+)", "$1_ok")
                            .replaceAll(",.node_id.:.n[0-9]+.|,.node_ids.:[^]]*]", "");
                }
                static String message(String dest, String body) {
                    return ("{'src':'" + id + "','dest':'" + dest + "','body':" + body + "}").replace('\\'', '"');
                }
                public static void main(String[] args) {
                    while (IO.readln() instanceof String line) {
                        signals.send(Unit.INSTANCE);
                        if (line.contains("init")) {
                            id = line.replaceFirst(".*node_id.:.(n[0-9]).*", "$1");
                            outbox.send(okTo(line));
                        } else if (line.contains("echo")) {
                            request = line;
                            outbox.send(message("lin-kv", "{'type':'read','msg_id':1,'key':0}"));
                        } else if (line.contains("write_ok")) {
                            writes++;
                            outbox.send(okTo(request));
                        } else if (line.contains("lin-kv")) {
                            outbox.send(message("lin-kv", "{'type':'write','msg_id':2,'key':0,'value':1}")); // sends
                        }
                        while (!outbox.isEmpty()) { Object text = outbox.receive(); %s }
                    }
                }
            }
            """;

    private static final String SCENARIO =
            """
            test -w echo --nodes n0,n1 --seed 1
            ----
            2 s  n0 echo "a"
            2 s  n1 echo "b"
            """;

    @TempDir private Path folder;

    @Test
    void anOverwritePointsToTheLineThatSentItToTheChannel() throws IOException {
        assertOverwriteIs("sent", "IO.println(text);");
    }

    @Test
    void aWriterThatWasSuspendedHasNoSender() throws IOException {
        assertOverwriteIs("made", "writer.resumeWith(Unit.INSTANCE); IO.println(text);");
    }

    @Test
    void aBatchOfMessagesHasNoSender() throws IOException {
        assertOverwriteIs("made", "IO.println(text + \"\\n\" + message(id, \"{'type':'note'}\"));");
    }

    /**
     * Runs the node with this code after each {@code receive}, and checks how the trace knows the overwrite's line.
     *
     * @param verb "sent" if the message's own stack has that line, and "made" if only the lines of its turn have it
     */
    private void assertOverwriteIs(String verb, String writerCode) throws IOException {
        String source = NODE.formatted(writerCode);
        compile(source);
        Files.writeString(folder.resolve("run.scenario"), SCENARIO);

        Shell.Result run =
                MaelstromCommand.run(folder, "test", "--scenario", "run.scenario", "--bin", "java -cp . Node");
        assertEquals(0, run.status(), run::toString);

        Trace trace = ExplanationFile.readPass(folder.resolve("store/current")).orElseThrow().trace();
        List<Trace.Step> overwrites =
                trace.steps().stream().filter(step -> step.wording().outcome().contains("overwrites")).toList();
        assertEquals(1, overwrites.size(), run::out);
        SourceExcerpt excerpt = overwrites.getFirst().execution().source().orElseThrow();
        assertTrue(source.lines().toList().get(excerpt.line() - 1).endsWith("// sends"), run::out);
        assertTrue(excerpt.text().startsWith("n1 " + verb), excerpt::text);
    }

    private void compile(String node) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-d", folder.toString()));
        arguments.add(Files.writeString(folder.resolve("Node.java"), node).toString());
        for (Map.Entry<String, String> file : LIBRARY.entrySet()) {
            arguments.add(Files.writeString(folder.resolve(file.getKey()), file.getValue()).toString());
        }
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)));
    }
}
