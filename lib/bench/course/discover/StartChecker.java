package bench.course.discover;

import module java.base;
import bench.base.text.Printable;
import bench.check.Phrases;
import bench.course.Catalogue;
import bench.course.LevelHeader;
import bench.course.discover.WorkloadProbe.EarlyExit;
import bench.engine.Engine.Request;
import bench.program.BuildException;
import bench.program.Builder;
import bench.program.ExecDiagnostics;
import bench.program.ShellWords;
import bench.program.discover.NodeRecognizer;
import bench.program.discover.ProgramFinder.Found;
import bench.program.discover.PythonPath;
import bench.program.java.Build;
import bench.run.log.SourceLocation;

/**
 * Finds a command with which a program answers {@code init}. A repository has libraries that are named like programs,
 * and start scripts that work only on their author's machine. The results are remembered.
 */
final class StartChecker {
    private static final Pattern ERROR = Pattern.compile("(?i)\\w*(error|exception)\\b:? .*|npm err.*|panic: .*");

    /** Ruby prints the place first, and the class of the exception last. */
    private static final Pattern RUBY_ERROR = Pattern.compile("(?m)^.*:\\d+:in [`'].*?': (.* \\([A-Z][\\w:]*\\))$");

    /** Rust prints the reason on the line below this one. */
    private static final Pattern RUST_PANIC = Pattern.compile("thread .* panicked at .*:\n");

    private final Builder builder;
    private final ProjectBuilds builds;
    private final Map<Found, Result> results = new ConcurrentHashMap<>();
    private final Map<Found, WorkloadProbe> probes = new ConcurrentHashMap<>();

    /** A program that fails to start is tried again alone, because another one may have held its file or port. */
    private final ReadWriteLock machine = new ReentrantReadWriteLock();

    /**
     * @param working the program with the command that has worked
     * @param exit    how it ends before any message; empty if it waits for one, or was not tried
     */
    record Result(Optional<Found> working, Optional<EarlyExit> exit) {
        private static final Result UNKNOWN = new Result(Optional.empty(), Optional.empty());

        boolean answers() {
            return working.isPresent();
        }

        /** Whether it has nothing to run, like a module of another program. */
        boolean isLibrary() {
            return !answers() && exit.filter(early -> early.status() == 0).isPresent();
        }

        /** Why a command does not start it, as the rest of a sentence that begins with "it". */
        Optional<String> error() {
            return exit.filter(early -> early.status() != 0)
                    .map(early ->
                            "exits with status %d as it starts%s"
                                    .formatted(early.status(), mostTelling(early.log()).map(": "::concat).orElse(".")));
        }

        private static Optional<String> mostTelling(List<String> log) {
            String text = Printable.colourless(String.join("\n", log));
            String place =
                    SourceLocation.in(text).map(found -> " (%s:%d)".formatted(found.file(), found.line())).orElse("");
            Stream<String> lines = RUST_PANIC.matcher(text).replaceAll("panic: ").lines();
            return Stream.of(
                            RUBY_ERROR.matcher(text).results().map(error -> error.group(1)),
                            lines.filter(ERROR.asMatchPredicate()),
                            log.reversed().stream())
                    .flatMap(each -> each)
                    .filter(line -> !line.isBlank())
                    .findFirst()
                    .map(line -> Phrases.plain(line) + place);
        }
    }

    /** @param builder has the repository as its working directory */
    StartChecker(Builder builder, ProjectBuilds builds) {
        this.builder = builder;
        this.builds = builds;
    }

    /** What is known without starting the program. */
    Result known(Found program) {
        return results.getOrDefault(program, Result.UNKNOWN);
    }

    /** Different threads may check different programs. */
    Result check(Found program) throws InterruptedException {
        if (!results.containsKey(program)) {
            try {
                results.put(program, tryUndisturbed(program));
            } catch (BuildException | IOException e) {
                results.put(program, Result.UNKNOWN); // whoever builds or starts it next reports the reason
            }
        }
        return results.get(program);
    }

