import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The six scripts take any input: tests/tools/Fuzz.java does the same with a million lines for each. */
@Tag("quick")
class FuzzTest {

    private static final int LINES = 1_500;
    private static final int LINES_OF_A_PROCESS = 1_000;

    /** They all count as nodes. On a busy machine, a process would leave undone what a client asked long ago. */
    private static final Set<String> SENDERS = Set.of("n1", "c0", "c1", "c2");

    private static final Pattern GAVE_UP = Pattern.compile("\"type\":\"error\",\"code\":(0|13),");

    @TempDir
    private static Path folder;
    private static Scripts scripts;

    static Set<String> names() {
        return Fuzzer.MESSAGES.keySet();
    }

    @BeforeAll
    static void compile() throws IOException {
        scripts = Scripts.compile(names().stream().map(name -> Shell.home().resolve(name + ".java")).toList(), folder);
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("names")
    void whateverComesInIsAnsweredRightlyOrLeavesNoTrace(String name) {
        fuzz(name, Fuzzer.LINES_A_LIFE, 1);
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("names")
    void thatHoldsWithMoreSeeds(String name) {
        fuzz(name, LINES - Fuzzer.LINES_A_LIFE, 2);
    }

    private static void fuzz(String name, int lines, long firstSeed) {
        Fuzzer fuzzer = new Fuzzer(scripts, name);
        fuzzer.run(lines, firstSeed);
        assertTrue(fuzzer.replies().get("ok") > lines / 20, fuzzer.replies().toString());
        assertTrue(fuzzer.replies().containsKey("10"), fuzzer.replies().toString());
        boolean hasFields = !name.equals("unique_ids"); // otherwise no request lacks one
        assertEquals(hasFields, fuzzer.replies().containsKey("12"), fuzzer.replies().toString());
    }

    @Tag("slow")
    @Tag("real")
    @ParameterizedTest
    @MethodSource("names")
    void aProcessSaysTheSame(String name) throws Exception {
        Fuzzer fuzzer = new Fuzzer(scripts, name);
        SplittableRandom random = new SplittableRandom(1);
        String lines = IntStream.range(0, LINES_OF_A_PROCESS).mapToObj(i -> fuzzer.line(random, i) + "\n")
                .filter(line -> Fuzzer.sender(line).map(SENDERS::contains).orElse(true))
                .collect(Collectors.joining("", """
                        {"src":"n1","dest":"n0","body":{"type":"init","node_id":"n0",\
                        "node_ids":["n0","n1","n2","c0","c1","c2"]}}
                        """, ""));
        HandHeldNode node = HandHeldNode.running(scripts.script(name)::run);
        node.receiveBytes(lines.getBytes(StandardCharsets.UTF_8));
        Path said = folder.resolve("said");
        Process process = new ProcessBuilder(scripts.command(name))
                .redirectInput(Files.writeString(folder.resolve("lines"), lines).toFile())
                .redirectOutput(said.toFile()).redirectError(ProcessBuilder.Redirect.DISCARD).start();
        assertEquals(0, process.waitFor());
        List<String> replies = replies(node.sentLines());
        // Time stands still in this JVM. In a slow process, requests that wait for the store end with an error.
        assertEquals(replies, replies(Files.readAllLines(said)).stream()
                .filter(line -> replies.contains(line) || !GAVE_UP.matcher(line).find()).toList());
        // A script that keeps all in a store can only refuse here, because nobody plays the store.
        assertTrue(replies.size() > LINES_OF_A_PROCESS / 20, replies.size() + " replies");
    }

    /** Without what depends on chance. */
    private static List<String> replies(List<String> lines) {
        return lines.stream().filter(line -> line.contains("\"in_reply_to\":"))
                .map(line -> line.replaceFirst("\"id\":\"[^\"]*\"", "\"id\":\"…\"")).toList();
    }
}
