package bench.course.discover;

import module java.base;
import bench.course.Catalogue;
import bench.course.LevelHeader;
import bench.engine.BuiltProgram;
import bench.program.BuildException;
import bench.program.Builder;
import bench.program.ExecDiagnostics;
import bench.program.discover.FoundProgram;
import bench.run.log.SourceLocation;

/**
 * Checks whether a program starts and answers Maelstrom's {@code init} message, and remembers the result. If the
 * program's usual command fails, it tries one alternative, such as {@code python3 -m}.
 *
 * <p>The check is needed because repositories contain libraries that are named like programs, and start scripts that
 * work only on their author's machine.
 */
final class StartChecker {

    private final Builder builder;
    private final AlternativeCommands alternativeCommands;
    private final Map<FoundProgram, Result> results = new ConcurrentHashMap<>();
    private final Map<FoundProgram, WorkloadProbe> probes = new ConcurrentHashMap<>();

    /** Checks that may run at the same time hold the read lock. A check that must run alone holds the write lock. */
    private final ReadWriteLock machineLock = new ReentrantReadWriteLock();

    /**
     * What happened when a program was started. Both parts are present if only the alternative command works.
     *
     * @param workingProgram the program with the command under which it answered {@code init}; empty if it never did
     * @param earlyExit how the program exited before it got any message; empty if it waited for one, or was not tried
     */
    record Result(Optional<FoundProgram> workingProgram, Optional<EarlyExit> earlyExit) {

        private static final Result UNKNOWN = new Result(Optional.empty(), Optional.empty());

        /** Whether the program answers {@code init} under some command. */
        boolean answersInit() {
            return workingProgram.isPresent();
        }

        /** Whether the program exits at once without an error, as a module of another program does. */
        boolean isLibrary() {
            return !answersInit() && earlyExit.isPresent() && !earlyExit.get().isError();
        }

        /** Returns why a command failed to start the program, as the rest of a sentence that begins with "it". */
        Optional<String> error() {
            return earlyExit.filter(EarlyExit::isError).map(EarlyExit::describe);
        }
    }

    /** @param builder must have the repository as its working directory */
    StartChecker(Builder builder, ToolBuilds toolBuilds) {
        this.builder = builder;
        this.alternativeCommands = new AlternativeCommands(builder.context(), toolBuilds);
    }

    /** Returns the result of an earlier {@link #check}, or an empty result. It never starts the program. */
    Result cachedResult(FoundProgram program) {
        return results.getOrDefault(program, Result.UNKNOWN);
    }

    /** Starts the program, unless it has been checked before. Different threads may check different programs. */
    Result check(FoundProgram program) throws InterruptedException {
        if (!results.containsKey(program)) {
            try {
                results.put(program, startAndRetryAlone(program));
            } catch (BuildException | IOException e) {
                results.put(program, Result.UNKNOWN); // whoever builds or starts the program next reports the reason
            }
        }
        return results.get(program);
    }

    /**
     * Starts the program. If it fails, starts it again while no other check runs, because another program may have held
     * its file or port.
     */
    private Result startAndRetryAlone(FoundProgram program) throws IOException, InterruptedException {
        Result result = startWithLock(machineLock.readLock(), program);
        boolean hasFailed = !result.answersInit() && result.error().isPresent();
        return hasFailed ? startWithLock(machineLock.writeLock(), program) : result;
    }

    private Result startWithLock(Lock lock, FoundProgram program) throws IOException, InterruptedException {
        lock.lock();
        try {
            return start(program);
        } finally {
            lock.unlock();
        }
    }

    private Result start(FoundProgram program) throws IOException, InterruptedException {
        if (probeFor(program).answersInit()) {
            return new Result(Optional.of(program), Optional.empty());
        }
        if (hasArgumentsInHeader(program)) {
            return Result.UNKNOWN; // it was started without those arguments, so its failure proves nothing
        }

        Result usual = new Result(Optional.empty(), probeFor(program).startAndAwaitEarlyExit());
        if (usual.error().isEmpty()) {
            return usual; // the command has started the program, so another command would not help
        }
        Optional<List<String>> command = alternativeCommands.find(program);
        return command.isPresent() ? startAlternative(program.withCommand(command.get()), usual) : usual;
    }

    /**
     * Starts a program with its alternative command. If that fails too, returns the more informative of the two errors.
     *
     * @param usual how the usual command has failed
     */
    private Result startAlternative(FoundProgram alternative, Result usual) throws IOException, InterruptedException {
        if (probeFor(alternative).answersInit()) {
            return new Result(Optional.of(alternative), usual.earlyExit);
        }

        // Both commands fail. If the usual one got as far as a line of the source, its error is the real one. The
        // exception is a Python script with relative imports, which can only run as a module.
        boolean reachedSource = SourceLocation.innermostIn(usual.earlyExit.orElseThrow().logText()).isPresent();
        boolean mustRunAsModule = alternative.commandLine().contains("-m");
        if (reachedSource && !mustRunAsModule) {
            return usual;
        }
        return new Result(Optional.empty(), probeFor(alternative).startAndAwaitEarlyExit());
    }

    /** Whether a comment in the program, such as {@code // test 3d: -- 100}, gives it arguments at some level. */
    private static boolean hasArgumentsInHeader(FoundProgram program) throws IOException {
        for (Catalogue.Challenge level : Catalogue.challenges()) {
            LevelHeader header = LevelHeader.read(level.level(), program.file());
            if (!header.args().isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the probe that starts this program. The first call builds the program.
     *
     * @throws BuildException if the program does not build, or cannot be started at all
     */
    WorkloadProbe probeFor(FoundProgram program) {
        return probes.computeIfAbsent(program, this::buildProbe);
    }

    private WorkloadProbe buildProbe(FoundProgram program) {
        restoreExecutableBit(program);

        BuiltProgram built = BuiltProgram.of(Submission.bin(program.commandLine()), List.of(), builder);
        return new WorkloadProbe(builder.context(), built.launch());
    }

    /** Makes a native binary executable again. Many kinds of download lose that permission. */
    static void restoreExecutableBit(FoundProgram program) {
        Path file = program.file();
        boolean isStartedDirectly = program.commandLine().size() == 1;
        if (isStartedDirectly && ExecDiagnostics.isNative(file) && !Files.isExecutable(file)) {
            file.toFile().setExecutable(true); // if this fails, starting the program reports the missing permission
        }
    }
}
