package bench.search.pool;

import static java.nio.charset.StandardCharsets.UTF_8;

import module java.base;
import bench.base.Context;
import bench.base.os.Children;
import bench.base.os.CommandLauncher;
import bench.base.os.ShutdownHook;
import bench.check.Status;
import bench.launch.BenchJvm.Lifetime;
import bench.program.java.OwnJvm;
import bench.search.pool.WorkerMessage.Cancel;
import bench.search.pool.WorkerMessage.Done;
import bench.search.pool.WorkerMessage.Failed;
import bench.search.pool.WorkerMessage.Job;
import bench.search.pool.WorkerMessage.Output;
import bench.search.pool.WorkerMessage.Ready;
import bench.search.pool.WorkerMessage.Spoiled;

/**
 * Runs users' code in another JVM, which stays warm from job to job. A process that has ended, hangs, or is spoiled by
 * a script is replaced at the next job. Only one thread may use a worker at a time.
 *
 * <p>An in-process node can spoil the JVM that it shares with the bench, for example with an endless stream. Commands
 * that run many tests must survive that, so they use workers. {@link WorkerMessage} is the protocol, and
 * {@code WorkerServer} is the worker's side of it.
 */
public final class Worker implements AutoCloseable {

    /** The first argument of the process. The second is its {@link Purpose}. */
    public static final String ARGUMENT = "--worker";

    public static final Duration NO_TIMEOUT = Duration.ofDays(10_000);

    /** How long a process may take to cancel its job, or to exit. It stops its nodes and deletes their files first. */
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(10);

    private final Context context;
    private final CommandLauncher launcher;
    private final Purpose purpose;
    private final Consumer<Output> listener;
    private volatile Consumer<WorkerMessage.Update> onUpdate = _ -> {};
    private Connection connection; // null while there is no process

    public enum Purpose {
        TESTS(Lifetime.SHORT),
        WATCH(Lifetime.MEDIUM),
        SEEDS(Lifetime.LONG);

        private final Lifetime lifetime;

        Purpose(Lifetime lifetime) {
            this.lifetime = lifetime;
        }
    }

    /** A job has no result, for a reason that the user should read. */
    public static final class JobException extends IOException {

        public final Status status;

        JobException(Status status, String reason) {
            super(reason);
            this.status = status;
        }
    }

    /** The process has ended during a job. */
    public static final class ExitException extends IOException {

        public final boolean wasReady;

        /** The last line that it printed outside the protocol; may be empty. */
        public final String lastLine;

        ExitException(int status, boolean wasReady, String lastLine) {
            super("The process of the test ended early, with status " + status + ".");
            this.wasReady = wasReady;
            this.lastLine = lastLine;
        }
    }

    /** @param listener gets all that the process prints, on other threads */
    public Worker(Context context, CommandLauncher launcher, Purpose purpose, Consumer<Output> listener) {
        this.context = context;
        this.launcher = launcher;
        this.purpose = purpose;
        this.listener = listener;
    }

    /** Sets what gets the updates of the next jobs, on another thread. */
    public void onUpdate(Consumer<WorkerMessage.Update> consumer) {
        onUpdate = consumer;
    }

    /** Runs a job, and returns its result. An interrupt cancels it. */
    public String run(Job job, Duration timeout) throws IOException, InterruptedException {
        if (connection == null || !connection.process.isAlive()) {
            close();
            connection = new Connection();
        }
        connection.send(job);
        Future<String> answer = connection.reader.submit(connection::readAnswer); // a pipe ignores interrupts
        try {
            return await(answer, timeout);
        } catch (InterruptedException e) {
            cancel(answer);
            throw e;
        } finally {
            if (!answer.isDone()) {
                stop(Duration.ZERO);
            } else if (connection.isSpoiled) {
                close();
            }
        }
    }

    private void cancel(Future<String> answer) throws InterruptedException {
        connection.send(new Cancel());
        try {
            await(answer, GRACE_PERIOD);
        } catch (IOException e) {
            // A cancelled job is expected to fail.
        }
    }

    private static String await(Future<String> answer, Duration timeout) throws IOException, InterruptedException {
        try {
            return answer.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new JobException(Status.BROKEN, "The test did not finish within " + timeout.toSeconds() + " s.");
        } catch (ExecutionException e) {
            ShutdownHook.haltIfEnding(); // the same signal has ended the process
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
        }
    }

    /** Ends the process, and waits for that. */
    @Override
    public void close() {
        if (connection != null) {
            stop(GRACE_PERIOD);
        }
    }

    /** The process exits at the end of its input. After the timeout, it is killed. */
    private void stop(Duration timeout) {
        Process process = connection.process;
        connection.reader.shutdown();
        connection = null;
        try {
            process.getOutputStream().close();
            Children.await(process, timeout);
        } catch (IOException e) {
            Children.kill(process);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** The pipes of one process. */
    private final class Connection {

        private final Process process;
        private final ExecutorService reader = Executors.newSingleThreadExecutor();
        private final Thread stderr;
        private boolean isReady;
        private boolean isSpoiled;
        private volatile String lastLine = "";

        Connection() throws IOException {
            process = launcher.start(OwnJvm.process(context, purpose.lifetime, List.of(ARGUMENT, purpose.name())));
            stderr =
                    Thread.ofPlatform()
                            .daemon()
                            .name("worker-stderr")
                            .start(
                                    new FutureTask<>(
                                            () ->
                                                    process.errorReader(UTF_8)
                                                            .lines()
                                                            .forEach(line -> forward(line, true)),
                                            null));
        }

        void send(WorkerMessage message) {
            try {
                process.outputWriter(UTF_8).append(message.toLine()).flush();
            } catch (IOException e) {
                // The process has ended, which readAnswer reports.
            }
        }

        String readAnswer() throws IOException, InterruptedException {
            while (true) {
                switch (read()) {
                    case Ready _ -> isReady = true;
                    case Spoiled _ -> isSpoiled = true;
                    case Output output -> listener.accept(output);
                    case WorkerMessage.Update update -> onUpdate.accept(update);
                    case Done(String result) -> {
                        return result;
                    }
                    case Failed(Status status, String reason) -> throw new JobException(status, reason);
                    case WorkerMessage other -> throw new IllegalStateException("a worker sent " + other);
                }
            }
        }

        private WorkerMessage read() throws IOException, InterruptedException {
            while (process.inputReader(UTF_8).readLine() instanceof String line) {
                int start = line.lastIndexOf(WorkerMessage.SEPARATOR);
                forward(start < 0 ? line : line.substring(0, start), false);
                if (start >= 0 && line.endsWith("}")) { // a process may die in the middle of a message
                    return WorkerMessage.parse(line.substring(start));
                }
            }
            int status = process.waitFor();
            Children.kill(process); // its nodes
            stderr.join(GRACE_PERIOD);
            throw new ExitException(status, isReady, lastLine);
        }

        private void forward(String line, boolean isStderr) {
            if (!line.isEmpty()) {
                lastLine = line;
                listener.accept(new Output((line + "\n").getBytes(UTF_8), isStderr));
            }
        }
    }
}
