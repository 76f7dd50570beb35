package bench.verify.steps;

import module java.base;
import bench.base.Context;
import bench.base.os.BackgroundTask;
import bench.engine.CostModel;
import bench.engine.Engine.Request;
import bench.engine.SimEngine;
import bench.engine.sim.NodeRuntime.PatchedGo;
import bench.finding.Code;
import bench.finding.Finding;
import bench.finding.Frame;
import bench.node.go.GoPatchException;
import bench.node.go.RaceBuild;
import bench.node.go.StallingBuild;
import bench.program.BuildException;
import bench.program.Builder;
import bench.rules.Rule;
import bench.run.TestOption;
import bench.search.RecordedRun;
import bench.search.pool.SimulationPool;
import bench.search.races.DataRace;
import bench.search.races.RaceResult;
import bench.search.races.RaceSearch;
import bench.search.swarm.SwarmResult;
import bench.search.swarm.SwarmSearch;
import bench.verify.SearchResult;

/** The last part of the search for a Go node: makes a race build beside the randomized runs, and then runs it. */
final class RaceCheck {

    private final TestRuns runs;
    private final Builder builder;
    private final Context context;
    private final SimEngine engine;
    private final Request request;
    private final PatchedGo program;
    private final BackgroundTask<RaceBuild.Binary> build;

    /** @param waitsForLibrary whether to wait if Go's library has not been compiled for the race detector yet */
    RaceCheck(TestRuns runs, Request request, boolean waitsForLibrary) {
        this.runs = runs;
        this.builder = runs.engines.builder();
        this.context = builder.context();
        this.engine = runs.engines.sim();
        this.request = request;
        this.program = (PatchedGo) engine.runtime(request);
        this.build =
                BackgroundTask.start(
                        () -> new RaceBuild(context, builder.cache()).build(program.source(), waitsForLibrary));
    }

    /** Makes the runs. A data race is a warning, unless it is on a map, or stalls at its lines cause a violation. */
    SearchResult addTo(SearchResult soFar, int cores) throws IOException, InterruptedException {
        RaceResult races;
        try (var _ = context.activities().begin("building and running with the race detector");
                SimulationPool pool = new SimulationPool(cores, () -> engine.player(request))) {
            races =
                    new RaceSearch(program.launch(), build.await(), context.patience())
                            .play(
                                    request.options().reset(TestOption.POWER_LOSS),
                                    pool); // a race build reports no syncs
        } catch (GoPatchException e) {
            runs.notice(Finding.of(Code.NO_RACE_DETECTOR).with("reason", e.getMessage()));
            return soFar;
        }
        if (races.whyNoRun().isPresent()) {
            runs.notice(Finding.of(Code.NO_RACE_DETECTOR).with("failure", races.whyNoRun().get()));
            return soFar;
        }
        Optional<RecordedRun> harm = races.isFatal() ? Optional.empty() : provoke(races, cores);
        Code code = races.isFatal() ? Code.MAP_RACE : harm.isPresent() ? Code.HARMFUL_RACE : Code.DATA_RACE;
        return soFar.withRaces(
                races,
                races.all().stream()
                        .limit(1)
                        .map(race -> Finding.of(code).withStack(List.of(frame(race.earlier()), frame(race.later()))))
                        .toList(),
                harm);
    }

    private Frame frame(DataRace.Access access) {
        return new Frame(context.shown(access.file()).toString(), access.line());
    }

    /**
     * Looks for a violation that these races cause, in stressed runs whose goroutines stall at the racing lines. Empty
     * if there is none, which does not prove the races harmless.
     */
    private Optional<RecordedRun> provoke(RaceResult result, int cores) throws InterruptedException {
        StallingBuild stalls = new StallingBuild(context, builder.cache(), program.source());
        boolean addsClients = request.options().follows(Rule.PROVOKE_RACES_IN_LARGER_RUNS);
        List<DataRace> races = addsClients ? result.all() : result.races();
        List<String> lines =
                races.stream()
                        .flatMap(race -> Stream.of(race.earlier(), race.later()))
                        .flatMap(access -> stalls.name(access.file(), access.line()).stream())
                        .distinct()
                        .sorted()
                        .toList();
        if (lines.isEmpty()) {
            return Optional.empty();
        }
        boolean hasOwnRaces = !result.races().isEmpty(); // or runs of the usual sizes have nothing to show
        Request stalling = request.withOptions(request.options().with(TestOption.STALL_AT, lines));
        try (var _ = context.activities().begin("stalling goroutines at the lines of a data race");
                SimulationPool pool = new SimulationPool(cores, () -> engine.player(stalling))) {
            SwarmSearch search =
                    SwarmSearch.of(stalling.options(), engine.player(stalling), CostModel.of(engine, stalling));
            int count = runs.test.spec().randomizedRuns().orElse(search.plan().size());
            return search.playStressedRuns(count, kind -> kind.isLarger() ? addsClients : hasOwnRaces, pool)
                    .failure()
                    .map(SwarmResult.Failure::run);
        } catch (BuildException e) {
            runs.notice(Finding.of(Code.NO_STALLS).with("reason", e.getMessage()));
            return Optional.empty();
        }
    }
}
