package bench.course.discover;

import module java.base;
import bench.base.Context;
import bench.course.Catalogue;
import bench.course.LevelHeader;
import bench.engine.Engine.Request;
import bench.program.BuildException;
import bench.program.Builder;
import bench.program.ExecDiagnostics;
import bench.program.ShellWords;
import bench.program.discover.FoundProgram;
import bench.program.discover.NodeRecognizer;
import bench.program.discover.PythonPath;
import bench.program.java.Build;
import bench.run.TestOptions;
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
    private final ProjectBuilds builds;
    private final Map<FoundProgram, Result> results = new ConcurrentHashMap<>();
    private final Map<FoundProgram, WorkloadProbe> probes = new ConcurrentHashMap<>();

    /** Checks that may run at the same time hold the read lock. A check that must run alone holds the write lock. */
    private final ReadWriteLock machine = new ReentrantReadWriteLock();

    /**
     * What happened when a program was started. Both parts are present if only the alternative command works.
     *
     * @param working the program with the command under which it answered {@code init}; empty if it never did
     * @param exit    how the program exited before it got any message; empty if it waited for one, or was not tried
     */
    record Result(Optional<FoundProgram> working, Optional<EarlyExit> exit) {

        private static final Result UNKNOWN = new Result(Optional.empty(), Optional.empty());

        /** Whether the program answers {@code init} under some command. */
        boolean answers() {
            return working.isPresent();
        }

        /** Whether the program exits at once without an error, as a module of another program does. */
        boolean isLibrary() {
            return !answers() && exit.isPresent() && !exit.get().isError();
        }

        /** Returns why a command failed to start the program, as the rest of a sentence that begins with "it". */
        Optional<String> error() {
            return exit.filter(EarlyExit::isError).map(EarlyExit::describe);
        }
    }

    /** @param builder must have the repository as its working directory */
    StartChecker(Builder builder, ProjectBuilds builds) {
        this.builder = builder;
        this.builds = builds;
    }

    /** Returns the result of an earlier {@link #check}, or an empty result. It never starts the program. */
    Result known(FoundProgram program) {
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

    /** A program that fails is started again alone, because another program may have held its file or port. */
    private Result startAndRetryAlone(FoundProgram program) throws IOException, InterruptedException {
        Result result = startHolding(machine.readLock(), program);
        boolean hasFailed = !result.answers() && result.error().isPresent();
        return hasFailed ? startHolding(machine.writeLock(), program) : result;
    }

    private Result startHolding(Lock lock, FoundProgram program) throws IOException, InterruptedException {
        lock.lock();
        try {
            return start(program);
        } finally {
            lock.unlock();
        }
    }

    private Result start(FoundProgram program) throws IOException, InterruptedException {
        if (probe(program).answersInit()) {
            return new Result(Optional.of(program), Optional.empty());
        }
        if (hasArgumentsInHeader(program)) {
            return Result.UNKNOWN; // it was started without those arguments, so its failure proves nothing
        }

        Result usual = new Result(Optional.empty(), probe(program).earlyExit());
        if (usual.error().isEmpty()) {
            return usual;
        }
        Optional<List<String>> command = alternativeCommand(program);
        if (command.isEmpty()) {
            return usual;
        }

        FoundProgram alternative = program.startedBy(command.get());
        if (probe(alternative).answersInit()) {
            return new Result(Optional.of(alternative), usual.exit);
        }

        // Both commands fail. If the usual one got as far as a line of the source, its error is the real one. The
        // exception is a Python script with relative imports, which can only run as a module.
        boolean reachedSource = SourceLocation.in(usual.exit.orElseThrow().logText()).isPresent();
        boolean mustRunAsModule = alternative.words().contains("-m");
        if (reachedSource && !mustRunAsModule) {
            return usual;
        }
        return new Result(Optional.empty(), probe(alternative).earlyExit());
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

    /** Returns another command that may start a program whose usual command fails, or empty if there is none. */
    private Optional<List<String>> alternativeCommand(FoundProgram program) throws IOException, InterruptedException {
        String file = program.file().toString();
        if (file.endsWith(".ts")) {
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
            Optional<List<String>> asModule = PythonPath.asModule(program.file(), builder.context());
            if (asModule.isPresent()) {
                return asModule;
            }
        }
        return withUsualInterpreter(program);
    }

    /** Returns a command that ignores a script's shebang line, and uses the usual interpreter for its extension. */
    private Optional<List<String>> withUsualInterpreter(FoundProgram program) {
        Context context = builder.context();
        Optional<List<String>> interpreter = ExecDiagnostics.usualInterpreter(program.file(), context);
        boolean isInstalled = interpreter.isPresent() && context.onPath(interpreter.get().getFirst()).isPresent();
        if (!isInstalled) {
            return Optional.empty();
        }

        List<String> variables = program.words().stream().takeWhile(ShellWords.ASSIGNMENT.asMatchPredicate()).toList();
        List<String> command = new ArrayList<>(variables);
        command.addAll(interpreter.get());
        command.add(program.file().toString());
        return command.equals(program.words()) ? Optional.empty() : Optional.of(List.copyOf(command));
    }

    /**
     * Returns the probe that starts this program. The first call builds the program.
     *
     * @throws BuildException if the program does not build, or cannot be started at all
     */
    WorkloadProbe probe(FoundProgram program) {
        return probes.computeIfAbsent(program, this::buildProbe);
    }

    private WorkloadProbe buildProbe(FoundProgram program) {
        restoreExecutableBit(program);

        List<String> noArguments = List.of();
        TestOptions noTest = null; // the request is only asked how to launch the program
        Request request = Request.of(Submission.bin(program.words()), builder, noArguments, noTest);
        return new WorkloadProbe(builder.context(), request.launch(builder));
    }

    /** Makes a native binary executable again. Many kinds of download lose that permission. */
    static void restoreExecutableBit(FoundProgram program) {
        Path file = program.file();
        boolean isStartedDirectly = program.words().size() == 1;
        if (isStartedDirectly && ExecDiagnostics.isNative(file) && !Files.isExecutable(file)) {
            file.toFile().setExecutable(true); // if this fails, starting the program reports the missing permission
        }
    }
}
