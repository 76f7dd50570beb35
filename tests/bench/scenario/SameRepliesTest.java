import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which replies {@code same} compares in a whole scenario, and in the copy that the bench stores with its run. */
@Tag("slow")
class SameRepliesTest {

    /** Each node has a counter of its own. It takes three seconds to answer {@code nap}. */
    private static final String NODE =
            """
            //DEPS tools.jackson.core:jackson-databind:3.3.1
            //SOURCES %s

            record Add() {}
            record Read() {}
            record Nap() {}
            record AddOk(int value) {}
            record ReadOk(int value) {}
            record NapOk() {}

            int count;

            void main() {
                Maelstrom.serve(node -> {
                    node.on(Add.class, _ -> new AddOk(++count));
                    node.on(Read.class, _ -> new ReadOk(count));
                    node.on(Nap.class, _ -> {
                        node.sleep(3_000);
                        return new NapOk();
                    });
                });
            }
            """;

    @RegisterExtension static final Workplace WORKPLACE = new Workplace();

    private final Path folder = WORKPLACE.folder();

    /** A step has the second, the node, the type of the request, and {@code =} if it expects the same reply. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    2 all read=, 3 all add, 4 all read=           | 0 |
                    2 all read=, 3 n0 add, 4 all read=            | 1 | unexpected-answer
                    2 n0 add, 3 n0 read=, 4 n1 read=              | 1 | unexpected-answer
                    2 n0 add, 3 n0 read=, 4 n0 read, 5 n1 read=   | 1 | unexpected-answer
                    2 n0 read=, 3 n0 add, 4 n0 read=              | 0 | nothing-to-compare
                    2 n0 add, 3 n0 read, 4 n1 read=               | 0 | nothing-to-compare
                    2 n0 unknown=                                 | 1 | unexpected-answer
                    2 n0 add, 3 n1 nap, 4 all read=, 4 all add    | 1 | unexpected-answer
                    """)
    void equalRequestsInARowAreCompared(String steps, int status, String code) throws IOException {
        Files.writeString(folder.resolve("node.java"), NODE.formatted(Shell.home().resolve("lib/Maelstrom.java")));
        StringBuilder scenario = new StringBuilder("test --nodes n0,n1 --seed 1\n----\n");
        for (String step : steps.split(", ")) {
            scenario.append(step.replaceFirst("(\\d) (\\w+) (\\w+)", "$1 s  $2 {\"type\":\"$3\"}"));
            scenario.append('\n');
        }
        Files.writeString(folder.resolve("typed.scenario"), scenario.toString().replace("=", " -> same"));

        JsonResult typed = run("typed.scenario");
        JsonResult stored = run(Path.of(typed.json().path("store").asString(), "test.scenario").toString());

        for (JsonResult result : List.of(typed, stored)) {
            assertEquals(status, result.status(), result::toString);
            assertEquals(Optional.ofNullable(code), result.codes().stream().findFirst(), result::toString);
        }
    }

    private JsonResult run(String scenario) {
        return JsonResult.run(folder, "test", "--scenario", scenario, "--bin", "node.java");
    }
}
