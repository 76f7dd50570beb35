package bench.node.live;

import module java.base;
import bench.base.os.Children;
import bench.base.os.ProcessTimeout;
import bench.net.EventLoop;
import bench.net.Exit;
import bench.net.Message;
import bench.net.Node;
import bench.net.StdoutLine;
import bench.node.LaunchSpec;
import bench.node.LineReader;

/** A node that is a process: any program in any language. */
public final class ProcessNode implements Node {

    private static final long LAST_WORDS_MILLIS = 500;

    private final Process process;
    private final LineReader stdout;
    private final EventLoop loop;
    private final BlockingQueue<Due> input = new LinkedBlockingQueue<>();
    private final AtomicLong unreadCharacters = new AtomicLong();
    /** How many more characters may wait for the event loop: one long line, or many short ones. */
    private final Semaphore room = new Semaphore(LineReader.LONGEST_LINE);
    private volatile boolean ignored;
    private volatile boolean hasSpoken;
    private Thread stdin;
    private Thread reader;
    private Thread stderr;

    /** A message, and when the process may see it. */
    private record Due(long nanos, Message message) {
    }

    private ProcessNode(Process process, EventLoop loop) {
        this.process = process;
        this.loop = loop;
        this.stdout = LineReader.ofStdout(process.getInputStream());
    }

    /**
     * Starts processes, and logs each line that they print on stderr.
     *
     * @param disks the folder of each node, by its name
     */
    public static Launcher launcher(EventLoop loop, LaunchSpec launch, Function<String, Path> disks,
                                    BiConsumer<String, String> log) {
        return (id, output) -> {
            try {
                ProcessNode node = new ProcessNode(Children.start(launch.builder(disks.apply(id))), loop);
                node.stdin = Thread.ofPlatform().daemon().name(id + " stdin").start(node::writeInput);
                node.reader = Thread.ofPlatform().daemon().name(id + " stdout").start(() -> node.readOutput(output));
                node.stderr = Thread.ofPlatform().daemon().name(id + " stderr").start(() ->
                        node.readLog(line -> log.accept(id, line)));
                return node;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };
    }

    /** The caller bounds the queue, by looking at {@link #backlog}. */
    @Override
    public void expect(Message message, long dueNanos) {
        unreadCharacters.addAndGet(message.text().length());
        input.add(new Due(dueNanos, message));
    }

    /** The thread that writes has the message already: on a busy machine the event loop would come too late. */
    @Override
    public void receive(Message message) {
    }

    @Override
    public Stream<Message> unread() {
        return input.stream().map(Due::message);
    }

    @Override
    public Node.Load backlog() {
        return new Node.Load(input.size(), unreadCharacters.get());
    }

    @Override
    public void ignore() {
        ignored = true;
    }

    @Override
    public String unfinishedLine() {
        return stdout.unfinished();
    }

    @Override
    public boolean isStarved(Duration processorTime) {
        return new ProcessTimeout(process, processorTime).isAtWork();
    }

    @Override
    public CompletableFuture<?> endInput() {
        stdin.interrupt(); // which closes the stream
        return process.onExit();
    }

    @Override
    public void kill() {
        Children.kill(process);
        stdin.interrupt();
        reader.interrupt(); // it may wait for an event loop that has stopped
        try {
            stderr.join(LAST_WORDS_MILLIS); // the node's last words matter most
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void pause() {
        signal("STOP");
    }

    @Override
    public void resume() {
        signal("CONT");
    }

    /** Sends a signal to the process and all that it has started. */
    private void signal(String signal) {
        try {
            Children.signal(signal, Children.family(process).stream().mapToLong(ProcessHandle::pid).toArray());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Optional<Exit> exit() {
        return process.isAlive() || Children.ending() ? Optional.empty()
                : Optional.of(new Exit(loop.now(), process.exitValue(), hasSpoken, Optional.empty()));
    }

    private void writeInput() {
        try (OutputStream stdin = process.getOutputStream()) {
            while (process.isAlive()) {
                Due next = input.take();
                if (next.nanos > loop.now()) {
                    stdin.flush();
                    TimeUnit.NANOSECONDS.sleep(next.nanos - loop.now());
                }
                stdin.write((next.message.line() + "\n").getBytes(StandardCharsets.UTF_8));
                unreadCharacters.addAndGet(-next.message.text().length());
                if (input.isEmpty()) {
                    stdin.flush();
                }
            }
        } catch (IOException | InterruptedException e) {
            // The process has ended; the caller of exit() reports it.
        }
    }

    /** Reads the JSON here, because whatever the event loop does makes other nodes' messages late. */
    private void readOutput(Output output) {
        try {
            for (String text = stdout.next(); text != null; text = stdout.next()) {
                hasSpoken = true;
                if (!ignored) {
                    StdoutLine line = stdout.parse(text);
                    room.acquire(line.text().length());
                    loop.post(() -> {
                        room.release(line.text().length());
                        output.hear(line);
                    });
                }
            }
        } catch (IOException | InterruptedException e) {
            // As above.
        }
    }

    private void readLog(Consumer<String> log) {
        LineReader lines = LineReader.ofStderr(process.getErrorStream());
        try {
            for (String line = lines.next(); line != null; line = lines.next()) {
                log.accept(line);
            }
        } catch (IOException e) {
            // As above.
        }
    }
}
