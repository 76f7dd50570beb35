import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import module java.base;
import bench.base.UsageException;
import bench.cli.options.TestArguments;
import bench.course.Catalogue;
import bench.engine.EngineKind;
import bench.run.Concurrency;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.scenario.CommandReader;
import bench.scenario.CommandWriter;
import bench.verify.TestSpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import tools.jackson.databind.json.JsonMapper;

class CommandReaderTest {

    private static TestOptions read(String line) {
        return CommandReader.parse(List.of(line.split(" ")));
    }

    @Test
    void readsWhatTheBuilderBuilds() {
        assertEquals(
                TestOptions.builder("kafka")
                        .nodeCount(3)
                        .with(TestOption.CONCURRENCY, new Concurrency(2, true))
                        .with(TestOption.RATE, 7.0)
                        .with(TestOption.STRESS, true)
                        .with(TestOption.STALL_AT, List.of("a.go:1", "b.go:2"))
                        .seed(-4)
                        .build(),
                read(
                        "-w=echo -wkafka --concurrency 2n --node-count 3 --rate=7 --stress --stall-at a.go:1 "
                                + "--stall-at b.go:2 --seed -4 -- --rate 9"));
    }

    @Test
    void eachLevelSurvivesACommandABuilderAndJson() {
        for (Catalogue.Challenge level : Catalogue.levels()) {
            TestSpec spec = level.spec("node").withEngine(EngineKind.SIM).withRandomizedRuns(3);
            List<String> command = CommandWriter.write(spec.options(), List.of(), List.of());
            TestOptions parsed = CommandReader.parse(command.subList(1, command.size()));
            assertEquals(spec.options(), parsed.reset(TestOption.SIM_VERSION));
            assertEquals(spec.options(), new TestOptions.Builder(spec.options()).build());
            JsonMapper json = JsonMapper.shared();
            assertEquals(spec, json.readValue(json.writeValueAsString(spec), TestSpec.class));
        }
    }

    @Test
    void typedOptionsOverrideThoseOfALevel() {
        TestArguments typed = new TestArguments();
        new CommandLine(typed).parseArgs("--nodes a,b --rate 2 --topology grid".split(" "));
        assertEquals(
                read("-w echo --nodes a,b --rate 2 --latency 5 --seed 1"),
                typed.over(read("-w echo --node-count 5 --rate 9 --latency 5 --topology line --seed 1")));
    }

    @Test
    void skippedOperationsAreWrittenInOneOrderAndFoundInAny() {
        TestOptions test = read("-w lin-kv --concurrency 2n --without read,cas");
        List<List<String>> spellings = CommandWriter.equivalentCommands(test, List.of()).toList();
        assertEquals(CommandWriter.write(test.reset(TestOption.SEED), List.of(), List.of()), spellings.getFirst());
        assertEquals(
                List.of("cas,read", "read,cas"),
                spellings.stream().map(each -> each.get(each.indexOf("--without") + 1)).toList());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    -w echo --rate         | Missing required parameter for option '--rate' (RATE)
                    -w echo --rate fast    | Invalid value for option '--rate': 'fast' is not a number
                    -w echo --node-cont 3  | Unknown option: '--node-cont'; did you mean --node-count?
                    -w echo --time-limit 0 | Failed to validate "--time-limit 0": Must be from 1 to 1000000
                    --rate 5               | Missing required option: '--workload=NAME'
                    """)
    void refusesInOneLine(String line, String message) {
        assertEquals(message, assertThrows(UsageException.class, () -> read(line)).getMessage());
    }

    @Test
    void twoWaysToTypeATestHaveOneIdentity() {
        TestOptions plain = read("-w echo --node-count 2 --availability total").identity();
        assertEquals(
                plain,
                read("-w echo --nodes n0,n1 --availability 1.0 --concurrency 2 --rate 5.0 "
                                + "--nemesis-interval 3 --require safety --seed 9")
                        .identity());
        assertNotEquals(plain, read("-w echo --nodes a,b --availability total").identity());
    }
}
