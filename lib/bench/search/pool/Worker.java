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
import bench.search.pool.WorkerMessage.Channel;
import bench.search.pool.WorkerMessage.Done;
import bench.search.pool.WorkerMessage.Failed;
import bench.search.pool.WorkerMessage.Job;
import bench.search.pool.WorkerMessage.Output;
import bench.search.pool.WorkerMessage.Ready;
import bench.search.pool.WorkerMessage.Spoiled;

/**
 * Runs jobs with users' code in a separate JVM, which stays warm from one job to the next.
 *
 * <p>An in-process node can <i>spoil</i> the JVM that it shares with the bench: it can leave a thread behind that never
 * stops, for example in an endless stream. Commands that run many tests must survive that, so they use workers. If a
 * worker's process has ended, hangs or is spoiled, the next job gets a new process.
 *
 * <p>{@link WorkerMessage} is the protocol, and {@code WorkerServer} is the process's side of it. Only one thread may
 * use a worker at a time.
 */
public final class Worker implements AutoCloseable {

    /** The first argument on the command line of a worker's process. The second is its {@link Purpose}. */
    public static final String ARGUMENT = "--worker";

    /** A timeout for jobs that may take any time. */
    public static final Duration NO_TIMEOUT = Duration.ofDays(10_000);

    /** How long a process may take to cancel its job, or to exit. It stops its nodes and deletes their files first. */
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(10);

    private final Context context;
    private final CommandLauncher launcher;
    private final Purpose purpose;
    private final Consumer<Output> onOutput;
    private volatile Consumer<WorkerMessage.Update> onUpdate = _ -> {};

    /** The current process, or null while there is none. */
    private Connection connection;

    /** What a worker is for. That says how long its process is expected to live, and so which JVM options it gets. */
    public enum Purpose {
        /** A batch of whole tests. */
        TESTS(Lifetime.SHORT),
        /** The tests of {@code maelstrom watch}. */
        WATCH(Lifetime.MEDIUM),
        /** The runs of a {@link SeedPool}. */
        SEEDS(Lifetime.LONG);

        private final Lifetime lifetime;

        Purpose(Lifetime lifetime) {
            this.lifetime = lifetime;
        }
    }

    /** Thrown if a job has no result. The message gives the reason, and is meant for the user. */
    public static final class JobException extends IOException {

        public final Status status;

        JobException(Status status, String reason) {
            super(reason);
            this.status = status;
        }
    }

    /** Thrown if the worker's process ends during a job. */
    public static final class ExitException extends IOException {

        /** Whether the process had started properly. If so, the job has probably ended it. */
        public final boolean wasReady;

        /** The last line that the process printed outside the protocol; empty if there was none. */
        public final String lastLine;

        ExitException(int status, boolean wasReady, String lastLine) {
            super("The process of the test ended early, with status " + status + ".");
            this.wasReady = wasReady;
            this.lastLine = lastLine;
        }
    }

    /**
     * Creates a worker. Its process starts with the first job.
     *
     * @param onOutput gets all that the process prints, on other threads
     */
    public Worker(Context context, CommandLauncher launcher, Purpose purpose, Consumer<Output> onOutput) {
        this.context = context;
        this.launcher = launcher;
        this.purpose = purpose;
        this.onOutput = onOutput;
    }

    public Context context() {
        return context;
    }

    /** Sets the consumer for the progress updates of the following jobs. It is called on another thread. */
    public void onUpdate(Consumer<WorkerMessage.Update> consumer) {
        onUpdate = consumer;
    }

    /**
     * Runs a job, and returns its result. An interrupt of the calling thread cancels the job.
     *
     * @throws JobException if the job fails, or does not finish in time
     * @throws ExitException if the process ends during the job
     */
    public String run(Job job, Duration timeout) throws IOException, InterruptedException {
        if (connection == null || !connection.process.isAlive()) {
            close();
            connection = new Connection();
        }
        connection.send(job);

        // Reading from a pipe ignores interrupts, so another thread does that.
        Future<String> answer = connection.reader.submit(connection::readAnswer);
        try {
            return await(answer, timeout);
        } catch (InterruptedException e) {
            cancel(answer);
            throw e;
        } finally {
            boolean hangs = !answer.isDone();
            if (hangs) {
                stop(Duration.ZERO);
            } else if (connection.isSpoiled) {
                close();
            }
        }
    }

