package bench.verify;

import module java.base;
import bench.base.Context;
import bench.base.os.BackgroundTask;
import bench.base.text.Printable;
import bench.engine.CostModel;
import bench.engine.Engine.Request;
import bench.engine.Engines;
import bench.engine.Fallback;
import bench.engine.SimEngine;
import bench.engine.sim.NodeRuntime.PatchedGo;
import bench.node.go.GoPatchException;
import bench.node.go.RaceBuild;
import bench.node.go.StallingBuild;
import bench.program.BuildException;
import bench.program.Builder;
import bench.search.RecordedRun;
import bench.search.pool.SimulationPool;
import bench.search.races.RaceResult;
import bench.search.races.RaceSearch;
import bench.search.swarm.RunsPerWorkload;
import bench.search.swarm.SwarmResult;
import bench.search.swarm.SwarmSearch;

/** The last part of the search for a Go node: makes a race build beside the randomized runs, and then runs it. */
final class RaceCheck {

    private final Builder builder;
    private final Context context;
    private final SimEngine engine;
    private final Request request;
    private final PatchedGo program;
    private final BackgroundTask<RaceBuild.Binary> build;

    private RaceCheck(Engines engines, Request request, PatchedGo program, boolean waitsForLibrary) {
        this.builder = engines.builder();
        this.context = builder.context();
        this.engine = engines.sim();
        this.request = request;
        this.program = program;
        this.build = BackgroundTask.start(
                () -> new RaceBuild(context, builder.cache()).build(program.source(), waitsForLibrary));
    }

    /**
     * Starts the build. Empty unless the node runs with the patched Go runtime.
     *
     * @param waitsForLibrary whether to wait if Go's library has not been compiled for the race detector yet
     */
    static Optional<RaceCheck> begin(Engines engines, Request request, boolean waitsForLibrary) {
        return engines.sim().runtime(request) instanceof PatchedGo program
                ? Optional.of(new RaceCheck(engines, request, program, waitsForLibrary)) : Optional.empty();
    }

    /** Plays the runs. If that is not possible, it prints why, and returns nothing. */
    Optional<RaceResult> play(int cores) throws IOException, InterruptedException {
        RaceResult result;
        try (var _ = context.activities().begin("building and running with the race detector");
                SimulationPool pool = new SimulationPool(cores, () -> engine.player(request))) {
            result = new RaceSearch(program.launch(), build.await(), context.patience())
                    .play(request.options(), pool);
        } catch (GoPatchException e) {
            return notChecked(e.getMessage());
        }
        return result.whyNoRun().isEmpty() ? Optional.of(result) : notChecked(
                "with the race detector, %s\nCheck that the program runs when it is built with go build -race"
                        .formatted(result.whyNoRun().get()));
    }

    /**
     * Looks for a violation that these races cause, in stressed runs whose goroutines stall at the racing lines. Empty
     * if there is none, which does not prove the races harmless.
     *
     * @param runs how many; empty for as many as a search has
     */
    Optional<RecordedRun> provoke(RaceResult result, OptionalInt runs, int cores) throws InterruptedException {
        StallingBuild stalls = new StallingBuild(context, builder.cache(), program.source());
        List<String> lines = result.races().stream().flatMap(race -> Stream.of(race.earlier(), race.later()))
                .flatMap(access -> stalls.name(access.file(), access.line()).stream()).distinct().sorted().toList();
        if (lines.isEmpty()) {
            return Optional.empty();
        }
        Request stalling = request.withOptions(request.options().withStallsAt(lines));
        try (var _ = context.activities().begin("stalling goroutines at the lines of a data race");
                SimulationPool pool = new SimulationPool(cores, () -> engine.player(stalling))) {
            SwarmSearch search = new SwarmSearch(stalling.options(),
                    RunsPerWorkload.of(stalling.options(), engine.player(stalling)), CostModel.of(engine, stalling));
            return search.playStressedRuns(runs.orElse(search.plan().size()), pool).failure()
                    .map(SwarmResult.Failure::run);
        } catch (BuildException e) {
            engine.fallbacks().print(new Fallback("goroutines could not be stalled at a data race: " + e.getMessage(),
                    "a race that causes a violation stays a warning"), context.out());
            return Optional.empty();
        }
    }

    /** The first race in a few words, for the test's result; empty if there is none. */
    static Optional<String> summary(RaceResult result, Context context) {
        return result.all().stream().findFirst().map(race -> "a data race %sat %s".formatted(
                result.isFatal() ? "on a map " : "", Stream.of(race.earlier(), race.later())
                        .map(access -> Printable.text(context.shown(access.file()) + ":" + access.line())).distinct()
                        .collect(Collectors.joining(" and "))));
    }

    private Optional<RaceResult> notChecked(String reason) {
        engine.fallbacks().print(new Fallback("races were not checked: " + reason, Fallback.WITHOUT_RACE_DETECTOR),
                context.out());
        return Optional.empty();
    }
}
