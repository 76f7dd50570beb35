package bench.node.preload;

import module java.base;
import bench.base.os.Children;
import bench.base.os.CpuActivityProbe;
import bench.base.text.Printable;
import bench.node.LaunchSpec;
import bench.node.NodeContext;
import bench.node.SimulationAbortedException;
import bench.node.external.OutputPipe;
import bench.node.external.PipeDrainer;
import bench.node.external.StdinBuffer;
import bench.node.external.SteppedProcess;

/**
 * A process in virtual time. {@code virtual_time.c} is loaded into it, and asks what time it is whenever all
 * its threads wait. It must be answered before it goes on.
 */
public final class PreloadProcess implements SteppedProcess {

    private static final int QUESTION_BYTES = 24;
    private static final int ANSWER_BYTES = 32;

    /** Kinds of questions. All but the end of a turn ask for a transfer. */
    private static final int END_OF_TURN = 0;

    private static final int HANDOVER = 2;

    /** How often we look whether a program speaks that has not connected. */
    private static final int LOOK_MILLIS = 100;

    /** What the library finds out, in the order of its numbers. */
    private static final List<String> MISFITS =
            List.of(
                    "has connected to another program, which does not run in virtual time",
                    "has threads that do not run in virtual time",
                    "runs on Erlang's virtual machine, which the simulator does not support");

    private final StdinBuffer stdin;
    private final OutputPipe stdout;
    private final OutputPipe stderr;
    private final String node;
    private final long startNanos;
    private final LongSupplier wallLag;
    private final long startLagNanos;
    private final Process process;
    private final String library;
    private final long number;
    private final BlockingQueue<ShimConnection> connections = new LinkedBlockingQueue<>();

    /** The programs whose stdout led to another program when they started. */
    private final Set<ShimConnection> piped = ConcurrentHashMap.newKeySet();

    /** By process id, what a program has left for the one that replaces it: see {@code virtual_time/exec.c}. */
    private final Map<Long, byte[]> handovers = new ConcurrentHashMap<>();

    /** By process id, the programs that it has run in virtual time, in their order. */
    private final Map<Long, List<LaunchSpec>> launches = new ConcurrentHashMap<>();

    private final ByteBuffer question = ByteBuffer.allocateDirect(QUESTION_BYTES).order(ByteOrder.nativeOrder());
    private final ByteBuffer answer = ByteBuffer.allocateDirect(ANSWER_BYTES).order(ByteOrder.nativeOrder());
    private volatile ShimConnection connection;

    /** The time and the seed of the last answer. A transfer repeats them. */
    private long answeredNanos;

    private long answeredSeed;
    private boolean hasThreads;

    /**
     * @param startNanos what its clock shows while it starts
     * @param hook       makes the last changes to its environment
     */
    public PreloadProcess(
            NodeContext around, LaunchSpec launch, Path library, long startNanos, Consumer<Map<String, String>> hook)
            throws IOException {
        this.node = around.id();
        this.startNanos = startNanos;
        this.wallLag = around.wallLag();
        this.startLagNanos = wallLag.getAsLong();
        this.library = library.getFileName().toString();
        ShimSocket server = ShimSocket.open();
        number = server.register(this::connect);
        ProcessBuilder builder = launch.builder(around);
        Map<String, String> environment = builder.environment();
        environment.merge("LD_PRELOAD", library.toString(), (given, ours) -> ours + ":" + given);
        environment.put("VIRTUAL_TIME_SOCKET", server.path().toString());
        environment.put("VIRTUAL_TIME_NODE", "%020d".formatted(number)); // of one length, because addresses follow it
        environment.put("VIRTUAL_TIME_SEED", "%20s".formatted(Long.toUnsignedString(around.random().seed())));
        environment.put("VIRTUAL_TIME_START", "%20s".formatted(Long.toUnsignedString(startNanos - startLagNanos)));
        environment.put("VIRTUAL_TIME_PID", " ".repeat(10));
        calmGo(environment);
        hook.accept(environment);
        synchronized (connections) { // the program may connect before we know its process
            process = Children.start(builder);
        }
        process.onExit().thenRun(() -> connections.add(ShimConnection.END));
        stdin = new StdinBuffer(process.getOutputStream());
        stdout = new OutputPipe(process.getInputStream());
        stderr = new OutputPipe(process.getErrorStream());
        PipeDrainer.add(stdout);
        PipeDrainer.add(stderr);
    }