    /** Asks the process to cancel its job, and gives it some time to do so. */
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
            ShutdownHook.haltIfEnding(); // a signal such as Ctrl-C may have ended both that process and this one
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
        }
    }

    /** Ends the process, if there is one, and waits until it has exited. */
    @Override
    public void close() {
        if (connection != null) {
            stop(GRACE_PERIOD);
        }
    }

    /** Closes the process's stdin, which makes it exit. Kills the process if it is still alive after the timeout. */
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

    /** One process of the worker, with the threads that read its stdout and stderr. */
    private final class Connection {

        private final Process process;
        private final ExecutorService reader = Executors.newSingleThreadExecutor();
        private final Thread stderrReader;
        private boolean isReady;
        private boolean isSpoiled;

        /** The last line that the process printed outside the protocol. It may say why the process has ended. */
        private volatile String lastLine = "";

        Connection() throws IOException {
            process =
                    launcher.start(OwnJvm.processBuilder(context, purpose.lifetime, List.of(ARGUMENT, purpose.name())));

            // The FutureTask swallows the exception of a pipe that gets closed, which the thread would otherwise print.
            Runnable quietReader = new FutureTask<Void>(this::forwardStderr, /* result= */ null);
            stderrReader = Thread.ofPlatform().daemon().name("worker-stderr").start(quietReader);
        }

        private void forwardStderr() {
            process.errorReader(UTF_8).lines().forEach(line -> forward(line, Channel.STDERR));
        }

        void send(WorkerMessage message) {
            try {
                process.outputWriter(UTF_8).append(message.toLine()).flush();
            } catch (IOException e) {
                // The process has ended, which readAnswer reports.
            }
        }

        /** Handles the process's messages until one of them ends the current job, and returns the job's result. */
        String readAnswer() throws IOException, InterruptedException {
            while (true) {
                switch (readMessage()) {
                    case Ready _ -> isReady = true;
                    case Spoiled _ -> isSpoiled = true;
                    case Output output -> onOutput.accept(output);
                    case WorkerMessage.Update update -> onUpdate.accept(update);
                    case Done(String result) -> {
                        return result;
                    }
                    case Failed(Status status, String reason) -> throw new JobException(status, reason);
                    case WorkerMessage other -> throw new IllegalStateException("a worker sent " + other);
                }
            }
        }

        /**
         * Returns the next message on the process's stdout, and forwards any other text before it as output.
         *
         * @throws ExitException at the end of stdout
         */
        private WorkerMessage readMessage() throws IOException, InterruptedException {
            BufferedReader stdout = process.inputReader(UTF_8);
            for (String line = stdout.readLine(); line != null; line = stdout.readLine()) {
                int messageStart = line.lastIndexOf(WorkerMessage.SEPARATOR);
                boolean hasMessage = messageStart >= 0;
                String otherText = hasMessage ? line.substring(0, messageStart) : line;
                forward(otherText, Channel.STDOUT);
                if (hasMessage && line.endsWith("}")) { // a process may die in the middle of a message
                    return WorkerMessage.parse(line.substring(messageStart));
                }
            }

            int status = process.waitFor();
            Children.kill(process); // kills the nodes that the process has left behind
            stderrReader.join(GRACE_PERIOD);
            throw new ExitException(status, isReady, lastLine);
        }

        /** Passes on a line that the process has printed outside the protocol. */
        private void forward(String line, Channel channel) {
            if (!line.isEmpty()) {
                lastLine = line;
                onOutput.accept(new Output((line + "\n").getBytes(UTF_8), channel));
            }
        }
    }
}
