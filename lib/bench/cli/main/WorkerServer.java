package bench.cli.main;

import module java.base;
import bench.base.Context;
import bench.base.os.BackgroundTask;
import bench.base.os.CpuAffinity;
import bench.base.os.ShutdownHook;
import bench.base.term.TerminalStream;
import bench.base.term.Tty;
import bench.check.Status;
import bench.cli.print.ActivityPrinter;
import bench.cli.watch.ReferenceJob;
import bench.cli.watch.ScreenJob;
import bench.cli.watch.WarmUp;
import bench.cli.watch.WatchJob;
import bench.engine.EngineKind;
import bench.engine.SimEngine;
import bench.engine.sim.Player;
import bench.node.jvm.AbandonedThreads;
import bench.program.BuildMemo;
import bench.report.RunReport;
import bench.run.TestOptions;
import bench.run.log.LogHead;
import bench.search.pool.HeapTrimmer;
import bench.search.pool.SeedPool;
import bench.search.pool.SeedPool.SeedJob;
import bench.search.pool.WorkerMessage;
import bench.search.pool.WorkerMessage.Done;
import bench.search.pool.WorkerMessage.Failed;
import bench.search.pool.WorkerMessage.Job;
import bench.search.pool.WorkerMessage.Output;
import bench.search.pool.WorkerMessage.Ready;
import bench.search.pool.WorkerMessage.Spoiled;
import bench.search.seeds.Tally;
import bench.verify.BatchTest;
import bench.verify.TestListener;
import bench.verify.TestService;
import bench.verify.TestSpec;
import bench.verify.UserFacingError;
import bench.verify.plan.TestPlan;
import bench.verify.steps.Investigation;

/** The process behind a {@link Worker}: runs the jobs on stdin until it ends. A failure of the bench ends it, too. */
public final class WorkerServer {

    /** A save often follows a result at once, and would have to cancel a warm-up first. */
    private static final long IDLE_MILLIS = 300;

    private final Context process;
    private final WarmUp warmUp;
    private final HeapTrimmer heap = new HeapTrimmer();
    private volatile Future<?> warmUpRound = CompletableFuture.completedFuture(null);

    /** An empty element stands for the end of stdin. */
    private final BlockingQueue<Optional<FutureTask<String>>> jobs = new LinkedBlockingQueue<>();

    /** Null until the first seed. All seeds use that build, even if the source is edited meanwhile. */
    private LoadedProgram program;

    private record LoadedProgram(TestService service, TestPlan plan, Player player) {}

    public WorkerServer(Context process) {
        this.process = process;
        this.warmUp = new WarmUp(process);
    }

    /** Returns the exit status. */
    public int serve() throws Throwable {
        BackgroundTask<Void> reader = BackgroundTask.start(this::readJobs);
        send(new Ready());
        for (var job = nextJob(); job.isPresent(); job = nextJob()) {
            job.get().run();
            Thread.interrupted(); // a cancellation is meant for that job only
            ShutdownHook.haltIfEnding(); // a signal has killed the nodes, so the result means nothing
            if (AbandonedThreads.pollRunning()) {
                send(new Spoiled());
            }
            send(answer(job.get()));
            heap.afterJob();
        }
        reader.await();
        return Status.VALID.status();
    }

    /** Warms up while there is none. A round that fails, as without a compiler, only leaves the JVM colder. */
    private Optional<FutureTask<String>> nextJob() throws InterruptedException {
        while (warmUp.nextRound().orElse(null) instanceof FutureTask<?> round) {
            warmUpRound = round;
            if (jobs.poll(IDLE_MILLIS, TimeUnit.MILLISECONDS) instanceof Optional<FutureTask<String>> job) {
                return job;
            }
            round.run();
            Thread.interrupted();
            heap.afterJob();
        }
        return jobs.take();
    }

    private void enqueue(Optional<FutureTask<String>> job) {
        jobs.add(job);
        warmUpRound.cancel(true);
    }