    /** Go's runtime otherwise interrupts its threads at random moments. */
    public static void calmGo(Map<String, String> environment) {
        environment.put("GOMAXPROCS", "1");
        environment.merge("GODEBUG", "asyncpreemptoff=1", (given, ours) -> given + "," + ours);
    }

    @Override
    public OutputStream stdin() {
        return stdin;
    }

    @Override
    public OutputPipe stdout() {
        return stdout;
    }

    @Override
    public OutputPipe stderr() {
        return stderr;
    }

    /**
     * Called by the time server's thread. Every program that a shell script starts connects, also {@code grep} in
     * {@code echo $x | grep y}. In virtual time, its wait for the shell would look like the node's wait for a message.
     */
    private void connect(ShimConnection program) {
        if (!program.isReader() && ProcessPipes.readsFromElsewhere(program.pid())) {
            program.dismiss();
            return;
        }
        synchronized (connections) {
            if (program.isReader() && !ProcessPipes.stdin(program.pid()).equals(ProcessPipes.stdin(process.pid()))) {
                program.close(); // its stdin is another one, and it goes on
                return;
            }
        }
        if (!program.isReader()) {
            if (ProcessPipes.writesToAnotherProgram(program.pid())) {
                piped.add(program);
            }
            launchOf(program.pid())
                    .ifPresent(launches.computeIfAbsent(program.pid(), _ -> new CopyOnWriteArrayList<>())::add);
            program.begin(startNanos, startLagNanos, handovers.getOrDefault(program.pid(), new byte[0]));
        }
        connections.add(program);
        if (program.isReader() && connection != null) {
            connection.close(); // which ends our wait for the program that has started it
        }
    }

    @Override
    public boolean isInPipeline() {
        return connection != null && piped.contains(connection);
    }

    @Override
    public void answer(long nanos, long seed) {
        answeredNanos = nanos;
        answeredSeed = seed;
        stdin.refill();
        answer.clear().putLong(nanos).putLong(seed).putLong(stdin.heldBytes()).putLong(wallLag.getAsLong()).flip();
        connection.write(answer);
    }

    @Override
    public Question listen() throws IOException, InterruptedException {
        while (true) {
            if (connection == null) {
                connection = connections.poll(LOOK_MILLIS, TimeUnit.MILLISECONDS);
            }
            if (connection == ShimConnection.END) {
                return null;
            } else if (connection == null) {
                findOutsider();
            } else if (connection.isReader() && connection.pid() == process.pid()) {
                throw new SimulationAbortedException(
                        node, "is a shell that reads its messages, and its child processes run in real time", null);
            } else if (connection.isReader()) {
                refuse(connection.pid(), "starts another program that reads its messages");
                connection.close();
                connection = null;
            } else if (!hasReader() && connection.read(question)) {
                if (question.get(15) != 0) {
                    throw new SimulationAbortedException(node, MISFITS.get(question.get(15) - 1), null);
                }
                stdin.notePipe(question.getInt(8), question.getInt(16));
                if (question.getShort(20) == END_OF_TURN) {
                    hasThreads = question.getShort(22) != 0;
                    return new Question(
                            question.getLong(0),
                            question.getInt(8) + stdin.heldBytes(),
                            question.get(12) > 0,
                            question.get(12) > 1,
                            question.get(13) != 0 || stdout.isBuffering(),
                            question.get(14) != 0 || stderr.isBuffering(),
                            question.get(13) == 1);
                }
                if (question.getShort(20) == HANDOVER) {
                    keepHandover();
                }
                transfer();
            } else {
                connection.close(); // it has ended, or another program has taken its place or reads its messages
                connection = null;
            }
        }
    }

    private void keepHandover() {
        ByteBuffer handover = ByteBuffer.allocate(ShimConnection.HANDOVER_BYTES);
        if (connection.read(handover)) {
            handovers.put(connection.pid(), handover.array());
        }
    }

    /** Whether another program has begun to read the messages. Each turn asks, and mostly finds no connection. */
    private boolean hasReader() {
        return !connections.isEmpty() && connections.stream().anyMatch(ShimConnection::isReader);
    }

