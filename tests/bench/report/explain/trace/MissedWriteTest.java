import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.report.explain.ExplanationFile;
import bench.report.explain.trace.Trace;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** However many other steps a run has, the screen has those in which a missed write was stored and lost. */
@Tag("slow")
class MissedWriteTest {
    /** Clients write to n0, which copies its whole log to n1 every 100 ms. An old copy replaces a newer one. */
    private static final String NODE =
            """
            //JAVA 25+
            //DEPS tools.jackson.core:jackson-databind:3.3.1
            //SOURCES %s
            record Write(int key, int value) {}
            record WriteOk() {}
            record Read(int key) {}
            record ReadOk(Integer value) {}
            record Copy(List<Write> log, long sentAt) {}
            List<Write> log = new ArrayList<>();
            void main() {
                Maelstrom.serve(node -> {
                    node.on(Write.class, write -> {
                        log.add(write);
                        return new WriteOk();
                    });
                    node.on(Read.class, read -> new ReadOk(log.reversed().stream()
                            .filter(write -> write.key() == read.key()).map(Write::value).findFirst().orElse(null)));
                    node.hear(Copy.class, (copy, _) -> {
                        log.clear();
                        log.addAll(copy.log());
                    });
                    if (node.id().equals("n0")) {
                        node.every(100, () -> node.send("n1", new Copy(log, node.now())));
                    }
                });
            }
            """;

    @TempDir private Path folder;

    /** The other operations write the same value to other keys, before and after the write that gets lost. */
    private String screen(int otherOperations, String trouble) throws IOException {
        return screen("1", otherOperations, trouble);
    }

    private String screen(String seed, int otherOperations, String trouble) throws IOException {
        Files.writeString(folder.resolve("node.java"), NODE.formatted(Shell.home().resolve("lib/Maelstrom.java")));
        String others =
                IntStream.range(0, otherOperations)
                        .mapToObj(i ->
                                (i % 2 == 0 ? "%d ms  n0/1 write [%d 77]\n" : "%d ms  n0/1 read [%d nil]\n")
                                        .formatted(5_001 + 15 * i, 100 + i / 2))
                        .collect(Collectors.joining());
        Files.writeString(
                folder.resolve("lost.scenario"),
                """
                test -w lin-kv --nodes n0,n1 --concurrency 2n --seed %s
                ----
                2.05 s  n0 write [5 66]
                6.05 s  n0 write [5 77]
                9.05 s  cut n1 | n0
                13.05 s  n1 read [5 nil]
                14 s  heal
                """
                                .formatted(seed)
                        + others
                        + trouble);
        Shell.Result result = MaelstromCommand.run(folder, "test", "--scenario", "lost.scenario", "--bin", "node.java");
        assertEquals(1, result.status(), result::toString);
        assertEquals(otherOperations == 0 ? Trace.Extent.WHOLE : Trace.Extent.SELECTION, trace().extent());
        return result.out();
    }

    private Trace trace() throws IOException {
        return ExplanationFile.read(folder.resolve("store/latest")).firstTrace();
    }

    /** The step that the screen names behind these words. It must be on the screen, too. */
    private Trace.Step stepNamed(String words, String screen) throws IOException {
        Matcher named = Pattern.compile(Pattern.quote(words) + " \\(step (\\d+)\\)").matcher(screen);
        assertTrue(named.find(), screen);
        assertTrue(screen.lines().anyMatch(row -> row.matches(" +" + named.group(1) + " +\\d+\\.\\d{3} .*")), screen);
        return trace().steps().get(Integer.parseInt(named.group(1)) - 1);
    }

    private static void assertChanges(Trace.Step step, long millis, String start, int line) {
        String change = step.execution().changes().getFirst();
        assertEquals(millis, TimeUnit.NANOSECONDS.toMillis(step.place().nanos()));
        assertTrue(change.startsWith(start) && change.contains("{key:5,value:77}"), change);
        assertEquals(line, step.execution().changedAt().get(change).line());
    }

    /** The next copy repairs what the first late one has done. */
    @ParameterizedTest
    @ValueSource(ints = {0, 200})
    void aLateMessageTakesItBack(int otherOperations) throws IOException {
        String screen = screen(otherOperations, "delay n0 -> n1 #20 until 8.02 s\ndelay n0 -> n1 #21 until 9.02 s\n");
        assertChanges(stepNamed("The value 77, with key 5, appears in n0.log", screen), 6_050, "n0.log: +", 13);
        assertChanges(stepNamed("and n1.log", screen), 6_100, "n1.log: +", 20);
        assertChanges(stepNamed("It disappears from n1.log", screen), 9_020, "n1.log: −", 19);
        assertTrue(screen.contains("log.clear();"), screen);
    }

    /** With this seed, n0 sends its first copies before n1 has started. */
    @Test
    void theReplayHasTheMessagesThatWaitedForTheStartOfANode() throws IOException {
        String screen = screen("2", 0, "10.02 s  kill n1\n10.03 s  restart\n");
        Trace.Step first =
                trace().steps().stream()
                        .filter(step -> step.wording().text().startsWith("copy"))
                        .findFirst()
                        .orElseThrow();
        assertTrue(
                first.wording().text().matches(".*sent_at=\\d{3}") && first.place().nanos() > 1_000_000_000,
                first::toString);
        assertEquals(Set.of("n1"), first.execution().fields().keySet(), screen);
    }

    @Test
    void anotherElementWithTheSameNumbersDoesNotBringItBack() throws IOException {
        String screen = screen(0, "delay n0 -> n1 #21 until 9.02 s\n11.05 s  n1 write [77 5]\n");
        assertChanges(stepNamed("It disappears from n1.log", screen), 9_020, "n1.log: −", 19);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 200})
    void aRestartLosesIt(int otherOperations) throws IOException {
        String screen = screen(otherOperations, "10.02 s  kill n1\n10.03 s  restart\n");
        assertEquals("restarts", stepNamed("It disappears from n1.log", screen).wording().text());
        assertTrue(screen.contains("kill n1, until 10.030"), screen);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 200})
    void aMessageThatIsDroppedAfterTheWrongReadIsNoStep(int otherOperations) throws IOException {
        String screen = screen(otherOperations, "delay n0 -> n1 #21 until 9.02 s\ndelay n0 -> n1 #110 until 13.06 s\n");
        assertEquals(Trace.Role.FAILURE, trace().steps().getLast().role(), screen);
        assertFalse(screen.contains("13.060"), screen);
    }
}
