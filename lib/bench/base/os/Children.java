package bench.base.os;

import module java.base;

/** Starts processes that must not outlive the bench, however it ends. Neither must anything that they have started. */
public final class Children {

    /** Each child has it in its environment, and so do all it starts: they are found even without their parent. */
    public static final String MARK = "MAELSTROM_CHILD_MARK";

    /** What the marks of all children of this process contain. */
    private static final String BENCH = UUID.randomUUID().toString();

    /** A child that forks on and on can start new processes while the old ones are killed. */
    private static final int MOST_ROUNDS = 100;

    private static final Duration FOREVER = Duration.ofDays(10_000);

    /** A process that is asked to end may first end those that it has started. */
    private static final Duration FAREWELL = Duration.ofSeconds(5);

    /** A worker may itself wait {@link #FAREWELL} for its nodes, and deletes its files only after that. */
    private static final Duration WORKER_FAREWELL = FAREWELL.multipliedBy(4);

    /** The mark of each child that has been neither killed nor awaited. */
    private static final Map<Process, String> MARKS = new ConcurrentHashMap<>();
    private static final Set<Process> WORKERS = ConcurrentHashMap.newKeySet();
    private static final Lock STARTS = new ReentrantLock();

    private static volatile boolean ending;

    /** Null before the first child starts, and always on Windows, which has no shell for it. */
    private static volatile Reaper reaper;

    static {
        ShutdownHook.of(Children::end);
    }

    private static synchronized void end() {
        if (ending) {
            return;
        }
        ending = true;
        STARTS.lock(); // and never unlocks it: from now on, none starts
        List<Process> running = List.copyOf(MARKS.keySet());
        if (!running.isEmpty()) {
            List<Process> workers = running.stream().filter(WORKERS::contains).toList();
            workers.forEach(worker -> worker.toHandle().destroy());
            awaitAll(workers, WORKER_FAREWELL);
            kill(running.stream().map(Process::toHandle).toList(), BENCH);
            awaitAll(running, FAREWELL);
        }
        if (reaper != null) {
            reaper.dismiss();
        }
    }

    private static void awaitAll(List<Process> processes, Duration timeout) {
        CompletableFuture.allOf(processes.stream().map(Process::onExit).toArray(CompletableFuture[]::new))
                .completeOnTimeout(null, timeout.toMillis(), TimeUnit.MILLISECONDS).join();
    }

    /** A shutdown hook that runs only when all children are dead, and no new one can start. */
    public static ShutdownHook afterKillingAll(Runnable action) {
        return ShutdownHook.of(() -> {
            end();
            action.run();
        });
    }

    /** Whether the bench itself is ending. Processes that die are then expected. */
    public static boolean ending() {
        return ending;
    }

    private Children() {
    }

    /** Starts a process. Kill or await it, even if it ends by itself: it may leave others behind. */
    public static Process start(ProcessBuilder builder) throws IOException {
        // A mark begins with the id of the outermost bench, which thus also finds the nodes of its workers.
        String root = builder.environment().getOrDefault(MARK, BENCH).split(" ")[0];
        String mark = root + " " + BENCH + " " + UUID.randomUUID();
        builder.environment().put(MARK, mark);
        STARTS.lock();
        try {
            if (reaper == null && !Platform.IS_WINDOWS) {
                reaper = new Reaper(BENCH);
            }
            Process process = builder.start();
            MARKS.put(process, mark);
            updateReaper();
            process.onExit().thenRun(Children::updateReaper);
            return process;
        } finally {
            STARTS.unlock();
        }
    }

    private static void updateReaper() {
        if (reaper != null) {
            reaper.watch(MARKS.keySet());
        }
    }

    /**
     * Returns a command that runs this one in a session of its own, with the same process id. A signal to its process
     * group, as from {@code trap 'kill 0' EXIT}, then reaches neither the bench nor the bench's caller.
     *
     * <p>Returns the command itself if there is no {@code setsid}, as on macOS. It also does so if the first word is
     * not the path of an executable, so that the start fails with the system's reason, and not with setsid's status.
     */
    public static List<String> inOwnSession(List<String> command, Map<String, String> environment) {
        Stream<String> folders = Stream.concat(Stream.of("/usr/bin", "/bin"), Platform.pathEntries(environment));
        Optional<Path> setsid = Platform.findExecutable("setsid", folders.map(Path::of).filter(Path::isAbsolute));
        if (setsid.isEmpty() || !new File(command.getFirst()).canExecute()) {
            return command;
        }
        return Stream.concat(Stream.of(setsid.get().toString()), command.stream()).toList();
    }

    /** Starts another process of the bench. Before it is killed with this one, it gets time to delete its files. */
    static Process startWorker(ProcessBuilder builder) throws IOException {
        Process process = start(builder);
        WORKERS.add(process);
        process.onExit().thenAccept(WORKERS::remove);
        return process;
    }

