import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.base.Context;
import bench.course.Catalogue;
import bench.course.LevelSoak;
import bench.engine.EngineKind;
import bench.engine.Engines;
import bench.run.TestOptions;
import bench.verify.Step;
import bench.verify.TestService;
import bench.verify.TestSpec;
import bench.verify.TestSpec.Policy;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The steps of each kind of test, and whose verdict counts. A step in parentheses only warns, and all others decide. A
 * step runs on the simulator unless it names another engine.
 */
class PlannerTest {

    private static final String ECHO = Shell.home().resolve("echo.java").toString();
    private static final Map<Step.Kind, String> NAMES = Map.of(Step.Kind.REMEMBERED_RUN, "remembered",
            Step.Kind.QUIET_RUN, "quiet", Step.Kind.EARLY_RUNS, "early", Step.Kind.OFFICIAL_RUN, "official",
            Step.Kind.SEARCH, "search", Step.Kind.RACE_CHECK, "races");

    @TempDir
    private Path folder;

    /** The columns are the command, its engine, whether upstream Maelstrom is installed, and the plan. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            test                    |        | no   | remembered early official search (quiet)
            test                    |        | yes  | (remembered) (search) (quiet) official@jepsen
            test                    | sim    | both | remembered early official search (quiet)
            test                    | live   | both | official@live
            test                    | jepsen | both | (remembered) (search) (quiet) official@jepsen
            test --once             |        | no   | official
            test --once             |        | yes  | official@jepsen
            test --seed             |        | both | official
            test --watch            |        | both | remembered early official search (quiet)
            test --seeds            | sim    | both | official
            test --exhaustive       | sim    | both | official
            test --shrink           | sim    | both | official
            why                     | sim    | both | official
            challenge               |        | no   | quiet remembered early official search
            challenge               |        | yes  | quiet remembered early official search official@jepsen
            challenge               | sim    | both | quiet remembered early official search
            challenge               | live   | both | quiet@live official@live
            challenge               | jepsen | both | (quiet) (remembered) (search) official@jepsen
            challenge --once        |        | no   | quiet official
            challenge --once        |        | yes  | quiet official@jepsen
            challenge --seed        |        | both | quiet official
            challenge --search-seed |        | no   | quiet early official search remembered
            challenge --seeds       | sim    | both | quiet official
            challenge --shrink      | sim    | both | quiet official
            watch                   |        | both | quiet remembered early official search
            scorecard               |        | no   | quiet remembered early official search
            scorecard               |        | yes  | quiet remembered early official search official@jepsen
            scorecard CLASS         |        | no   | quiet early official search
            soak                    | sim    | both | quiet early official search
            Levels                  | sim    | both | quiet early official search
            """)
    void hasThesePlans(String command, String engine, String upstream, String plan) throws IOException {
        for (String installed : upstream.equals("both") ? List.of("no", "yes") : List.of(upstream)) {
            Context context = withUpstreamsTools();
            Optional<Path> maelstrom = Optional.of(folder.resolve("maelstrom")).filter(_ -> installed.equals("yes"));
            Engines engines = new Engines(new TestService(context).engines().builder(), maelstrom, () -> { });
            TestSpec spec = spec(command, context);
            assertEquals(plan, new TestService(engines)
                    .prepare(engine == null ? spec : spec.withEngine(EngineKind.named(engine))).steps().stream()
                    .map(PlannerTest::describe).collect(Collectors.joining(" ")), "installed: " + installed);
        }
    }

    private Context withUpstreamsTools() throws IOException {
        for (String program : List.of("dot", "git", "gnuplot")) {
            Shell.program(folder.resolve("bin").resolve(program), "exit 1");
        }
        return Contexts.in(folder).with("PATH", folder.resolve("bin") + ":" + System.getenv("PATH"));
    }

    /** What each command asks of the service. */
    private static TestSpec spec(String command, Context context) throws IOException {
        Catalogue.Challenge level = Catalogue.require("1");
        TestSpec spec = command.matches("test.*|why") ? TestSpec.of(ECHO, TestOptions.builder("echo").build())
                : level.spec(ECHO);
        return switch (command.replaceFirst("^(test|challenge) ?", "")) {
            case "" -> spec;
            case "--once", "--seeds", "--exhaustive" -> spec.with(Policy.ONCE);
            case "--seed" -> spec.with(Policy.SEEDED).avoidingUpstream();
            case "--shrink", "why" -> spec.with(Policy.ONCE).withShrinkTime(Duration.ofSeconds(1));
            case "--search-seed" -> spec.with(Policy.REPEAT);
            case "--watch" -> spec.avoidingUpstream();
            case "watch" -> level.benchSpec(context, ECHO, 1);
            case "scorecard" -> spec.thorough();
            case "scorecard CLASS", "Levels" -> spec.with(Policy.STATELESS);
            case "soak" -> new LevelSoak(level, Optional.of(ECHO), Optional.of(""), Optional.of("1")).spec(context);
            default -> throw new IllegalArgumentException(command);
        };
    }

    private static String describe(Step step) {
        String engine = step.engine().name();
        String name = NAMES.get(step.kind()) + (engine.equals("sim") ? "" : "@" + engine);
        return step.decides() ? name : "(" + name + ")";
    }
}
