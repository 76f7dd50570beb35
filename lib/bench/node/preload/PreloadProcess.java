package bench.node.preload;

import module java.base;
import bench.base.os.Children;
import bench.base.text.Printable;
import bench.node.LaunchSpec;
import bench.node.NodeContext;
import bench.node.SimulationAbortedException;
import bench.node.external.OutputPipe;
import bench.node.external.PipeDrainer;
import bench.node.external.SteppedProcess;
import bench.node.preload.ShimConnection.ShimQuestion;
import bench.node.preload.hook.StackHook;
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
public final class PreloadProcess extends SteppedProcess {

    /** While no program is connected, this is how often the simulator checks for one that runs without the shim. */
    private static final int POLL_INTERVAL_MILLIS = 100;

    /** Room for the ID of the process that enters virtual time. The shim writes it into the environment in place. */
    private static final String BLANK_PID = " ".repeat(10);

    /** Matches the folders of an absolute path in a command, such as {@code /usr/bin/} in {@code /usr/bin/make}. */
    private static final String FOLDER_PREFIX = "(?<!\\S)/\\S*/";

    /** Why a process cannot be simulated, in the order of the shim's codes, which begin at 1. */
    private static final List<String> ABORT_REASONS =
            List.of(
                    "has connected to another program, which does not run in virtual time",
                    "has threads that do not run in virtual time",
                    "runs on Erlang's virtual machine, which the simulator does not support");

    private final long startNanos;

    /** How far the node's wall clock was behind when the process was started. */
    private final long startWallLagNanos;

    /** The number by which {@link ShimSocket} routes connections to this object. */
    private final long registration;

    private final RealTimeReaderGuard readerGuard;

    /**
     * How many bytes can certainly be written to the real stdin without blocking, which would be a deadlock. Further
     * input stays in its queue and counts as unread, so the size of the real pipe does not affect a run.
     */
    private int freeStdinBytes;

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

    // The last answer, which is repeated if the shim asks a question within a turn.
    private long answeredNanos;
    private long answeredSeed;

    /** Whether more than one thread has read or written messages, as reported at the end of the last turn. */
    private boolean hasThreads;

    private PreloadProcess(NodeContext context, Process process, Path library, long startNanos, long registration) {
        super(context, process, new OutputPipe(process.getInputStream()), new OutputPipe(process.getErrorStream()));
        this.startNanos = startNanos;
        this.startWallLagNanos = wallLag.getAsLong();
        this.registration = registration;
        this.readerGuard = new RealTimeReaderGuard(nodeId, library, process);
        process.onExit().thenRun(() -> pendingConnections.add(ShimConnection.PROCESS_EXITED));
        PipeDrainer.add(stdout);
        PipeDrainer.add(stderr);
    }

    /**
     * Starts the process.
     *
     * @param library the compiled shim
     * @param startNanos what the node's clock shows while the process starts
     * @param trace where the process records its stacks; empty if it records none
     */
    public static PreloadProcess start(
            NodeContext context, LaunchSpec launch, Path library, long startNanos, Optional<StackHook.Trace> trace)
            throws IOException {
        // The program may connect before this method has made the object that serves it.
        CompletableFuture<PreloadProcess> started = new CompletableFuture<>();
        ShimSocket socket = ShimSocket.open();
        long registration = socket.register(incoming -> started.join().accept(incoming));

        // The numbers are padded to a fixed width, because the size of the environment shifts addresses in the program,
        // and some programs depend on their addresses.
        long wallStartNanos = startNanos - context.faults().wallClockLagNanos().getAsLong();
        ProcessBuilder builder = launch.builder(context);
        Map<String, String> environment = builder.environment();
        environment.merge("LD_PRELOAD", library.toString(), (existing, shim) -> shim + ":" + existing);
        environment.put("VIRTUAL_TIME_SOCKET", socket.path().toString());
        environment.put("VIRTUAL_TIME_NODE", "%020d".formatted(registration));
        environment.put("VIRTUAL_TIME_SEED", "%20s".formatted(Long.toUnsignedString(context.random().seed())));
        environment.put("VIRTUAL_TIME_START", "%20s".formatted(Long.toUnsignedString(wallStartNanos)));
        environment.put("VIRTUAL_TIME_PID", BLANK_PID);
        disableGoPreemption(environment);
        if (trace.isPresent()) {
            trace.get().install(environment);
        }

        started.complete(new PreloadProcess(context, Children.start(builder), library, startNanos, registration));
        return started.join();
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
        startInVirtualTime(incoming);
        pendingConnections.add(incoming);
    }