    private Result tryUndisturbed(Found program) throws IOException, InterruptedException {
        machine.readLock().lock();
        try {
            Result result = tryCommands(program);
            if (result.answers() || result.error().isEmpty()) {
                return result;
            }
        } finally {
            machine.readLock().unlock();
        }
        machine.writeLock().lock();
        try {
            return tryCommands(program);
        } finally {
            machine.writeLock().unlock();
        }
    }

    private Result tryCommands(Found program) throws IOException, InterruptedException {
        if (probe(program).answersInit()) {
            return new Result(Optional.of(program), Optional.empty());
        } else if (takesArguments(program)) {
            return Result.UNKNOWN;
        }
        Result own = new Result(Optional.empty(), probe(program).earlyExit());
        Found other = own.error().isEmpty() ? null : otherCommand(program).map(program::startedBy).orElse(null);
        if (other == null) {
            return own;
        } else if (probe(other).answersInit()) {
            return new Result(Optional.of(other), own.exit);
        }
        // If its own command has reached the source, that error is the real one, except for a relative import.
        boolean hasRun = SourceLocation.in(String.join("\n", own.exit.orElseThrow().log())).isPresent();
        return hasRun && !other.words().contains("-m") ? own : new Result(Optional.empty(), probe(other).earlyExit());
    }

    private static boolean takesArguments(Found program) throws IOException {
        for (Catalogue.Challenge level : Catalogue.challenges()) {
            if (!LevelHeader.read(level.level(), program.file()).args().isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /**
     * TypeScript can be compiled, a jar may need a newer Java, and a launcher may not find .NET. A script can run as a
     * module, or without the interpreter that its first line names.
     */
    private Optional<List<String>> otherCommand(Found program) throws IOException, InterruptedException {
        String file = program.file().toString();
        if (file.endsWith(".ts")) {
            return builds.javaScriptOf(program.file()).map(script -> List.of("node", script.toString()));
        } else if (file.endsWith(".jar")) {
            return Optional.of(List.of(Build.Jdk.current().java().toString(), "-jar", file));
        } else if (NodeRecognizer.isGradleLauncher(program.file())) {
            return Optional.of(List.of("JAVA_HOME=" + System.getProperty("java.home"), file));
        } else if (Files.exists(Path.of(file + ".dll"))) {
            return Optional.of(List.of("dotnet", file + ".dll"));
        }
        Optional<List<String>> module =
                file.endsWith(".py") ? PythonPath.asModule(program.file(), builder.context()) : Optional.empty();
        if (module.isPresent()) {
            return module;
        }
        List<String> variables = program.words().stream().takeWhile(ShellWords.ASSIGNMENT.asMatchPredicate()).toList();
        return ExecDiagnostics.usualInterpreter(program.file(), builder.context())
                .filter(interpreter -> builder.context().onPath(interpreter.getFirst()).isPresent())
                .map(interpreter -> Stream.of(variables, interpreter, List.of(file)).flatMap(List::stream).toList())
                .filter(command -> !command.equals(program.words()));
    }

    /**
     * Builds the program on the first call.
     *
     * @throws BuildException if it does not build, or cannot be started at all
     */
    WorkloadProbe probe(Found program) {
        return probes.computeIfAbsent(
                program,
                _ ->
                        new WorkloadProbe(
                                builder.context(),
                                Request.of(prepare(program), builder, List.of(), null).launch(builder)));
    }

    /** Restores the executable bit that a compiled program loses in many downloads, and returns its {@code --bin}. */
    static String prepare(Found program) {
        if (program.words().size() == 1
                && ExecDiagnostics.isNative(program.file())
                && !Files.isExecutable(program.file())) {
            program.file().toFile().setExecutable(true); // if that is not allowed, the refusal says what is missing
        }
        return Submission.bin(program.words());
    }
}
