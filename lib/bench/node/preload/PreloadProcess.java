package bench.node.preload;

import module java.base;
import bench.base.os.Children;
import bench.node.LaunchSpec;
import bench.node.NodeContext;
import bench.node.SimulationAbortedException;
import bench.node.external.OutputPipe;
import bench.node.external.PipeDrainer;
import bench.node.external.StdinBuffer;
import bench.node.external.SteppedProcess;
import bench.program.ShellWords;

/**
 * A node's process that runs in virtual time because the shim, the library {@code virtual_time.c}, is preloaded into
 * it. Whenever all threads wait, the shim sends a question, and blocks until this class answers with the new time.
 *
 * <p>The started command need not be the node itself. It may be a shell script that runs several programs, or a program
 * that replaces itself with exec. Each program that enters virtual time opens a {@link ShimConnection} of its own, and
 * {@link #listen} serves these connections one after the other. A process that runs in real time connects only when it
 * is about to read its stdin. If that is the node's stdin, the node cannot be simulated with this command.
 */
public final class PreloadProcess implements SteppedProcess {

    /** The size of the struct {@code Answer} in {@code virtual_time/conversation.c}. */
    private static final int ANSWER_BYTES = 4 * Long.BYTES;

    /** While no program is connected, this is how often the simulator checks for one that runs without the shim. */
    private static final int POLL_INTERVAL_MILLIS = 100;

    /** Room for the ID of the process that enters virtual time. The shim writes it into the environment in place. */
    private static final String BLANK_PID = " ".repeat(10);

    /** Why a process cannot be simulated, in the order of the shim's codes, which begin at 1. */
    private static final List<String> ABORT_REASONS =
            List.of(
                    "has connected to another program, which does not run in virtual time",
                    "has threads that do not run in virtual time",
                    "runs on Erlang's virtual machine, which the simulator does not support");

    private final String nodeId;
    private final long startNanos;

    /** How far the node's wall clock is behind now, in nanoseconds. */
    private final LongSupplier wallLag;

    /** How far the node's wall clock was behind when the process was started. */
    private final long startWallLagNanos;

    /** The number by which {@link ShimSocket} routes connections to this object. */
    private final long registration;

    /** The process that the bench has started, which may be a shell script. */
    private final Process process;

    /**
     * Held while {@link #process} is started and assigned. The program may connect before the constructor gets to the
     * assignment, and {@link #accept} then needs the field on another thread.
     */
    private final Object startLock = new Object();

    private final RealTimeReaderGuard readerGuard;
    private final StdinBuffer stdin;
    private final OutputPipe stdout;
    private final OutputPipe stderr;

    /** The connections that have not been served yet. The exit adds {@link ShimConnection#PROCESS_EXITED}. */
    private final BlockingQueue<ShimConnection> pendingConnections = new LinkedBlockingQueue<>();

    /** The connection that is being served; null before the first one and between two. */
    private volatile ShimConnection connection;

    /** The connections of programs whose stdout led to another program when they started. */
    private final Set<ShimConnection> pipedConnections = ConcurrentHashMap.newKeySet();

    /** The clocks and random state that a program has saved before an exec: see {@code virtual_time/exec.c}. */
    private final Map<Long, byte[]> handoversByPid = new ConcurrentHashMap<>();

    /** The programs that each process has run in virtual time, oldest first. Each exec adds one. */
    private final Map<Long, List<LaunchSpec>> programsByPid = new ConcurrentHashMap<>();

    private final ShimQuestion question = new ShimQuestion();
    private final ByteBuffer answer = ByteBuffer.allocateDirect(ANSWER_BYTES).order(ByteOrder.nativeOrder());

    // The last answer, which is repeated if the shim asks a question within a turn.
    private long answeredNanos;
    private long answeredSeed;

    /** Whether more than one thread has read or written messages, as reported at the end of the last turn. */
    private boolean hasThreads;

    /**
     * Starts the process.
     *
     * @param library           the compiled shim
     * @param startNanos        what the node's clock shows while the process starts
     * @param adjustEnvironment makes the last changes to the environment variables of the process
     */
    public PreloadProcess(
            NodeContext context,
            LaunchSpec launch,
            Path library,
            long startNanos,
            Consumer<Map<String, String>> adjustEnvironment)
            throws IOException {
        this.nodeId = context.id();
        this.startNanos = startNanos;
        this.wallLag = context.faults().wallClockLagNanos();
        this.startWallLagNanos = wallLag.getAsLong();
        ShimSocket socket = ShimSocket.open();
        registration = socket.register(this::accept);

        ProcessBuilder builder = launch.builder(context);
        Map<String, String> environment = builder.environment();
        configureShim(environment, library, socket.path(), context.random().seed());
        disableGoPreemption(environment);
        adjustEnvironment.accept(environment);

        synchronized (startLock) {
            process = Children.start(builder);
        }
        process.onExit().thenRun(() -> pendingConnections.add(ShimConnection.PROCESS_EXITED));

        readerGuard = new RealTimeReaderGuard(nodeId, library, process);
        stdin = new StdinBuffer(process.getOutputStream());
        stdout = new OutputPipe(process.getInputStream());
        stderr = new OutputPipe(process.getErrorStream());
        PipeDrainer.add(stdout);
        PipeDrainer.add(stderr);
    }

