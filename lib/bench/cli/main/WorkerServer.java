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

/**
 * The main loop of a worker process, which runs tests for another command of the bench, such as {@code watch} or {@code
 * test --seeds}. The parent's side of the connection is {@link bench.search.pool.Worker}.
 *
 * <p>Jobs arrive on stdin as {@link WorkerMessage}s, and their output and answers leave on stdout. One thread reads
 * stdin, so that it can cancel the current job at any time. The main thread runs the jobs one by one, and warms up the
 * JVM while there is no job. The process ends when stdin ends, or when a job hits a bug in the bench.
 */
public final class WorkerServer {

    /**
     * How long to wait for a job before a round of warm-up begins. In {@code watch}, the next save often follows a
     * result at once, and its job would first have to cancel the warm-up.
     */
    private static final long IDLE_MILLIS_BEFORE_WARM_UP = 300;

    /** The last element of the queue of jobs. It is never run. */
    private static final FutureTask<String> END_OF_INPUT = new FutureTask<>(() -> "");

    /** The context with the real stdin and stdout, which carry the protocol. Each job gets a context of its own. */
    private final Context processContext;

    private final WarmUp warmUp;
    private final HeapTrimmer heap = new HeapTrimmer();

    /** The latest round of warm-up. The reader thread cancels it when a job arrives. */
    private volatile Future<?> warmUpRound = CompletableFuture.completedFuture(null);

    /** Passes jobs from the reader thread to the main thread. Each job returns its serialized result. */
    private final BlockingQueue<FutureTask<String>> jobs = new LinkedBlockingQueue<>();

    /** Null until the first {@link SeedJob}. All seeds use this one build, even if the source is edited meanwhile. */
    private LoadedProgram program;

    /** A program that has been built, and the {@link Player} that simulates its runs. */
    private record LoadedProgram(TestService service, TestPlan plan, Player player) {}

    /** The stream of the parent for which some output of a job is meant. */
    private enum Channel {
        STDOUT,
        STDERR
    }

    public WorkerServer(Context processContext) {
        this.processContext = processContext;
        this.warmUp = new WarmUp(processContext);
    }

    /** Runs jobs until stdin ends, and returns the exit status of the process. */
    public int serve() throws Throwable {
        BackgroundTask<Void> reader = BackgroundTask.start(this::readJobs);
        send(new Ready());

        for (FutureTask<String> job = awaitJob(); job != END_OF_INPUT; job = awaitJob()) {
            job.run();
            Thread.interrupted(); // clears the flag, because a cancellation is meant for that job only
            ShutdownHook.haltIfEnding(); // if a signal has killed the nodes, the result means nothing
            if (AbandonedThreads.pollRunning()) {
                send(new Spoiled()); // a node's thread is still running, so the parent must send no further job
            }
            send(answerTo(job));
            heap.afterJob();
        }

        reader.await();
        return Status.VALID.status();
    }

    /**
     * Returns the next job, and runs rounds of warm-up while it waits. A round that fails, for example because there is
     * no compiler, only leaves the JVM colder.
     */
    private FutureTask<String> awaitJob() throws InterruptedException {
        while (true) {
            Optional<FutureTask<Boolean>> round = warmUp.nextRound();
            if (round.isEmpty()) {
                return jobs.take();
            }
            warmUpRound = round.get();

            FutureTask<String> job = jobs.poll(IDLE_MILLIS_BEFORE_WARM_UP, TimeUnit.MILLISECONDS);
            if (job != null) {
                return job;
            }
            round.get().run();
            Thread.interrupted(); // clears the flag, in case a job has cancelled the round
            heap.afterJob();
        }
    }

