import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.course.Catalogue;
import bench.course.Lesson;
import bench.history.Event;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the command explains of its subject; tests/expected/help.txt has more. */
@Tag("quick")
class HelpTest {

    @RegisterExtension
    static final Workplace WORKPLACE = new Workplace();

    private final Path folder = WORKPLACE.folder();

    private String help(String... topic) {
        Shell.Result result = MaelstromCommand.run(folder,
                Stream.concat(Stream.of("help"), Stream.of(topic)).toArray(String[]::new));
        assertEquals(0, result.status(), result.err());
        assertTrue(result.out().lines().allMatch(line -> line.length() <= 100 || line.startsWith("The official")),
                result.out());
        return result.out();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            test       | --node-count
            challenge  | maelstrom challenge [LEVEL [FILE [OPTIONS]]]
            soak       | The following is not required
            broadcast  | {"type": "broadcast_ok", "in_reply_to": 2}
            lin-kv     | maelstrom help services
            protocol   | {"type": "init_ok", "in_reply_to": 1}
            protocol   | Nodes start in the folder for temporary files
            serve      | --host=ADDRESS
            services   | a node that is further behind can even go backwards
            seq-kv     | 32 states
            protocol   | lin-kv after 10 times the --latency
            lin-kv     | a client gives up after 10 times the --latency
            terms      | quiet run
            search     | --other-runs 500
            repeat     | --allow-starvation
            journal    | "event":"lost"
            scenario   | delay n0 -> n1 #3 until 1.5 s
            3d         | Level 3d,
            """)
    void aTopicIsExplained(String topic, String words) {
        assertTrue(help(topic).contains(words));
    }

    @Test
    void theJournalsPageNamesAllEvents() {
        String page = help("journal");
        Stream.of("send", "recv", "lost", "late", "node", "log", "fault", "op").forEach(event ->
                assertTrue(page.lines().anyMatch(line -> line.startsWith("  " + event + " ")), event));
        Stream.concat(Stream.of(Event.Loss.values()), Stream.of(Event.State.values())).forEach(word ->
                assertTrue(page.contains("\"" + word.name().toLowerCase(Locale.ROOT) + "\""), word.name()));
    }

    @Test
    void theHelpersPageNamesAllMethodsOfANode() {
        Set<String> named = Pattern.compile("node\\.(\\w+)\\(").matcher(help("helper")).results()
                .map(call -> call.group(1)).collect(Collectors.toSet());
        assertEquals(Stream.of(Maelstrom.Node.class.getDeclaredMethods())
                .filter(method -> Modifier.isPublic(method.getModifiers())).map(Method::getName)
                .collect(Collectors.toSet()), named);
    }

    @Tag("real")
    @Tag("slow")
    @Test
    void versionSaysWhatItRunsOn() {
        Shell.Result result = MaelstromCommand.run(folder, "version");
        assertEquals(0, result.status(), result.err());
        assertTrue(result.out().contains("Java " + Runtime.version().feature()), result.out());
    }

    // ---- lessons: what a level asks in one line, and a few hints that fit a terminal ----

    /** As fly.io numbers them, and then ours. */
    static List<String> levels() {
        return List.of("1", "2", "3a", "3b", "3c", "3d", "3e", "4", "5a", "5b", "5c", "6a", "6b", "6c",
                "7a", "7b", "7c", "7d", "8", "9");
    }

    @ParameterizedTest
    @MethodSource("levels")
    @ValueSource(strings = {"7c-raft", "7d-raft"})
    void aLevelHasALessonWithThreeToFiveHintsAndOneForReading(String level) throws IOException {
        assertEquals(Catalogue.levels().size(), levels().size());
        Lesson lesson = Lesson.of(level);
        assertTrue(lesson.hints().size() >= 4 && lesson.hints().size() <= 6, lesson.toString());
        assertTrue("✓ 3d  %-30s %s".formatted(lesson.title(), lesson.asks()).length() <= 100, lesson.asks());
        lesson.hints().stream().flatMap(String::lines)
                .forEach(line -> assertTrue(line.length() <= 100 - "  ".length(), line));
    }
}
