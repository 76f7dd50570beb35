package bench.verify.steps;

import module java.base;
import bench.base.Context;
import bench.base.os.BackgroundTask;
import bench.engine.sim.NodeRuntime.PatchedGo;
import bench.finding.Code;
import bench.finding.Finding;
import bench.finding.Frame;
import bench.node.go.GoPatchException;
import bench.node.go.RaceBuild;
import bench.node.go.StallingBuild;
import bench.program.BuildException;
import bench.program.Builder;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.search.RecordedRun;
import bench.search.pool.SimulationPool;
import bench.search.races.DataRace;
import bench.search.races.RaceResult;
import bench.search.races.RaceSearch;
import bench.search.swarm.RunKind;
import bench.search.swarm.SwarmResult;
import bench.search.swarm.SwarmSearch;
import bench.verify.SearchResult;
import bench.verify.TestSpec.Policy;

/**
 * Looks for data races in a Go program, as the last part of a search. It builds the program with Go's race detector
 * while the randomized runs are being made, and then runs that build.
 *
 * <p>A data race is only a warning, with two exceptions that fail the test: a race on a map, which is fatal in Go, and
 * a race that is shown to cause a violation when goroutines stall at its lines.
 */
final class RaceCheck {

    private final TestRuns runs;
    private final Builder builder;
    private final Context context;
    private final TestOptions options;
    private final int cores;
    private final PatchedGo program;
    private final BackgroundTask<RaceBuild.Binary> raceBuild;

    /** Starts the build with the race detector in the background. */
    RaceCheck(TestRuns runs, int cores) {
        this.runs = runs;
        this.builder = runs.engines.builder();
        this.context = builder.context();
        this.options = runs.plan.request().options();
        this.cores = cores;
        this.program = (PatchedGo) runs.plan.request().host().runtime();

        // A quick test does not wait until Go's standard library has been compiled for the race detector.
        boolean waitsForLibrary = runs.plan.spec().policy() != Policy.QUICK;
        this.raceBuild =
                BackgroundTask.start(
                        () -> new RaceBuild(context, builder.cache()).build(program.source(), waitsForLibrary));
    }

    /** Makes the runs, and adds what they show to a search. If the race detector cannot run, only tells the user. */
    SearchResult runAndAddTo(SearchResult search) throws IOException, InterruptedException {
        RaceResult races;
        try {
            races = runRaceDetector();
        } catch (GoPatchException e) {
            runs.reportFinding(Finding.of(Code.NO_RACE_DETECTOR).with("reason", e.getMessage()));
            return search;
        }
        if (races.whyNoRunWorked().isPresent()) {
            runs.reportFinding(Finding.of(Code.NO_RACE_DETECTOR).with("failure", races.whyNoRunWorked().get()));
            return search;
        }

        if (races.hasFatalRace()) {
            return search.withRaces(races, describeFirstRace(races, Code.MAP_RACE), Optional.empty());
        }
        Optional<RecordedRun> failingRun = provokeViolation(races);
        Code code = failingRun.isPresent() ? Code.HARMFUL_RACE : Code.DATA_RACE;
        return search.withRaces(races, describeFirstRace(races, code), failingRun);
    }

    private RaceResult runRaceDetector() throws IOException, InterruptedException {
        try (var _ = context.activities().begin("building and running with the race detector");
                SimulationPool pool = runs.newPool(cores, options)) {
            RaceSearch search = new RaceSearch(program.launch(), raceBuild.await(), context.stuckTimeout());
            return search.findRaces(options.reset(TestOption.POWER_LOSS), pool); // lost data causes no race
        }
    }

    /** Returns one finding with the two lines of the first race, or no finding if there is no race. */
    private List<Finding> describeFirstRace(RaceResult races, Code code) {
        if (races.allRaces().isEmpty()) {
            return List.of();
        }
        DataRace first = races.allRaces().getFirst();
        return List.of(Finding.of(code).withStack(List.of(frame(first.earlier()), frame(first.later()))));
    }

    private Frame frame(DataRace.Access access) {
        return new Frame(context.shown(access.file()).toString(), access.line());
    }

    /**
     * Looks for a violation that these races cause, in stressed runs whose goroutines stall at the racing lines.
     * Returns the failing run, or empty if there is none. That does not prove the races harmless.
     */
    private Optional<RecordedRun> provokeViolation(RaceResult races) throws InterruptedException {
        // Some races appear only with more clients than the test has. Those can be provoked only in the "larger" runs,
        // which go beyond the test's sizes. Runs of the usual sizes can provoke only the other races.
        boolean usesUsualRuns = !races.races().isEmpty();
        Predicate<RunKind> isWorthRunning = kind -> kind.isLarger() || usesUsualRuns;

        try {
            return searchWithStalls(racingLines(races.allRaces()), isWorthRunning);
        } catch (BuildException e) {
            runs.reportFinding(Finding.of(Code.NO_STALLS).with("reason", e.getMessage()));
            return Optional.empty();
        }
    }

    /** Returns the first failing run among the stressed runs that stall at these lines. */
    private Optional<RecordedRun> searchWithStalls(List<String> lines, Predicate<RunKind> isWorthRunning)
            throws InterruptedException {
        if (lines.isEmpty()) {
            return Optional.empty();
        }
        TestOptions stalling = options.with(TestOption.STALL_AT, lines);

        try (var _ = context.activities().begin("stalling goroutines at the lines of a data race");
                SimulationPool pool = runs.newPool(cores, stalling)) {
            SwarmSearch search = SwarmSearch.of(stalling, runs.player(stalling), runs.costs());
            int count = runs.plan.spec().randomizedRuns().orElse(search.plan().size());
            SwarmResult result = search.runStressedOnly(count, isWorthRunning, pool);
            runs.warnings.add(result);
            return result.failure().map(SwarmResult.Failure::run);
        }
    }

    /** Returns the lines of these races as {@code --stall-at} names them, sorted and without duplicates. */
    private List<String> racingLines(List<DataRace> races) {
        StallingBuild stallingBuild = new StallingBuild(context, builder.cache(), program.source());
        SortedSet<String> lines = new TreeSet<>();
        for (DataRace race : races) {
            for (DataRace.Access access : List.of(race.earlier(), race.later())) {
                stallingBuild.stallLocationOf(access.file(), access.line()).ifPresent(lines::add);
            }
        }
        return List.copyOf(lines);
    }
}
