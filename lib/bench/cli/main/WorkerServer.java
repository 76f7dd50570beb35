package bench.cli.main;

import module java.base;
import bench.base.ActivityListener;
import bench.base.Context;
import bench.base.os.BackgroundTask;
import bench.base.os.ShutdownHook;
import bench.base.term.TerminalStream;
import bench.check.Status;
import bench.cli.print.progress.ActivityPrinter;
import bench.cli.watch.WarmUp;
import bench.cli.watch.WatchJob;
import bench.course.ReferenceRun;
import bench.node.jvm.AbandonedThreads;
import bench.program.BuildMemo;
import bench.search.pool.HeapTrimmer;
import bench.search.pool.SeedPool.SeedJob;
import bench.search.pool.WorkerMessage;
import bench.search.pool.WorkerMessage.Channel;
import bench.search.pool.WorkerMessage.Done;
import bench.search.pool.WorkerMessage.Failed;
import bench.search.pool.WorkerMessage.Job;
import bench.search.pool.WorkerMessage.Output;
import bench.search.pool.WorkerMessage.Ready;
import bench.search.pool.WorkerMessage.Spoiled;
import bench.verify.BatchTest;
import bench.verify.UserFacingError;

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

    /** A sentinel that the reader thread queues when stdin ends. It stops the main loop, and is never run. */
    private static final FutureTask<String> END_OF_INPUT = new FutureTask<>(() -> "");

    /** The context with the real stdin and stdout, which carry the protocol. Each job gets a context of its own. */
    private final Context processContext;

    private final SeedRunner seedRunner;
    private final WarmUp warmUp;
    private final HeapTrimmer heapTrimmer = new HeapTrimmer();

    /** The latest round of warm-up. The reader thread cancels it when a job arrives. */
    private volatile Future<?> warmUpRound = CompletableFuture.completedFuture(null);

    /** Passes jobs from the reader thread to the main thread. Each job returns its serialized result. */
    private final BlockingQueue<FutureTask<String>> jobs = new LinkedBlockingQueue<>();

    public WorkerServer(Context processContext) {
        this.processContext = processContext;
        this.seedRunner = new SeedRunner(this::newJobContext);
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
            if (AbandonedThreads.clearAndCheckAnyRunning()) {
                send(new Spoiled()); // a node's thread is still running, so the parent must send no further job
            }
            send(answerTo(job));
            heapTrimmer.collectIfGrown();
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
            heapTrimmer.collectIfGrown();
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
                warmUp.chooseLevelFor(test.spec());
                yield test.run(newJobContext(), this::send).toJson();
            }
            case WarmUp.ForLevel(String level) -> {
                warmUp.chooseLevel(level);
                yield "";
            }
            case ReferenceRun reference -> reference.run(newJobContext().with(ActivityListener.NONE)).toJson();
            case BatchTest test -> test.run(newJobContext(), BuildMemo.NONE, () -> {}).toJson();
            case SeedJob seed -> seedRunner.run(seed);
            default -> throw new IllegalArgumentException("unknown job: " + job);
        };
    }

    /**
     * Returns a context for one job. A job cannot use the process's real streams, so it has no stdin, and its stdout
     * and stderr go to the parent as messages. Its output is not formatted for a terminal.
     */
    private Context newJobContext() {
        OutputStream stdout = forwardingStream(Channel.STDOUT);
        TerminalStream out = TerminalStream.of(stdout, /* isTerminal= */ false, processContext.environment());
        TerminalStream err = out.redirectedTo(forwardingStream(Channel.STDERR));
        return processContext.withStreams(InputStream.nullInputStream(), out, err).with(new ActivityPrinter(err));
    }

    /** Returns a stream that collects bytes, and sends them to the parent as one message when it is flushed. */
    private OutputStream forwardingStream(Channel channel) {
        return new ByteArrayOutputStream() {
            @Override
            public synchronized void flush() {
                if (size() > 0) {
                    send(new Output(toByteArray(), channel));
                    reset();
                }
            }
        };
    }

    private void send(WorkerMessage message) {
        processContext.out().print(message.toLine());
    }
}