    /** Starts the exception: a process that may outlive the bench. It holds none of our streams open. */
    public static Process startDetached(ProcessBuilder builder) throws IOException {
        builder.environment().remove(MARK); // this bench may be the child of another one
        return builder.redirectInput(Platform.NULL_FILE).redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD).start();
    }

    /** Waits for the end of a process, and returns its status; an interrupt kills it. */
    public static int await(Process process) throws InterruptedException {
        return await(process, FOREVER).orElseThrow();
    }

    /** The same, but after this time the process is asked to end, and then killed. Then there is no status. */
    public static OptionalInt await(Process process, Duration patience) throws InterruptedException {
        try {
            if (process.waitFor(patience)) {
                ShutdownHook.haltIfEnding(); // the status would be that of our own kill, or of the same Ctrl-C
                MARKS.remove(process);
                return OptionalInt.of(process.exitValue());
            }
            process.destroy();
            process.waitFor(FAREWELL);
            kill(process);
            return OptionalInt.empty();
        } catch (InterruptedException e) {
            kill(process);
            throw e;
        }
    }

    /**
     * How a program has ended, and what it has printed.
     *
     * @param status empty if the program has run out of time
     */
    public record Output(OptionalInt status, byte[] stdout, byte[] stderr) {

        public boolean isSuccess() {
            return status.equals(OptionalInt.of(0));
        }

        /** Returns stdout, decoded as UTF-8 with replacement characters. */
        public String out() {
            return new String(stdout, StandardCharsets.UTF_8);
        }

        /** Returns stderr, decoded likewise. */
        public String err() {
            return new String(stderr, StandardCharsets.UTF_8);
        }
    }

    /**
     * Runs a program to its end, and returns its output. Its stdin is empty, unless the builder redirects it.
     *
     * @throws InterruptedIOException after an interrupt, which kills the program. The thread stays interrupted
     */
    public static Output capture(ProcessBuilder builder) throws IOException {
        try {
            return capture(builder, FOREVER);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    /** Runs a program with an empty stdin until it ends or the timeout expires, and returns its output. */
    public static Output capture(ProcessBuilder builder, Duration timeout) throws IOException, InterruptedException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        OptionalInt status = run(builder, timeout, out::writeBytes, err::writeBytes);
        return new Output(status, out.toByteArray(), err.toByteArray());
    }

    /** Runs a program to its end, and copies its stdout and stderr to these streams. Returns its exit status. */
    public static int run(ProcessBuilder builder, Consumer<byte[]> out, Consumer<byte[]> err)
            throws IOException, InterruptedException {
        return run(builder, FOREVER, out, err).orElseThrow();
    }

    private static OptionalInt run(ProcessBuilder builder, Duration timeout, Consumer<byte[]> out, Consumer<byte[]> err)
            throws IOException, InterruptedException {
        Process process = start(builder);
        process.getOutputStream().close();
        List<Thread> copiers = List.of(copy(process.getInputStream(), out), copy(process.getErrorStream(), err));
        OptionalInt status = await(process, timeout);
        for (Thread copier : copiers) {
            copier.join(FAREWELL); // an orphan of the process may keep its pipe open
        }
        return status;
    }

    private static Thread copy(InputStream from, Consumer<byte[]> to) {
        return Thread.ofPlatform().daemon().start(new FutureTask<>(() -> {
            byte[] buffer = new byte[8_192];
            for (int count = from.read(buffer); count >= 0; count = from.read(buffer)) {
                to.accept(Arrays.copyOf(buffer, count));
            }
            return null;
        }));
    }

    /**
     * Sends a signal, such as "STOP", to processes. Java itself can only send those that end a process. This uses the
     * shell's {@code kill}, because small containers have no other.
     */
    public static void signal(String name, long... pids) throws IOException {
        String targets = LongStream.of(pids).mapToObj(pid -> " " + pid).collect(Collectors.joining());
        new ProcessBuilder("/bin/sh", "-c", "kill -s " + name + targets).start().onExit().join();
    }

    /** Kills a process and all that it has started. */
    public static void kill(Process process) {
        kill(List.of(process.toHandle()), MARKS.get(process));
        MARKS.remove(process);
    }

    /** Kills a process that has started no other: this is much faster. */
    public static void killAlone(Process process) {
        process.destroyForcibly();
        MARKS.remove(process);
    }

    static void kill(List<ProcessHandle> processes, String mark) {
        Set<ProcessHandle> killed = new HashSet<>();
        List<ProcessHandle> family = family(processes, mark);
        for (int round = 0; round < MOST_ROUNDS && !killed.containsAll(family); round++) {
            family.forEach(ProcessHandle::destroyForcibly);
            killed.addAll(family);
            family = family(processes, mark);
        }
    }

    /** A process and all that it has started. Those that have left the process's tree are found on Linux only. */
    public static List<ProcessHandle> family(Process process) {
        return family(List.of(process.toHandle()), MARKS.get(process));
    }

    /** @param mark what the environments of all of them contain; null if that is not known any more */
    private static List<ProcessHandle> family(List<ProcessHandle> processes, String mark) {
        return Stream.of(processes.stream(), processes.stream().flatMap(ProcessHandle::descendants),
                        ProcessHandle.allProcesses()
                                .filter(each -> mark != null && ProcessEnvironment.of(each).contains(mark)))
                .flatMap(some -> some).distinct().toList();
    }
}
