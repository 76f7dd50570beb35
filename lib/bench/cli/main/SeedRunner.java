package bench.cli.main;

import module java.base;
import bench.base.Context;
import bench.base.os.CpuAffinity;
import bench.engine.EngineKind;
import bench.engine.sim.Player;
import bench.report.RunReport;
import bench.run.TestOptions;
import bench.run.log.LogHead;
import bench.search.pool.SeedPool.SeedJob;
import bench.search.pool.SeedPool;
import bench.search.seeds.RunClassifier;
import bench.search.seeds.TallyLine;
import bench.verify.TestListener;
import bench.verify.TestService;
import bench.verify.TestSpec;
import bench.verify.plan.TestPlan;

/** Simulates the seeds that a worker process receives, and keeps their program loaded from one job to the next. */
final class SeedRunner {

    private final Supplier<Context> jobContexts;

    /** Null until the first job. All seeds use this one build, even if the source is edited meanwhile. */
    private LoadedProgram program;

    /** A program that has been built, and the {@link Player} that simulates its runs. */
    private record LoadedProgram(TestService service, TestPlan plan, Player player) {}

    SeedRunner(Supplier<Context> jobContexts) {
        this.jobContexts = jobContexts;
    }

    /**
     * Simulates one run of a series, which is many runs of the same program, as for {@code --seeds}. Returns the run's
     * verdict, and also its folder if the job asks to store the run.
     */
    String run(SeedJob job) throws IOException, InterruptedException {
        TestOptions options = job.test().options();
        if (program == null) {
            program = load(job, options);
        }
        TestService service = program.service;
        TestPlan plan = service.planOfRun(program.plan, options);

        if (job.answer() == SeedPool.Answer.STORED) {
            RunReport report = service.investigate(plan, TestListener.NONE).storeRun();
            return new SeedPool.Stored(report.folder(), report.run().reason()).toLine();
        }

        // The series may run as separate processes. A run that fails by a race between threads is still planned
        // in-process, because only there do threads stall. Such a run needs a player of its own.
        boolean isHostedLikeSeries = plan.spec().program().equals(job.program());
        Player player = isHostedLikeSeries ? program.player : service.engines().sim().player(plan.request());
        LogHead log = new LogHead();
        return TallyLine.write(RunClassifier.classify(job.run(), player.play(options, log), log, job.origin()));
    }

    /** Builds the program of a series for the simulator. */
    private LoadedProgram load(SeedJob job, TestOptions options) throws IOException, InterruptedException {
        Context context = jobContexts.get();
        TestService service = new TestService(context);
        TestSpec spec =
                TestSpec.of(job.program().bin(), options)
                        .withArgs(job.program().args())
                        .withDifference(job.program().difference())
                        .withEngine(EngineKind.SIM);
        TestPlan plan = service.prepare(spec);
        Player player = service.engines().sim().player(plan.request());

        // Nodes that are separate processes take turns with this worker, which is fastest on a single processor.
        String workerNumber = context.environment().get(SeedPool.WORKER_NUMBER);
        if (workerNumber != null && !plan.request().host().isInProcess()) {
            CpuAffinity.pinToOneProcessor(Integer.parseInt(workerNumber));
        }
        return new LoadedProgram(service, plan, player);
    }
}