    /** Queues the jobs from stdin. Any message, and the end of stdin, cancels the previous job if it is unfinished. */
    private Void readJobs() throws IOException {
        BufferedReader in = new BufferedReader(new InputStreamReader(processContext.in(), StandardCharsets.UTF_8));
        Future<?> previousJob = CompletableFuture.completedFuture(null);
        try {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                previousJob.cancel(true);
                if (WorkerMessage.parse(line) instanceof Job job) {
                    FutureTask<String> task = new FutureTask<>(() -> run(job));
                    previousJob = task;
                    enqueue(task);
                }
            }
            return null;
        } finally {
            previousJob.cancel(true);
            enqueue(END_OF_INPUT);
        }
    }

    private void enqueue(FutureTask<String> job) {
        jobs.add(job);
        warmUpRound.cancel(true);
    }

    /**
     * Returns the message that answers a finished job. An exception that is not meant for the user is a bug in the
     * bench, and is thrown again.
     */
    private WorkerMessage answerTo(Future<String> job) throws Throwable {
        if (job.isCancelled()) {
            return new Failed(Status.BROKEN, "The test was cancelled.");
        }
        if (job.state() == Future.State.SUCCESS) {
            return new Done(job.resultNow());
        }
        UserFacingError error = UserFacingError.of(job.exceptionNow(), processContext).orElseThrow(job::exceptionNow);
        return new Failed(error.status(), error.message());
    }

    /** Runs a job, and returns its serialized result. */
    private String run(Job job) throws IOException, InterruptedException {
        return switch (job) {
            case WatchJob test -> {
                warmUp.expect(test.spec());
                yield test.run(jobContext(test.window())).toJson();
            }
            case ScreenJob test -> {
                warmUp.expect(test.spec());
                yield test.run(jobContextWithoutTerminal(), this::send).toJson();
            }
            case ReferenceJob reference -> reference.run(jobContextWithoutTerminal());
            case BatchTest test -> test.run(jobContextWithoutTerminal(), BuildMemo.NONE, () -> {}).toJson();
            case SeedJob seed -> runSeed(seed);
            default -> throw new IllegalArgumentException("unknown job: " + job);
        };
    }

    /**
     * Simulates one run of a series, which is many runs of the same program, as for {@code --seeds}. Returns the run's
     * verdict, and also its folder if the job asks to store the run.
     */
    private String runSeed(SeedJob job) throws IOException, InterruptedException {
        TestOptions options = job.test().options();
        if (program == null) {
            program = load(job, options);
        }
        TestService service = program.service;
        TestPlan plan = service.planOfRun(program.plan, options);

        if (job.isToBeStored()) {
            Investigation investigation = service.investigate(plan, TestListener.NONE);
            RunReport report = investigation.store(investigation.replay(options));
            return new SeedPool.Stored(report.folder(), report.run().reason()).toLine();
        }

        // The series may run as separate processes. A run that fails by a race between threads is still planned
        // in-process, because only there do threads stall. Such a run needs a player of its own.
        boolean isHostedLikeSeries = plan.spec().program().equals(job.program());
        Player player = isHostedLikeSeries ? program.player : service.engines().sim().player(plan.request());
        LogHead log = new LogHead();
        return Tally.of(job.run(), player.play(options, log), log, job.origin()).toLine();
    }

    /** Builds the program of a series for the simulator. */
    private LoadedProgram load(SeedJob job, TestOptions options) throws IOException, InterruptedException {
        TestService service = new TestService(jobContextWithoutTerminal());
        TestSpec spec =
                TestSpec.of(job.program().bin(), options)
                        .withArgs(job.program().args())
                        .withDifference(job.program().difference())
                        .withEngine(EngineKind.SIM);
        TestPlan plan = service.prepare(spec);
        SimEngine sim = service.engines().sim();
        Player player = sim.player(plan.request());

        // Nodes that are separate processes take turns with this worker, which is fastest on a single processor.
        String workerNumber = processContext.environment().get(SeedPool.WORKER_NUMBER);
        if (workerNumber != null && !sim.sharesJvm(plan.request())) {
            CpuAffinity.pinToOneProcessor(Integer.parseInt(workerNumber));
        }
        return new LoadedProgram(service, plan, player);
    }

    private Context jobContextWithoutTerminal() {
        return jobContext(Optional.empty());
    }

    /**
     * Returns a context for one job. It has no stdin, and its stdout and stderr go to the parent as messages.
     *
     * @param window the size of the parent's terminal; empty if the output is not formatted for a terminal
     */
    private Context jobContext(Optional<Tty.Size> window) {
        boolean isTerminal = window.isPresent();
        OutputStream stdout = forwardingStream(Channel.STDOUT);
        OutputStream stderr = forwardingStream(Channel.STDERR);

        TerminalStream unsized = TerminalStream.of(stdout, isTerminal, processContext.environment());
        TerminalStream out = window.map(unsized::in).orElse(unsized);
        TerminalStream err = out.redirectedTo(stderr);
        return new Context(
                processContext.folder(),
                processContext.environment(),
                InputStream.nullInputStream(),
                out,
                err,
                processContext.installation(),
                processContext.processors(),
                processContext.limits(),
                new ActivityPrinter(err));
    }

    /** Returns a stream that collects bytes, and sends them to the parent as one message when it is flushed. */
    private OutputStream forwardingStream(Channel channel) {
        return new ByteArrayOutputStream() {
            @Override
            public synchronized void flush() {
                if (size() > 0) {
                    send(new Output(toByteArray(), channel == Channel.STDERR));
                    reset();
                }
            }
        };
    }

    private void send(WorkerMessage message) {
        processContext.out().print(message.toLine());
    }
}