    /** Handles a program in real time that is about to read its stdin. */
    private void acceptRealTimeReader(ShimConnection incoming) {
        String nodeStdin = ProcessPipes.stdinName(process.pid());
        if (!ProcessPipes.stdinName(incoming.pid()).equals(nodeStdin)) {
            incoming.close(); // lets it continue with its read, which is harmless
            return;
        }
        pendingConnections.add(incoming);
        ShimConnection current = connection; // the simulator's thread may clear the field at any time
        if (current != null && current != ShimConnection.PROCESS_EXITED) {
            current.close(); // wakes listen(), which may be waiting for the reader's parent
        }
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
        refillStdin();
        connection.answer(nanos, seed, stdin.size(), wallLag.getAsLong());
    }

    /** Moves as much input into the real pipe as is known to fit: see {@code virtual_time/pipes.c}. */
    private void refillStdin() {
        byte[] input = new byte[Math.clamp(freeStdinBytes, 0, stdin.size())];
        if (input.length == 0) {
            return;
        }
        stdin.take(input, 0, input.length);
        freeStdinBytes = 0;
        try {
            process.getOutputStream().write(input);
            process.getOutputStream().flush();
        } catch (IOException e) {
            // The process has closed its stdin, or has exited.
        }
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
                Optional<Question> endOfTurn = serveUntilEndOfTurn();
                if (endOfTurn.isPresent()) {
                    return endOfTurn.get();
                }
                dropConnection();
            }
        }
    }

    /**
     * Reads the questions of the connected program until one ends its turn. Earlier questions only ask the simulator to
     * empty and refill the pipes, and are answered at once.
     *
     * @return the end of the turn; empty if the program has exited or called exec, or if another process is about to
     *     read the node's messages
     */
    private Optional<Question> serveUntilEndOfTurn() throws IOException {
        while (!hasPendingReader()) {
            ShimQuestion question = connection.readQuestion().orElse(null);
            if (question == null) {
                return Optional.empty();
            }
            if (question.abortCode() != 0) {
                throw new SimulationAbortedException(nodeId, ABORT_REASONS.get(question.abortCode() - 1));
            }

            // A pipe that is not empty counts as full, because Linux may fill its pages only in part.
            freeStdinBytes = question.stdinUnreadBytes() == 0 ? question.stdinCapacityBytes() : 0;
            if (question.endsTurn()) {
                hasThreads = question.hasThreads();
                return Optional.of(
                        question.toEndOfTurn(stdin.size(), stdout.hasBufferedBytes(), stderr.hasBufferedBytes()));
            }
            if (question.announcesHandover()) {
                connection.readHandover().ifPresent(handover -> handoversByPid.put(connection.pid(), handover));
            }
            stdout.drain();
            stderr.drain();
            answer(answeredNanos, answeredSeed); // the clock does not advance
        }
        return Optional.empty();
    }

    private void dropConnection() {
        connection.close();
        connection = null;
    }

    /** Whether a process in real time is about to read the node's messages. */
    private boolean hasPendingReader() {
        // Each turn asks this, and the queue is almost always empty, which is cheaper to test than to stream.
        return !pendingConnections.isEmpty() && pendingConnections.stream().anyMatch(ShimConnection::isRealTimeReader);
    }

    @Override
    public boolean hasThreads() {
        return hasThreads;
    }

    @Override
    public void checkForRealTimeReader() throws IOException {
        readerGuard.checkForReaderWithoutShim();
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

        List<String> shellCommand = started.get().commandLine();
        String script = abbreviate(shellCommand.subList(1, shellCommand.size()));
        Optional<LaunchSpec> current = directLaunch();
        if (current.isPresent() && !current.equals(started)) {
            return Optional.of(script + " waits for " + abbreviate(current.get().commandLine()));
        }
        return Optional.of(script + " is still computing");
    }

    /** Shortens a command, and leaves out the folders of its absolute paths. */
    private static String abbreviate(List<String> command) {
        return Printable.brief(String.join(" ", command).replaceAll(FOLDER_PREFIX, ""));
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
        super.kill(hasNoChildren && program().pid() == process.pid());

        Stream.concat(Stream.ofNullable(connection), pendingConnections.stream())
                .filter(open -> open != ShimConnection.PROCESS_EXITED)
                .forEach(ShimConnection::close);
    }
}
