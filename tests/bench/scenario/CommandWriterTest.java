import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.cli.test.TestCommand;
import bench.run.SimVersion;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.scenario.CommandReader;
import bench.scenario.CommandWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import tools.jackson.databind.json.JsonMapper;

/** The command that a report shows has every option that says what the test is. */
@Tag("quick")
class CommandWriterTest {

    private static final String LABEL = "--sim-version " + SimVersion.CURRENT;

    /** Each line ends with an option and a value that is not its default. */
    private static final String EXAMPLES =
            """
            -w g-set
            --node-count 3
            --nodes a,b
            --concurrency 3n
            --time-limit 7
            --rate 50
            --latency 20
            --latency-dist uniform
            --nemesis partition
            --nemesis partition --nemesis-interval 3
            --availability 0.5
            --consistency-models read-atomic
            --topology line
            --key-count 3
            --max-txn-length 2
            --max-writes-per-key 5
            --max-msgs-per-op 30
            --max-median 400.5
            --max-latency 600
            --stress
            --stress --stall-at main.go:7 --stall-at ../store/log.go:12
            --stress --chaos
            --bulk-input
            -w lin-kv --node-count 3 --time-limit 9 --rate 7 --nemesis kill --aim --rounds idle --stress \
            --concurrency 2n --chaos
            --allow-starvation
            --added-clients 2
            --writes 50
            --writes 50 --hot-node n1
            --nemesis kill --aim --stress
            --service-latency 5
            --allow-slow
            --quiet-run
            --without crash
            --require liveness,safety
            --invariants raft
            --nemesis kill --power-loss
            --seed 7
            --node-count 3 --time-limit 20 --rate 100 --nemesis partition --latency 100 --max-msgs-per-op 30
            """;

    private static List<String> written(TestOptions options) {
        return CommandWriter.write(options, List.of(), List.of()).stream().skip(1).toList();
    }

    private static TestOptions parse(List<String> words) {
        return CommandReader.parse(Stream.concat(Stream.of("-w", "kafka", "--seed", "1"), words.stream()).toList());
    }

    @Test
    void everyOptionIsWrittenAsPeopleTypeIt() {
        for (String example : EXAMPLES.lines().toList()) {
            List<String> typed = List.of(example.split(" "));
            TestOptions options = parse(typed);
            assertTrue(Collections.indexOfSubList(written(options), typed) >= 0, () -> typed + ": " + written(options));
            assertEquals(options, parse(written(options)).reset(TestOption.SIM_VERSION));
            JsonMapper json = JsonMapper.shared();
            assertEquals(options, json.readValue(json.writeValueAsString(options), TestOptions.class));
        }
    }

    /** A new option needs an example above, and then its line in {@link CommandWriter}. */
    @Test
    void thereIsAnExampleOfEveryOption() {
        Set<String> examples = new HashSet<>(List.of(EXAMPLES.split("\\s+")));
        examples.addAll(List.of("--node", "--nodes-file")); // their nodes are written as --nodes
        examples.add("--sim-version"); // it is written with every seed
        assertEquals(
                List.of(),
                new CommandLine(new TestCommand())
                        .getCommandSpec().mixins().get("flags").mixins().get("test").options().stream()
                                .map(OptionSpec::names)
                                .filter(names -> Collections.disjoint(List.of(names), examples))
                                .map(List::of)
                                .toList());
    }

    @Test
    void aTestGoesToUpstreamOnlyWithOptionsThatItHas() {
        for (String example : EXAMPLES.lines().toList()) {
            TestOptions options = parse(List.of(example.split(" ")));
            boolean hasExtension =
                    CommandWriter.forMaelstrom(options).stream()
                            .flatMap(argument -> TestOption.named(argument).stream())
                            .anyMatch(option -> option.description.startsWith("+"));
            assertEquals(hasExtension, options.optionUnknownToUpstream().isPresent(), example);
        }
    }

    @Test
    void theHelpMarksEachOptionThatUpstreamLacks() {
        for (TestOption<?> option : TestOption.all()) {
            assertEquals(!option.isKnownToUpstream(), option.description.startsWith("+"), option.flag);
        }
    }

    @Test
    void whatMaelstromAssumesIsLeftOut() {
        assertEquals(
                "-w kafka --nodes n1,n2,n3,n4,n5 --time-limit 60 --rate 5 " + LABEL + " --seed 1",
                String.join(" ", written(parse(List.of()))));
    }

    @Test
    void aSeedIsLabelledWithThisSimulatorWhateverItsOwnLabel() {
        assertEquals(written(parse(List.of())), written(parse(List.of("--sim-version", "2"))));
    }

    /** The names of remembered failures are hashes of commands. */
    @Test
    void theOrderOfOptionsIsThatOfEarlierReleases() {
        List<String> command =
                List.of(
                        """
                        -w kafka --node-count 3 --time-limit 7 --rate 0.5 --max-txn-length 2 --max-writes-per-key 5
                        --nemesis partition,kill --nemesis-interval 3 --key-count 3 --stress --stall-at main.go:7
                        --without crash --concurrency 7 --latency 20 --latency-dist uniform --topology line
                        --consistency-models read-atomic --availability 1 --max-msgs-per-op 30 --max-median 400
                        --max-latency 600 --require liveness,safety %s --seed 7\
                        """
                                .formatted(LABEL)
                                .split("\\s"));
        assertEquals(command, written(parse(command)));
    }
}
