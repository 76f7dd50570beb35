import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.base.Context;
import bench.course.Catalogue;
import bench.course.LevelSoak;
import bench.engine.EngineKind;
import bench.engine.Engines;
import bench.run.SimVersion;
import bench.run.TestOptions;
import bench.scenario.CommandReader;
import bench.verify.TestService;
import bench.verify.TestSpec;
import bench.verify.TestSpec.Policy;
import bench.verify.plan.Outcome;
import bench.verify.plan.Step;
import bench.verify.plan.TestPlan;
import bench.verify.plan.Transitions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The steps of each kind of test, and what follows each outcome. A step runs on the simulator unless it names another
 * engine.
 */
@Tag("real")
class PlannerTest {

    private static final String ECHO = Shell.home().resolve("echo.java").toString();
    private static final Map<Step.Kind, String> SHORT_NAMES =
            Map.of(Step.Kind.EARLY_QUIET_RUN, "Quiet", Step.Kind.REAL_TIME_RUN, "restart");

    @TempDir private Path folder;

    /** The columns are the command, its engine, whether upstream Maelstrom is installed, and the plan. */
    @Tag("slow")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
"""
test                    |        | no   | remembered early official search quiet
test                    |        | yes  | remembered early official search quiet official@jepsen
test                    | sim    | both | remembered early official search quiet
test                    | live   | both | official@live
test                    | jepsen | both | remembered early official search quiet official@jepsen
test --once             |        | no   | official
test --once             |        | yes  | official@jepsen
test --seed             |        | both | official
test --watch            |        | both | remembered early official search quiet
test --seeds            | sim    | both | official
test --exhaustive       | sim    | both | official
test --shrink           | sim    | both | official
test --shrink-time      |        | no   | remembered early official search quiet
test --shrink-time      |        | yes  | remembered early official search quiet official@jepsen
test --require          | sim    | both | official quiet
test --without          |        | both | official
why                     | sim    | both | official
challenge               |        | no   | Quiet remembered early official search quiet
challenge               |        | yes  | Quiet remembered early official search quiet \
official@jepsen
challenge               | sim    | both | Quiet remembered early official search quiet
challenge               | live   | both | Quiet@live official@live quiet@live
challenge               | jepsen | both | Quiet remembered early official search quiet \
official@jepsen
challenge --once        |        | no   | Quiet official quiet
challenge --once        |        | yes  | Quiet official@jepsen quiet
challenge --seed        |        | both | Quiet official quiet
challenge --search-seed |        | no   | Quiet early official search remembered quiet
challenge --seeds       | sim    | both | Quiet official quiet
challenge --shrink      | sim    | both | Quiet official quiet
watch                   |        | both | Quiet remembered early official search quiet
scorecard               |        | no   | Quiet remembered early official search quiet
scorecard               |        | yes  | Quiet remembered early official search quiet \
official@jepsen
scorecard CLASS         |        | no   | Quiet early official search quiet
soak                    | sim    | both | Quiet early official search quiet
Levels                  | sim    | both | Quiet early official search quiet
""")
    void hasThesePlans(String command, String engine, String upstream, String plan) throws IOException {
        for (String installed : upstream.equals("both") ? List.of("no", "yes") : List.of(upstream)) {
            assertEquals(
                    plan, describe(transitions(command, engine, installed).plan().steps()), "installed: " + installed);
        }
    }

    /**
     * After the columns of a plan come the steps that do not pass, each with its outcome, and the steps that follow the
     * last of them.
     */
    @Tag("slow")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