    /** Anything that follows a job cancels it, if it still runs. */
    private Void readJobs() throws IOException {
        BufferedReader in = new BufferedReader(new InputStreamReader(process.in(), StandardCharsets.UTF_8));
        Optional<FutureTask<String>> last = Optional.empty();
        try {
            while (in.readLine() instanceof String line) {
                last.ifPresent(task -> task.cancel(true));
                if (WorkerMessage.parse(line) instanceof Job job) {
                    last = Optional.of(new FutureTask<>(() -> run(job)));
                    enqueue(last);
                }
            }
            return null;
        } finally {
            last.ifPresent(task -> task.cancel(true));
            enqueue(Optional.empty());
        }
    }

    private WorkerMessage answer(Future<String> job) throws Throwable {
        if (job.isCancelled()) {
            return new Failed(Status.BROKEN, "The test was cancelled.");
        } else if (job.state() == Future.State.SUCCESS) {
            return new Done(job.resultNow());
        }
        UserFacingError why = UserFacingError.of(job.exceptionNow(), process).orElseThrow(job::exceptionNow);
        return new Failed(why.status(), why.message());
    }

    private String run(Job job) throws IOException, InterruptedException {
        return switch (job) {
            case WatchJob test -> {
                warmUp.expect(test.spec());
                yield test.run(jobContext(test.window())).toJson();
            }
            case ScreenJob test -> {
                warmUp.expect(test.spec());
                yield test.run(jobContext(Optional.empty()), this::send).toJson();
            }
            case ReferenceJob ours -> ours.run(jobContext(Optional.empty()));
            case BatchTest test -> test.run(jobContext(Optional.empty()), BuildMemo.NONE, () -> {}).toJson();
            case SeedJob seed -> runSeed(seed);
            default -> throw new IllegalArgumentException("unknown job: " + job);
        };
    }

    private String runSeed(SeedJob job) throws IOException, InterruptedException {
        TestOptions test = job.test().options();
        if (program == null) {
            program = load(job, test);
        }
        TestService service = program.service;
        TestPlan run = service.planOfRun(program.plan, test);
        if (job.isToBeStored()) {
            Investigation investigation = service.investigate(run, TestListener.NONE);
            RunReport report = investigation.store(investigation.replay(test));
            return new SeedPool.Stored(report.folder(), report.run().reason()).toLine();
        }
        Player player =
                run.spec().program().equals(job.program())
                        ? program.player
                        : service.engines().sim().player(run.request());
        LogHead log = new LogHead();
        return Tally.of(job.run(), player.play(test, log), log, job.origin()).toLine();
    }

    private LoadedProgram load(SeedJob job, TestOptions test) throws IOException, InterruptedException {
        TestService service = new TestService(jobContext(Optional.empty()));
        TestPlan plan =
                service.prepare(
                        TestSpec.of(job.program().bin(), test)
                                .withArgs(job.program().args())
                                .withDifference(job.program().difference())
                                .withEngine(EngineKind.SIM));
        SimEngine sim = service.engines().sim();
        Player player = sim.player(plan.request());
        String number = process.environment().get(SeedPool.WORKER_NUMBER);
        if (number != null && !sim.sharesJvm(plan.request())) {
            CpuAffinity.stay(Integer.parseInt(number));
        }
        return new LoadedProgram(service, plan, player);
    }

    /** A context whose output becomes messages. */
    private Context jobContext(Optional<Tty.Size> window) {
        TerminalStream stream = TerminalStream.of(forwarding(false), window.isPresent(), process.environment());
        TerminalStream out = window.map(stream::in).orElse(stream);
        TerminalStream err = out.redirectedTo(forwarding(true));
        return new Context(
                process.folder(),
                process.environment(),
                InputStream.nullInputStream(),
                out,
                err,
                process.installation(),
                process.processors(),
                process.limits(),
                new ActivityPrinter(err));
    }

    private OutputStream forwarding(boolean isStderr) {
        return new ByteArrayOutputStream() {
            @Override
            public synchronized void flush() {
                if (size() > 0) {
                    send(new Output(toByteArray(), isStderr));
                    reset();
                }
            }
        };
    }

    private void send(WorkerMessage message) {
        process.out().print(message.toLine());
    }
}