    /**
     * Sets the variables that load the shim and that it reads. The numbers are padded to a fixed width, because the
     * size of the environment shifts addresses in the program, and some programs depend on their addresses.
     */
    private void configureShim(Map<String, String> environment, Path library, Path socket, long seed) {
        environment.merge("LD_PRELOAD", library.toString(), (existing, shim) -> shim + ":" + existing);
        environment.put("VIRTUAL_TIME_SOCKET", socket.toString());
        environment.put("VIRTUAL_TIME_NODE", "%020d".formatted(registration));
        environment.put("VIRTUAL_TIME_SEED", "%20s".formatted(Long.toUnsignedString(seed)));
        environment.put("VIRTUAL_TIME_START", "%20s".formatted(Long.toUnsignedString(startNanos - startWallLagNanos)));
        environment.put("VIRTUAL_TIME_PID", BLANK_PID);
    }

    /** Makes Go's runtime run one goroutine at a time, and keeps it from interrupting that one at random moments. */
    public static void disableGoPreemption(Map<String, String> environment) {
        environment.put("GOMAXPROCS", "1");
        environment.merge("GODEBUG", "asyncpreemptoff=1", (existing, added) -> existing + "," + added);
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
     * Queues a new connection for {@link #listen}, unless its program has nothing to do with the node's stdin. Called
     * by the thread of {@link ShimSocket}.
     */
    private void accept(ShimConnection incoming) {
        if (incoming.isRealTimeReader()) {
            acceptRealTimeReader(incoming);
        } else {
            acceptStartingProgram(incoming);
        }
    }

    /** Handles a program that has just started, and asks whether it should enter virtual time. */
    private void acceptStartingProgram(ShimConnection incoming) {
        // Every program that a shell script starts connects, even grep in "echo $x | grep y". It must stay in real
        // time, because its wait for the shell would look like the node's wait for a message.
        if (ProcessPipes.readsFromElsewhere(incoming.pid())) {
            incoming.leaveInRealTime();
            return;
        }
        synchronized (startLock) {
            // Only waits until the constructor has started the process.
        }
        startInVirtualTime(incoming);
        pendingConnections.add(incoming);
    }

    /** Handles a program in real time that is about to read its stdin. */
    private void acceptRealTimeReader(ShimConnection incoming) {
        synchronized (startLock) {
            if (!sharesStdinWithNode(incoming.pid())) {
                incoming.close(); // lets it continue with its read, which is harmless
                return;
            }
        }
        pendingConnections.add(incoming);
        ShimConnection current = connection; // the simulator's thread may clear the field at any time
        if (current != null && current != ShimConnection.PROCESS_EXITED) {
            current.close(); // wakes listen(), which may be waiting for the reader's parent
        }
    }

    private boolean sharesStdinWithNode(long pid) {
        return ProcessPipes.stdinName(pid).equals(ProcessPipes.stdinName(process.pid()));
    }

    /** Records what kind of program has connected, and lets it run until its first question. */
    private void startInVirtualTime(ShimConnection incoming) {
        long pid = incoming.pid();
        if (ProcessPipes.writesToAnotherProgram(pid)) {
            pipedConnections.add(incoming);
        }

        Optional<LaunchSpec> launch = launchOf(pid);
        List<LaunchSpec> programs = programsByPid.computeIfAbsent(pid, _ -> new CopyOnWriteArrayList<>());
        launch.ifPresent(programs::add);

        byte[] handover = handoversByPid.getOrDefault(pid, ShimConnection.NO_HANDOVER);
        incoming.admitToVirtualTime(startNanos, startWallLagNanos, handover);
    }

    @Override
    public boolean isInPipeline() {
        return connection != null && pipedConnections.contains(connection);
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
                connection = pendingConnections.poll(POLL_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
            }
            if (connection == ShimConnection.PROCESS_EXITED) {
                return null;
            }

            if (connection == null) {
                checkForRealTimeReader();
            } else if (connection.isRealTimeReader()) {
                readerGuard.rejectReportedReader(connection.pid());
                dropConnection(); // the reader has exited meanwhile
            } else {
                boolean hasTurnEnded = serveUntilEndOfTurn();
                if (hasTurnEnded) {
                    hasThreads = question.hasThreads();
                    return describeEndOfTurn();
                }
                dropConnection();
            }
        }
    }

    /**
     * Reads the questions of the connected program until one ends its turn. Earlier questions only ask the simulator to
     * empty and refill the pipes, and are answered at once.
     *
     * @return true at the end of the turn; false if the program has exited or called exec, or if another process is
     *     about to read the node's messages
     */
    private boolean serveUntilEndOfTurn() throws IOException {
        while (!hasPendingReader()) {
            boolean isConnected = question.readFrom(connection);
            if (!isConnected) {
                return false;
            }
            if (question.abortCode() != 0) {
                throw notSimulatable(ABORT_REASONS.get(question.abortCode() - 1));
            }

            stdin.notePipeState(question.stdinUnreadBytes(), question.stdinCapacityBytes());
            if (question.endsTurn()) {
                return true;
            }
            if (question.announcesHandover()) {
                receiveHandover();
            }
            servicePipes();
        }
        return false;
    }

    /** Combines the shim's last question with what the simulator holds in its own buffers. */
    private Question describeEndOfTurn() {
        return new Question(
                question.untilNanos(),
                question.stdinUnreadBytes() + stdin.heldBytes(),
                question.hasChildren(),
                question.areChildrenRunning(),
                question.mayHaveStdout() || stdout.hasBufferedBytes(),
                question.mayHaveStderr() || stderr.hasBufferedBytes(),
                question.wroteStdoutItself());
    }

    private void dropConnection() {
        connection.close();
        connection = null;
    }

    /** Keeps the state that a program sends before it calls exec, for the next program of the same process. */
    private void receiveHandover() {
        ByteBuffer handover = ByteBuffer.allocate(ShimConnection.HANDOVER_BYTES);
        boolean isComplete = connection.read(handover);
        if (isComplete) {
            handoversByPid.put(connection.pid(), handover.array());
        }
    }

    /** Whether a process in real time is about to read the node's messages. */
    private boolean hasPendingReader() {
        // Each turn asks this, and the queue is almost always empty, which is cheaper to test than to stream.
        return !pendingConnections.isEmpty() && pendingConnections.stream().anyMatch(ShimConnection::isRealTimeReader);
    }

    /** Empties stdout and stderr and refills stdin, without advancing the clock: see {@code virtual_time/pipes.c}. */
    private void servicePipes() throws IOException {
        stdout.drain();
        stderr.drain();
        answer(answeredNanos, answeredSeed);
    }

    @Override
    public boolean hasThreads() {
        return hasThreads;
    }

    @Override
    public void checkForRealTimeReader() throws IOException {
        readerGuard.checkForReaderWithoutShim();
    }

    private SimulationAbortedException notSimulatable(String reason) {
        return new SimulationAbortedException(nodeId, reason);
    }

    @Override
    public int exitValue() {
        return process.exitValue();
    }

    @Override
    public ProcessHandle program() {
        ShimConnection current = connection;
        if (current == null || current == ShimConnection.PROCESS_EXITED) {
            return process.toHandle();
        }
        return ProcessHandle.of(current.pid()).orElse(process.toHandle());
    }

    @Override
    public Optional<LaunchSpec> directLaunch() {
        return launchOf(program().pid());
    }

    @Override
    public List<LaunchSpec> replacedPrograms() {
        List<LaunchSpec> programs = List.copyOf(programsByPid.getOrDefault(program().pid(), List.of()));
        return programs.isEmpty() ? programs : programs.subList(0, programs.size() - 1); // the last one still runs
    }

    @Override
    public Optional<String> describeStartScript(boolean wasSentMessage) {
        Optional<LaunchSpec> started = launchOf(process.pid());
        boolean isShell = started.isPresent() && ShellWords.isShell(started.get().commandLine().getFirst());
        if (!isShell) {
            return Optional.empty();
        }
        boolean hasReadMessage = wasSentMessage && !ProcessPipes.hasUnreadInput(process.pid());
        if (hasReadMessage) {
            return Optional.empty();
        }
        return Optional.of(StartScriptText.describe(started.get(), directLaunch()));
    }

    /** Returns how a process was started; empty if it has exited, or if the bench may not inspect it. */
    private static Optional<LaunchSpec> launchOf(long pid) {
        try {
            return Optional.of(LaunchSpec.of(pid));
        } catch (IOException | InvalidPathException e) {
            return Optional.empty();
        }
    }

    @Override
    public void kill(boolean hasNoChildren) {
        ShimSocket.open().unregister(registration);
        PipeDrainer.remove(stdout);
        PipeDrainer.remove(stderr);

        // hasNoChildren describes the program in virtual time, which may itself be the child of a start script.
        if (hasNoChildren && program().pid() == process.pid()) {
            Children.killAlone(process);
        } else {
            Children.kill(process);
        }

        Stream.concat(Stream.ofNullable(connection), pendingConnections.stream())
                .filter(open -> open != ShimConnection.PROCESS_EXITED)
                .forEach(ShimConnection::close);
    }
}