"""
challenge        |        | yes | Quiet FOUND, counterexample FAILED        |
challenge        |        | yes | Quiet STOPPED                             | traffic
challenge        |        | yes | remembered FOUND, counterexample FAILED   |
challenge        |        | yes | early FOUND, counterexample FAILED        |
challenge        |        | yes | early DISTURBED                           |
challenge        |        | yes | official FAILED                           |
challenge        |        | yes | official FOUND, counterexample FAILED     |
challenge        |        | yes | search FAILED                             |
challenge        |        | yes | search FOUND, counterexample STOPPED      | traffic
challenge        |        | yes | quiet FOUND, counterexample FAILED        |
test --once      |        | no  | official FOUND                            | counterexample

challenge        |        | yes | official OVER_LIMITS                      | search quiet
challenge        |        | yes | search FOUND, counterexample OVER_LIMITS  | search quiet
challenge        |        | yes | remembered FOUND, counterexample OVER_LIMITS | early official search \
quiet
challenge --search-seed | | no  | remembered FOUND, counterexample OVER_LIMITS | quiet
challenge --seed |        | no  | official OVER_LIMITS                      | quiet
test             |        | no  | official OVER_LIMITS                      | search quiet

challenge        |        | yes | official STOPPED_AT_LIMIT                 | quiet
challenge --search-seed | | yes | official STOPPED_AT_LIMIT                 | remembered quiet
challenge --seed |        | yes | official STOPPED_AT_LIMIT                 | quiet

challenge        |        | no  | official STOPPED                          | traffic
challenge        |        | no  | official STOPPED, traffic FAILED          |
challenge        |        | no  | official STOPPED, traffic STOPPED         | restart@live
challenge        |        | yes | official STOPPED, traffic STOPPED         | restart@jepsen
challenge        | sim    | no  | official STOPPED, traffic STOPPED         |
challenge --seed |        | no  | official STOPPED, traffic STOPPED         |
challenge        |        | no  | official STOPPED, traffic STOPPED, restart STOPPED, traffic STOPPED |

challenge --once |        | yes | official REFUSED                          | official
challenge --once | jepsen | yes | official REFUSED                          |
test --once      |        | yes | official REFUSED                          |
challenge        |        | yes | official STOPPED, traffic STOPPED, restart REFUSED | official@live

test             |        | yes | search FAILED                             |
test             |        | yes | search FOUND, counterexample FAILED       |
test             |        | yes | search FOUND, counterexample OVER_LIMITS  | search quiet
test             |        | yes | quiet FOUND, counterexample FAILED        |
test             | jepsen | yes | official STOPPED, traffic STOPPED         | restart@jepsen
challenge        | jepsen | yes | Quiet FOUND, counterexample FAILED        |
""")
    void goesOnLikeThis(String command, String engine, String upstream, String outcomes, String remaining)
            throws IOException {
        Transitions transitions = transitions(command, engine, upstream);
        List<Step> steps = transitions.plan().steps();
        for (String ended : outcomes.split(", ")) {
            String[] nameAndOutcome = ended.split(" ");
            while (!name(steps.getFirst()).equals(nameAndOutcome[0])) {
                steps = transitions.next(steps.getFirst(), Outcome.PASSED, steps.subList(1, steps.size()));
            }
            steps =
                    transitions.next(
                            steps.getFirst(), Outcome.valueOf(nameAndOutcome[1]), steps.subList(1, steps.size()));
        }
        assertEquals(Objects.requireNonNullElse(remaining, ""), describe(steps));
    }

    @Test
    void aRememberedOfficialRunComesFirstWithItsSeed() throws IOException {
        Files.writeString(
                folder.resolve("node.java"), Files.readString(Path.of(ECHO)).replace("lib/", Shell.home() + "/lib/"));
        Files.writeString(
                Files.createDirectories(folder.resolve(".maelstrom-failures/node.java")).resolve("1.command"),
                "test -w echo --node-count 1 --time-limit 10 --seed 77v" + SimVersion.CURRENT);
        TestPlan plan =
                new TestService(Contexts.in(folder))
                        .prepare(Catalogue.require("1").spec("node.java").avoidingUpstream());
        assertEquals("Quiet official remembered search quiet", describe(plan.steps()));
        assertEquals(77, plan.request().options().seed());
    }

    private Transitions transitions(String command, String engine, String upstream) throws IOException {
        Context context = withUpstreamsTools();
        Optional<Path> maelstrom = Optional.of(folder.resolve("maelstrom")).filter(_ -> upstream.equals("yes"));
        Engines engines = new Engines(new TestService(context).engines().builder(), maelstrom, () -> {});
        TestSpec spec = spec(command, context);
        return new Transitions(
                new TestService(engines).prepare(engine == null ? spec : spec.withEngine(EngineKind.named(engine))),
                engines.live());
    }

    private Context withUpstreamsTools() throws IOException {
        for (String program : List.of("dot", "git", "gnuplot")) {
            Shell.program(folder.resolve("bin").resolve(program), "exit 1");
        }
        return Contexts.in(folder).with("PATH", folder.resolve("bin") + ":" + Shell.path());
    }

    /** What each command asks of the service. */
    private static TestSpec spec(String command, Context context) throws IOException {
        Catalogue.Challenge level = Catalogue.require("1");
        TestSpec spec =
                command.matches("test.*|why")
                        ? TestSpec.of(ECHO, TestOptions.builder("echo").build())
                        : level.spec(ECHO);
        return switch (command.replaceFirst("^(test|challenge) ?", "")) {
            case "" -> spec;
            case "--once", "--seeds", "--exhaustive" -> spec.with(Policy.ONCE);
            case "--seed" -> spec.with(Policy.SEEDED).avoidingUpstream();
            case "--shrink", "why" -> withShrinking(spec.with(Policy.ONCE), true, Optional.empty());
            case "--shrink-time" -> withShrinking(spec, false, Optional.of(Duration.ofSeconds(1)));
            case "--require" -> spec.with(Policy.ONCE).withOptions(level.test());
            case "--without" -> {
                String options = "-w lin-kv --concurrency 2n --without cas --require liveness";
                yield spec.with(Policy.ONCE).withOptions(CommandReader.parse(List.of(options.split(" "))));
            }
            case "--search-seed" -> spec.with(Policy.REPEAT);
            case "--watch" -> spec.avoidingUpstream();
            case "watch" -> level.benchSpec(context, ECHO, 1);
            case "scorecard" -> spec.with(Policy.THOROUGH);
            case "scorecard CLASS", "Levels" -> spec.with(Policy.STATELESS);
            case "soak" ->
                    new LevelSoak(
                                    level,
                                    Optional.of(ECHO),
                                    Optional.of(""),
                                    Optional.of("1"),
                                    SimVersion.CURRENT,
                                    false,
                                    false)
                            .spec(context);
            default -> throw new IllegalArgumentException(command);
        };
    }

    private static TestSpec withShrinking(TestSpec spec, boolean asksForShrink, Optional<Duration> shrinkTime) {
        return new TestSpec(
                spec.bin(),
                spec.options(),
                spec.args(),
                spec.name(),
                spec.level(),
                spec.engine(),
                spec.testCount(),
                spec.randomizedRuns(),
                asksForShrink,
                shrinkTime,
                spec.flags(),
                spec.policy(),
                spec.isGraded(),
                spec.avoidsUpstream(),
                spec.mayStopEarly(),
                spec.difference());
    }

    /** The first word of its kind. The quiet run with which a level begins is "Quiet". */
    private static String name(Step step) {
        return SHORT_NAMES.getOrDefault(step.kind(), step.kind().name().split("_")[0].toLowerCase(Locale.ROOT));
    }

    private static String describe(List<Step> steps) {
        return steps.stream()
                .map(step -> {
                    String engine = step.engine().name();
                    return name(step) + (engine.equals("sim") ? "" : "@" + engine);
                })
                .collect(Collectors.joining(" "));
    }
}
