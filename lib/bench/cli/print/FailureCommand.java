package bench.cli.print;

import module java.base;
import bench.base.Context;
import bench.course.Catalogue;
import bench.course.LevelCommand;
import bench.finding.Code;
import bench.program.ShellWords;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.scenario.CommandWriter;
import bench.scenario.SeedText;
import bench.verify.ShownRun;
import bench.verify.TestSpec;

/**
 * Writes the command that repeats the failure of a test with several runs. For example, if the official run of a level
 * has failed on the simulator, that is the level's {@code challenge} command with the {@code --seed} of that run.
 */
public record FailureCommand(Context context, TestSpec spec) {

    /** Returns the line with the command that repeats a simulated run. */
    public Page lineFor(RunResult simulated) throws IOException {
        return repeatLine(commandArguments(simulated.test(), seedOf(simulated), needsLevel(simulated)));
    }

    /**
     * Returns the line with the command. The command needs no stored file, so it also works when it is copied from the
     * log of a CI pipeline. If the run was stopped at its limit, a second line has the command for the whole run.
     */
    Page linesFor(ShownRun failure) throws IOException {
        return repeatLine(repeatArguments(failure)).then(wholeRunLine(failure.original()));
    }

    /** Returns the line with the command that finishes a run, if the run was stopped at a limit. */
    Page wholeRunLine(RunResult run) {
        if (run.limitStop().isEmpty()) {
            return Page.EMPTY;
        }
        return Page.builder().verbatim("Whole run", spec.commandFor(run.test())).build();
    }

    private static Page repeatLine(List<String> arguments) {
        return Page.builder().verbatim("Repeat", "maelstrom " + ShellWords.join(arguments)).build();
    }

    /** Returns the arguments after {@code maelstrom} that repeat the failure: by its seed, if it was simulated. */
    private List<String> repeatArguments(ShownRun failure) throws IOException {
        boolean needsLevel = needsLevel(failure.original());
        if (failure.isFoundBySearchAs(Code.MAP_RACE)) { // only a search runs the race detector
            List<String> searchSeed = List.of("--search-seed", SeedText.of(spec.options().seed()));
            return commandArguments(spec.options(), searchSeed, needsLevel);
        }
        RunResult run = failure.original();
        if (failure.origin() instanceof ShownRun.Elections(RunResult before)) {
            run = before;
            needsLevel = true; // only a level tests the elections alone
        }
        List<String> engine = List.of("--engine", failure.engine().name());
        return commandArguments(run.test(), failure.engine().isRepeatable() ? seedOf(run) : engine, needsLevel);
    }

    private static List<String> seedOf(RunResult run) {
        return List.of("--seed", SeedText.of(run.test().seed()));
    }

    /** Only a level stops a run at a limit. */
    private static boolean needsLevel(RunResult run) {
        return run.limitStop().isPresent();
    }

    /**
     * Returns the arguments of a {@code challenge} command if possible, and otherwise those of a {@code test} command.
     *
     * @param runSelection the options that select the failing run among the runs of the test
     * @param needsLevel whether only the level's command repeats the failure
     */
    private List<String> commandArguments(TestOptions options, List<String> runSelection, boolean needsLevel)
            throws IOException {
        if (needsLevel || isUnchangedLevel(options)) {
            Catalogue.Challenge level = Catalogue.require(spec.level().orElseThrow());
            return new LevelCommand(context, level).arguments(spec, runSelection);
        }

        List<String> furtherOptions = new ArrayList<>(runSelection);
        furtherOptions.addAll(List.of("--bin", spec.bin()));
        TestOptions withoutSeed = options.reset(TestOption.SEED); // the run selection has the seed, if one is needed
        return CommandWriter.write(withoutSeed, furtherOptions, spec.args());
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
}
