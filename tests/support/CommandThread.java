import module java.base;
import bench.base.Context;
import bench.search.pool.SeedPool;
import bench.search.pool.WorkerMessage;
import java.lang.ProcessBuilder.Redirect;

/**
 * Runs a nested {@code maelstrom} command, such as a worker of {@code --seeds}, on a thread of this JVM. That saves a
 * second of CPU time for each. A thread cannot be killed, so tests of isolation need real processes.
 */
final class CommandThread extends Process {

    private final Pipe input = Pipe.open();
    private final Pipe output = Pipe.open();
    private OutputStream stdin = Channels.newOutputStream(input.sink());
    private InputStream stdout = Channels.newInputStream(output.source());
    private final CountDownLatch ended = new CountDownLatch(1);
    private final Thread thread;
    private volatile int status = -1;

    private CommandThread(ProcessBuilder command) throws IOException {
        thread = Thread.ofPlatform().daemon().name("nested command").unstarted(() -> run(command));
    }

    static CommandThread start(ProcessBuilder command) throws IOException {
        CommandThread started = new CommandThread(command);
        started.thread.start();
        return started;
    }

    /** Lets the sender of a job wait until this worker has answered, so that the job's timeout begins only then. */
    Process answeringBeforeTimeouts() {
        BufferedReader answers = new BufferedReader(new InputStreamReader(stdout));
        stdin =
                new FilterOutputStream(stdin) {
                    private boolean hasAnswered;

                    @Override
                    public void flush() throws IOException {
                        while (!hasAnswered && answers.readLine() instanceof String line) {
                            WorkerMessage message = WorkerMessage.parse(line);
                            hasAnswered =
                                    message instanceof WorkerMessage.Done || message instanceof WorkerMessage.Failed;
                            stdout = new ByteArrayInputStream(message.toLine().getBytes());
                        }
                    }
                };
        return this;
    }

    private void run(ProcessBuilder command) {
        Map<String, String> environment = new HashMap<>(command.environment());
        environment.remove(SeedPool.WORKER_NUMBER); // a worker would bind this whole JVM to one processor
        Shell shell = new Shell(command.directory().toPath(), environment);
        try (InputStream in = Channels.newInputStream(input.source());
                OutputStream pipe = Channels.newOutputStream(output.sink());
                OutputStream out = open(command.redirectOutput(), pipe);
                OutputStream err = open(command.redirectError(), new UnclosedStderr())) {
            status =
                    Bench.run(
                            Contexts.of(shell, in, out, err, 1, Context.NodeLimits.DEFAULT),
                            CommandThread::start,
                            command.command().stream()
                                    .dropWhile(word -> !word.equals("-jar"))
                                    .skip(2)
                                    .toArray(String[]::new));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            ended.countDown();
        }
    }

    private static OutputStream open(Redirect redirect, OutputStream withoutFile) throws IOException {
        return redirect.file() == null ? withoutFile : new FileOutputStream(redirect.file());
    }

    /** The stderr of this JVM, which stays open when the command ends. */
    private static final class UnclosedStderr extends OutputStream {

        @Override
        public void write(int b) {
            System.err.write(b);
        }
    }

    @Override
    public OutputStream getOutputStream() {
        return stdin;
    }

    @Override
    public InputStream getInputStream() {
        return stdout;
    }

    @Override
    public InputStream getErrorStream() {
        return InputStream.nullInputStream();
    }

    @Override
    public int waitFor() throws InterruptedException {
        ended.await();
        return status;
    }

    @Override
    public boolean waitFor(long timeout, TimeUnit unit) throws InterruptedException {
        return ended.await(timeout, unit);
    }

    @Override
    public int exitValue() {
        if (ended.getCount() > 0) {
            throw new IllegalThreadStateException("the command has not ended");
        }
        return status;
    }

    @Override
    public void destroy() {
        thread.interrupt();
    }
}