    @Override
    public boolean hasThreads() {
        return hasThreads;
    }

    /** Empties stdout and stderr and refills stdin within the program's turn: see {@code virtual_time/pipes.c}. */
    private void transfer() throws IOException {
        stdout.drain();
        stderr.drain();
        answer(answeredNanos, answeredSeed);
    }

    /**
     * Looks for a program that reads the messages and is not in virtual time: it is linked statically, or was started
     * with an environment of its own. It has replaced our process, or is a child of it.
     */
    @Override
    public void findOutsider() throws IOException {
        String input = ProcessPipes.stdin(process.pid());
        List<ProcessHandle> programs = Stream.concat(Stream.of(process.toHandle()), process.descendants()).toList();
        for (ProcessHandle program : programs) {
            if (isOutside(program.pid()) && ProcessPipes.stdin(program.pid()).equals(input)) {
                refuse(program.pid(), "reads its messages outside of virtual time");
            }
        }
    }

    /** Ends the simulation because of a program that reads the messages, unless that has just ended. */
    private void refuse(long pid, String why) {
        LaunchSpec reader;
        try {
            reader = LaunchSpec.of(pid);
        } catch (IOException e) {
            if (e instanceof NoSuchFileException || ProcessHandle.of(pid).isEmpty()) {
                return;
            }
            reader = null; // it may not be looked at
        }
        throw new SimulationAbortedException(node, why, reader);
    }

    private boolean isOutside(long pid) {
        try {
            Path process = Path.of("/proc/" + pid);
            // One that sleeps is not about to load the library. But it may wake and exec between two looks.
            return lacksLibrary(process) && CpuActivityProbe.hasState(process, 'S') && lacksLibrary(process);
        } catch (IOException e) {
            return false; // it has ended
        }
    }

    private boolean lacksLibrary(Path process) throws IOException {
        return !Files.readString(process.resolve("maps")).contains(library);
    }

    @Override
    public int exitValue() {
        return process.exitValue();
    }

    @Override
    public ProcessHandle program() {
        ShimConnection current = connection;
        return current == null || current == ShimConnection.END
                ? process.toHandle()
                : ProcessHandle.of(current.pid()).orElse(process.toHandle());
    }

    @Override
    public Optional<LaunchSpec> answering() {
        return launchOf(program().pid());
    }

    @Override
    public List<LaunchSpec> replaced() {
        List<LaunchSpec> all = List.copyOf(launches.getOrDefault(program().pid(), List.of()));
        return all.isEmpty() ? all : all.subList(0, all.size() - 1);
    }

    @Override
    public Optional<String> scriptAtWork(boolean wasSentMessage) {
        if (!(launchOf(process.pid()).orElse(null) instanceof LaunchSpec shell)
                || !LaunchSpec.isShell(shell.words().getFirst())
                || wasSentMessage && !ProcessPipes.hasUnreadInput(process.pid())) {
            return Optional.empty();
        }
        return Optional.of(
                brief(shell.words().subList(1, shell.words().size()))
                        + answering()
                                .filter(other -> !other.equals(shell))
                                .map(other -> " waits for " + brief(other.words()))
                                .orElse(" is still computing"));
    }

    /** A command without the folders of its files. */
    private static String brief(List<String> words) {
        return Printable.brief(String.join(" ", words).replaceAll("(?<!\\S)/\\S*/", ""));
    }

    /** Empty if the process has ended, or may not be looked at. */
    private static Optional<LaunchSpec> launchOf(long pid) {
        try {
            return Optional.of(LaunchSpec.of(pid));
        } catch (IOException | InvalidPathException e) {
            return Optional.empty();
        }
    }

    @Override
    public void kill(boolean isAlone) {
        ShimSocket.open().forget(number);
        PipeDrainer.remove(stdout);
        PipeDrainer.remove(stderr);
        if (isAlone && program().pid() == process.pid()) {
            Children.killAlone(process);
        } else {
            Children.kill(process);
        }
        Stream.concat(Stream.ofNullable(connection), connections.stream())
                .filter(each -> each != ShimConnection.END)
                .forEach(ShimConnection::close);
    }
}
