package bench.cli.print;

import module java.base;
import bench.base.Context;
import bench.course.Catalogue;
import bench.course.LevelCommand;
import bench.engine.EngineKind;
import bench.finding.Code;
import bench.run.TestOptions;
import bench.scenario.CommandWriter;
import bench.scenario.SeedText;
import bench.verify.TestResult;
import bench.verify.TestSpec;

/**
 * Writes the command that repeats the failure of a test with several runs. For example, if the official run of a level
 * has failed on the simulator, that is the level's {@code challenge} command with the {@code --seed} of that run.
 */
record FailureCommand(Context context, TestSpec spec, TestResult result) {

    /** Returns the arguments after {@code maelstrom} that repeat the failure: by its seed, if it was simulated. */
    List<String> repeatArguments() throws IOException {
        if (origin().searchHasFound(Code.MAP_RACE)) { // only a search runs the race detector
            return commandArguments(spec.options(), List.of("--search-seed", origin().searchSeed()));
        }
        TestOptions options = origin().runBeforeElectionCheck().orElseGet(origin()::originalRun).test();
        if (result.ranOn(EngineKind.SIM)) {
            return commandArguments(options, List.of("--seed", SeedText.of(options.seed())));
        }
        return commandArguments(options, List.of("--engine", result.engine()));
    }

    /**
     * Returns the arguments of a {@code challenge} command if possible, and otherwise those of a {@code test} command.
     *
     * @param runSelection the options that select the failing run among the runs of the test
     */
    private List<String> commandArguments(TestOptions options, List<String> runSelection) throws IOException {
        // Only a level tests the elections alone, and only a level stops a run at its limit on messages.
        boolean hasTestedElections = origin().runBeforeElectionCheck().isPresent();
        boolean wasStoppedAtLimit = origin().originalRun().limitStop().isPresent();
        boolean needsLevel = hasTestedElections || wasStoppedAtLimit;
        if (needsLevel || isUnchangedLevel(options)) {
            Catalogue.Challenge level = Catalogue.require(spec.level().orElseThrow());
            return new LevelCommand(context, level).arguments(spec, runSelection);
        }

        List<String> furtherOptions = new ArrayList<>(runSelection);
        furtherOptions.addAll(List.of("--bin", spec.bin()));
        boolean hasSeed = false; // the run selection has the seed, if one is needed
        return CommandWriter.write(options, hasSeed, furtherOptions, spec.args());
    }

    /** Whether a run is the quiet or the official run of a level, with that level's requirements and arguments. */
    private boolean isUnchangedLevel(TestOptions options) throws IOException {
        if (spec.level().isEmpty()) {
            return false;
        }
        Catalogue.Challenge level = Catalogue.require(spec.level().get());
        boolean isRunOfLevel = options.isQuietRun() || options.identity().equals(level.test().identity());
        return isRunOfLevel
                && spec.options().required().equals(level.test().required())
                && spec.args().equals(level.headerOf(context, spec.bin()).args());
    }

    private FailureOrigin origin() {
        return new FailureOrigin(spec, result);
    }
}
