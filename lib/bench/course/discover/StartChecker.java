package bench.course.discover;

import module java.base;
import bench.base.Context;
import bench.course.Catalogue;
import bench.course.LevelHeader;
import bench.engine.BuiltProgram;
import bench.program.BinParser;
import bench.program.BuildException;
import bench.program.Builder;
import bench.program.ExecDiagnostics;
import bench.program.ShellWords;
import bench.program.discover.FoundProgram;
import bench.program.discover.FoundProgram.Kind;
import bench.program.discover.NodeRecognizer;
import bench.program.discover.PythonEnvironment;
import bench.program.java.Build;
import bench.run.log.SourceLocation;

/**
 * Checks whether a program starts and answers Maelstrom's {@code init} message, and remembers the result. If the
 * program's usual command fails, it tries one alternative, such as {@code python3 -m}.
 *
 * <p>The check is needed because repositories contain libraries that are named like programs, and start scripts that
 * work only on their author's machine.
 */
final class StartChecker {

    /** Matches the prefixes {@code --bin: }, an option that the user has not typed, and Go's {@code # package} line. */
    private static final Pattern IRRELEVANT_PREFIX = Pattern.compile("^(--bin: |# \\S+\n)");

    /** The context of the command, relative to which messages show paths. */
    private final Context context;

    /** Has the repository as its working directory. */
    private final Builder builder;

    private final ProjectBuilds builds;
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

    /** @param top the root of the repository, in which the programs are started */
    StartChecker(Builder builder, Path top, ProjectBuilds builds) {
        this.context = builder.context();
        this.builder = builder.in(top);
        this.builds = builds;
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
        Optional<List<String>> command = alternativeCommand(program);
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
    private static void restoreExecutableBit(FoundProgram program) {
        Path file = program.file();
        boolean isStartedDirectly = program.commandLine().size() == 1;
        if (isStartedDirectly && ExecDiagnostics.isNative(file) && !Files.isExecutable(file)) {
            file.toFile().setExecutable(true); // if this fails, starting the program reports the missing permission
        }
    }

    // ---- other ways to start a program ----

    /**
     * Returns the command to try after the usual one has failed, or empty if there is none. For example, {@code python3
     * nodes/echo.py} fails if the script has relative imports, but {@code python3 -m nodes.echo} works. A TypeScript
     * project is compiled for this.
     */
    private Optional<List<String>> alternativeCommand(FoundProgram program) throws IOException, InterruptedException {
        String file = program.file().toString();
        if (file.matches(".*\\.[mc]?ts")) {
            return builds.compileTypeScript(program.file()).map(script -> List.of("node", script.toString()));
        }

        // A jar or its launcher may need a newer Java than the user's, so these get the bench's own JDK.
        if (file.endsWith(".jar")) {
            return Optional.of(List.of(Build.Jdk.current().java().toString(), "-jar", file));
        }
        if (NodeRecognizer.isGradleLauncher(program.file())) {
            return Optional.of(List.of("JAVA_HOME=" + System.getProperty("java.home"), file));
        }

        // The launcher of a .NET assembly may be unable to find the runtime.
        if (Files.exists(Path.of(file + ".dll"))) {
            return Optional.of(List.of("dotnet", file + ".dll"));
        }

        if (file.endsWith(".py")) {
            Optional<List<String>> asModule = PythonEnvironment.asModule(program.file(), builder.context());
            if (asModule.isPresent()) {
                return asModule;
            }
        }
        return withUsualInterpreter(program);
    }

    /** Returns a command that ignores a script's shebang line, and uses the usual interpreter for its extension. */
    private Optional<List<String>> withUsualInterpreter(FoundProgram program) {
        Optional<List<String>> interpreter = ExecDiagnostics.usualInterpreter(program.file(), builder.context());
        boolean isInstalled =
                interpreter.isPresent() && builder.context().onPath(interpreter.get().getFirst()).isPresent();
        if (!isInstalled) {
            return Optional.empty();
        }

        List<String> variables =
                program.commandLine().stream().takeWhile(ShellWords.ASSIGNMENT.asMatchPredicate()).toList();
        List<String> command = new ArrayList<>(variables);
        command.addAll(interpreter.get());
        command.add(program.file().toString());
        return command.equals(program.commandLine()) ? Optional.empty() : Optional.of(List.copyOf(command));
    }

    // ---- why a program cannot be started ----

    /** Returns why a program cannot be started at all, or empty if no reason is known. This may start the program. */
    Optional<String> whyNotRunnable(FoundProgram program) throws InterruptedException {
        // A binary for another system is treated like a failed build.
        Optional<String> buildError =
                builds.errorOf(program).or(() -> ExecDiagnostics.platformMismatch(program.file(), context));

        // Such a program may work all the same, for example because of an earlier build, so it is tried.
        Result start = buildError.isPresent() ? check(program) : cachedResult(program);
        if (start.answersInit()) {
            return Optional.empty();
        }
        if (start.isLibrary() && program.kind() == Kind.SCRIPT_OR_MODULE && !NodeRecognizer.isLikelyNode(program)) {
            return Optional.of("It ends without reading a message, so it may be a library.");
        }
        if (buildError.isPresent()) {
            return buildError;
        }
        Optional<String> commandProblem = checkCommand(program);
        return commandProblem.isPresent() ? commandProblem : start.error().map(error -> "It " + error);
    }

    /**
     * Returns why a program's command is unusable, for example because its interpreter is missing, or empty if the
     * command looks fine. The program is not started, but a binary is made executable first.
     */
    Optional<String> checkCommand(FoundProgram program) {
        try {
            restoreExecutableBit(program);
            BinParser.parse(Submission.bin(program.commandLine()), context);
            return Optional.empty();
        } catch (BuildException e) {
            return Optional.of(describe(e));
        }
    }

    /** Returns the message of an exception from building or starting a program, in the form to show to the user. */
    String describe(Exception problem) {
        return context.shown(IRRELEVANT_PREFIX.matcher(problem.getMessage()).replaceFirst(""));
    }
}
