package bench.engine;

import module java.base;
import bench.base.Context;
import bench.base.Lazy;
import bench.base.os.UserShell;
import bench.engine.sim.JavaStandIn;
import bench.engine.sim.StartScript;
import bench.node.LaunchSpec;
import bench.program.BinParser;
import bench.program.Builder;
import bench.program.ExecDiagnostics;
import bench.program.Program;
import bench.program.java.Build;
import bench.program.java.JavaCommand;

/**
 * The program of one test, and the ways to start its nodes.
 *
 * <p>A JBang script is built at once. Any other executable is built when it is first needed, because the simulator runs
 * most Go programs with a build of its own.
 */
public final class BuiltProgram {

    /** A shell command that changes to the folder in its first argument, and then runs the other arguments. */
    private static final String IN_FOLDER = "cd \"$1\" && shift && exec \"$@\"";

    private final Builder builder;
    private final Context context;
    private final Program source;
    private final Optional<Build> build;
    private final List<String> args;
    private final boolean isCommand;
    private final Supplier<Path> executable;

    /** Examining a script may take two trial starts. */
    private final Supplier<Optional<StartScript>> startScript = new Lazy<>(this::examineScript);

    public BuiltProgram(Builder builder, Program source, Optional<Build> build, List<String> args, boolean isCommand) {
        this.builder = builder;
        this.context = builder.context();
        this.source = source;
        this.build = build;
        this.args = args;
        this.isCommand = isCommand;
        this.executable = new Lazy<>(() -> builder.executable(source));
    }

    /**
     * Builds what {@code --bin} names.
     *
     * @param moreArgs the arguments for every node, which follow those in {@code bin}
     */
    public static BuiltProgram of(String bin, List<String> moreArgs, Builder builder) {
        Program source = BinParser.parse(bin, builder.context());
        Optional<Build> build = builder.build(source);
        List<String> args = Stream.concat(source.args().stream(), moreArgs.stream()).toList();
        boolean isCommand = build.isEmpty() && BinParser.isCommand(bin, builder.context());
        return new BuiltProgram(builder, source, build, args, isCommand);
    }

    public Builder builder() {
        return builder;
    }

    /** Returns what {@code --bin} names. */
    public Program source() {
        return source;
    }

    /** Returns the build of a JBang script, or empty for any other program. */
    public Optional<Build> build() {
        return build;
    }

    /** Returns all arguments that each node gets. */
    public List<String> args() {
        return args;
    }

    /** Whether the user has typed a command, such as {@code python3 node.py}, and not just the name of a file. */
    public boolean isCommand() {
        return isCommand;
    }

    /** Returns the absolute path of the script or executable. */
    public Path file() {
        return source.file();
    }

    /** Returns the name by which messages to the user call the program. */
    public String name() {
        return file().getFileName().toString();
    }

    /** Whether the program is a JBang script on the helper, lib/Maelstrom.java. */
    public boolean usesHelper() {
        return build.filter(Build::usesHelper).isPresent();
    }

    /** Returns where a node starts: in the temporary folder, as on Maelstrom, but a command where it was typed. */
    public Path workingFolder() {
        return isCommand ? context.absoluteFolder() : Path.of(System.getProperty("java.io.tmpdir"));
    }

    /** Returns how the bench's own engines start a node. */
    public LaunchSpec launch() {
        return launchWith(build.isPresent() ? builder.preparedCommand(build.get()) : plainStart());
    }

    /** Returns how to start a node with this file as its executable, such as a special build of a Go program. */
    public LaunchSpec launchOf(Path file) {
        return launchWith(List.of(file.toString()));
    }

    private LaunchSpec launchWith(List<String> start) {
        return new LaunchSpec(withArguments(start), workingFolder(), context.environment());
    }

    /** Returns an executable and its arguments, with which upstream Maelstrom starts a node from any folder. */
    public List<String> upstreamCommand() {
        List<String> command = withArguments(plainStart());
        if (!isCommand) {
            return command;
        }
        Stream<String> inFolder = Stream.of("/bin/sh", "-c", IN_FOLDER, "sh", workingFolder().toString());
        return Stream.concat(inFolder, command.stream()).toList();
    }

    private List<String> plainStart() {
        if (source instanceof Program.Jar jar) {
            return jar.start();
        }
        if (build.isPresent()) {
            return ExecDiagnostics.words(builder.launcher(build.get()));
        }
        return List.of(executable.get().toString());
    }

    private List<String> withArguments(List<String> start) {
        return Stream.concat(start.stream(), args.stream()).toList();
    }

    /** Returns a value for {@code --bin} that names this program again. That of a command includes its arguments. */
    String bin() {
        if (!isCommand) {
            return file().toString();
        }
        Stream<String> moreArgs = args.stream().skip(source.args().size());
        return UserShell.POSIX.join(Stream.concat(source.words().stream(), moreArgs).toList());
    }

    /** Returns what the program's JVM is given, or empty unless it is Java in a form that the bench can read. */
    public Optional<JavaCommand> javaCommand() {
        Optional<StartScript.OnlyJava> script = skippableScript();
        if (script.isPresent()) {
            return Optional.of(script.get().command());
        }
        if (build.isEmpty()) {
            return JavaCommand.of(source, args, context);
        }
        try {
            return Optional.of(JavaCommand.of(build.get(), args, context));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the program's shell script if that only starts Java, so that the bench need not run it. */
    public Optional<StartScript.OnlyJava> skippableScript() {
        return startScript(StartScript.OnlyJava.class);
    }

    /** Returns the program's shell script if that has to run for each node. */
    public Optional<StartScript.RunsForEachNode> unskippableScript() {
        return startScript(StartScript.RunsForEachNode.class);
    }

    private <T extends StartScript> Optional<T> startScript(Class<T> kind) {
        return startScript.get().filter(kind::isInstance).map(kind::cast);
    }

    private Optional<StartScript> examineScript() {
        boolean mayBeScript = source instanceof Program.Executable && JavaCommand.of(source, args, context).isEmpty();
        return mayBeScript ? JavaStandIn.examine(launchOf(file())) : Optional.empty();
    }
}
