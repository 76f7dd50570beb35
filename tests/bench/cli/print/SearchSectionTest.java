import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.Context;
import bench.cli.print.ResultPage;
import bench.engine.EngineKind;
import bench.scenario.CommandReader;
import bench.search.swarm.SwarmResult;
import bench.search.swarm.SwarmResult.Ending;
import bench.verify.TestListener;
import bench.verify.TestService;
import bench.verify.TestSpec;
import bench.verify.TestState;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The number of randomized runs is printed once, and counts only runs that got a verdict. */
class SearchSectionTest {

    @TempDir private Path folder;

    @Test
    void aPassPrintsTheNumberOnce() {
        Shell.Result result =
                MaelstromCommand.run(
                        folder,
                        "challenge",
                        "1",
                        Shell.home().resolve("echo.java").toString(),
                        "--engine",
                        "sim",
                        "--other-runs",
                        "3");
        assertEquals(
                List.of("✓ Valid, also in 3 randomized runs"),
                result.out().lines().filter(line -> line.contains("randomized run")).toList(),
                result::toString);
        assertTrue(result.out().contains("--search-seed"), result::toString);
    }

    /** The node sends its whole set all the time, so the budget cuts the larger runs short. */
    @Tag("slow")
    @Test
    void runsThatWereCutShortDoNotSpeakForANodeThatExceedsALimit() throws IOException, InterruptedException {
        Path script =
                Files.writeString(
                        folder.resolve("wasteful.java"),
                        """
                        //JAVA 25+
                        //DEPS tools.jackson.core:jackson-databind:3.3.1
                        //SOURCES %s/lib/Maelstrom.java
                        //SOURCES %<s/tests/broken/Messages.java
                        void main() {
                            Maelstrom.serve(node -> new Messages(node) {
                                {
                                    node.every(20, () -> node.sendAll(node.peers(), new News(messages)));
                                }

                                @Override
                                void accept(long message) {
                                    messages.add(message);
                                }
                            });
                        }
                        """
                                .formatted(Shell.home()));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Context context =
                Contexts.of(Shell.in(folder), out, OutputStream.nullOutputStream(), 1, Context.NodeLimits.DEFAULT);
        String options = "-w broadcast --node-count 5 --rate 10 --time-limit 5 --max-msgs-per-op 1 --seed 1";
        TestSpec spec =
                TestSpec.of(script.toString(), CommandReader.parse(List.of(options.split(" "))))
                        .withEngine(EngineKind.SIM);

        TestState test = new TestService(context).runToEnd(spec, TestListener.NONE);
        ResultPage.Invocation invocation = new ResultPage.Invocation(LocalDateTime.now(), List.of(), Optional.empty());
        ResultPage.of(context, test, invocation).summary().print(context.out());

        SwarmResult search = test.search().swarm().orElseThrow();
        assertTrue(search.count(Ending.STOPPED_FOR_COST) > 0, search::toString);
        String printed = out.toString(StandardCharsets.UTF_8);
        assertTrue(printed.contains("no wrong answer in " + search.judgedRuns() + " "), printed);
        assertEquals(search.endedRuns(), test.result().search().orElseThrow().runs(), "the JSON counts every run");
    }
}
