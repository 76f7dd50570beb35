package bench.program;

import module java.base;
import bench.base.Context;
import bench.base.UsageException;
import bench.base.os.Capability;
import bench.base.os.Platform;
import bench.base.os.UserShell;
import bench.program.go.GoSource;
import bench.program.java.JBang;
import bench.program.java.JavaCommand;

/**
 * Parses the value of {@code --bin} into a {@link Program}.
 *
 * <p>Upstream Maelstrom takes only the path of an executable. The bench also takes what you would type in a shell, such
 * as {@code jbang echo.java}, {@code python3 node.py}, {@code go run .} or {@code DEBUG=1 ./node}, each with arguments.
 * Paths are relative to the working directory.
 */
public final class BinParser {

    /** The subject of the error message on a platform that cannot run nodes in other languages. */
    public static final String NO_SCRIPT = "A node that is not a .java script";

    /** Arguments between {@code jbang} and the script that do not change the node. */
    private static final Set<String> IGNORED_JBANG_ARGUMENTS =
            Set.of("run", "--quiet", "--verbose", "--fresh", "--offline", "-o");

    private BinParser() {}

    /**
     * Returns the program that the user's text names.
     *
     * @throws BuildException if the text names no program that can run here
     */
    public static Program parse(String typed, Context context) {
        String bin = typed.replace(File.separatorChar, '/');

        // A path may contain spaces, so the whole text is tried as a path before it is split.
        String wholeText = bin.strip();
        if (isFile(wholeText, context) || isFolder(wholeText, context)) {
            return ofPath(context.absoluteFolder().resolve(wholeText), List.of(), context);
        }

        BinAdvice.rejectWindowsPath(bin);
        List<String> words = ShellWords.split(bin);
        if (words.isEmpty()) {
            throw new BuildException("--bin is empty: give it a script (broadcast.java) or any executable");
        }
        List<String> assignments = words.stream().takeWhile(ShellWords.ASSIGNMENT.asMatchPredicate()).toList();
        List<String> command = words.subList(assignments.size(), words.size());
        return assignments.isEmpty() ? ofCommand(command, context) : withAssignments(assignments, command, context);
    }

    /**
     * Whether the text is a command, such as {@code go run .}, and not the path of a file. A command starts in the
     * folder where it was typed. A file starts in a temporary folder, as under upstream Maelstrom.
     */
    public static boolean isCommand(String bin, Context context) {
        return !isFile(bin.strip(), context);
    }

    /** Returns the program's file. For a source file that is given alone, that is the file and not its interpreter. */
    public static Path namedFile(String bin, Context context) {
        Path parsed = parse(bin, context).file();
        return isCommand(bin, context) ? parsed : context.absoluteFolder().resolve(bin.strip()).normalize();
    }

    /** Turns {@code DEBUG=1 ./node} into {@code env DEBUG=1 ./node}. */
    private static Program withAssignments(List<String> assignments, List<String> command, Context context) {
        if (command.isEmpty() || !(ofCommand(command, context) instanceof Program.Executable executable)) {
            String problem =
                    "--bin: %s works only in front of an executable. For a script, put it in front of maelstrom";
            throw new BuildException(problem.formatted(assignments.getFirst()));
        }
        Path env = context.onPath("env").orElse(Path.of("/usr/bin/env"));
        return new Program.Executable(env, Stream.concat(assignments.stream(), executable.words().stream()).toList());
    }

    private static Program ofCommand(List<String> commandLine, Context context) {
        String command = commandLine.getFirst();
        List<String> args = commandLine.subList(1, commandLine.size());
        Path path = Path.of(command);
        if (path.endsWith("jbang") || Platform.executableNames("jbang").anyMatch(path::endsWith)) {
            return ofJBang(args, context);
        }

        boolean isJava = command.endsWith(".java") || command.endsWith(".jar") || JavaCommand.isJava(path);
        if (!isJava) {
            UsageException.require(Capability.OTHER_LANGUAGES, NO_SCRIPT);
        }
        if (path.endsWith("java")) {
            rejectJBangScripts(args, context);
        }

        boolean isGoRun = path.endsWith("go") && args.size() > 1 && args.getFirst().equals("run");
        if (isGoRun) {
            Optional<Program.GoPackage> source =
                    GoSource.ofGoRun(args.subList(1, args.size()), context.absoluteFolder());
            if (source.isPresent()) {
                return source.get();
            }
        }
        return ofFileOrInstalledProgram(command, args, context);
    }

    private static void rejectJBangScripts(List<String> javaArgs, Context context) {
        for (String arg : javaArgs) {
            if (arg.endsWith(".java") && isFile(arg, context)) {
                BinAdvice.rejectJBangScript(arg, context);
            }
        }
    }

    /** Looks for a command in the working folder first, and then, if it is a bare name, on the PATH. */
    private static Program ofFileOrInstalledProgram(String command, List<String> args, Context context) {
        Path file = context.absoluteFolder().resolve(command);
        List<String> nodeArgs = nodeArguments(command, args, context);
        if (!meansInstalledProgram(command, nodeArgs, context)) {
            return ofPath(file, nodeArgs, context);
        }
        Path installed = context.onPath(command).orElseThrow(() -> BinAdvice.missingCommand(command, args, context));
        return new Program.Executable(installed, nodeArgs);
    }

    /** Whether a command means a program on the PATH, and not a file or folder in the working folder. */
    private static boolean meansInstalledProgram(String command, List<String> nodeArgs, Context context) {
        if (command.contains(File.separator) || command.endsWith(".java")) {
            return false; // a path, such as ./node or echo.java
        }
        Path file = context.absoluteFolder().resolve(command);
        if (!Files.exists(file)) {
            return true;
        }

        // In "node echo.js", a folder named node must not hide the interpreter, unless the folder is a Go program.
        boolean isPlainFolder = Files.isDirectory(file) && GoSource.of(file, nodeArgs).isEmpty();
        return isPlainFolder && context.onPath(command).isPresent();
    }

    /** Returns the typed arguments with absolute file names, after {@code --silent} if the command needs that. */
    private static List<String> nodeArguments(String command, List<String> args, Context context) {
        Stream<String> silent =
                BinAdvice.COMMANDS_NEEDING_SILENT.contains(command) ? Stream.of("--silent") : Stream.of();
        return Stream.concat(silent, args.stream().map(arg -> absoluteIfFile(arg, context))).toList();
    }

    /** Parses what follows {@code jbang}: ignored flags, a script or an alias, and then the node's arguments. */
    private static Program ofJBang(List<String> jbangArgs, Context context) {
        List<String> scriptAndArgs = jbangArgs.stream().dropWhile(IGNORED_JBANG_ARGUMENTS::contains).toList();
        if (scriptAndArgs.isEmpty()) {
            String example = UserShell.CURRENT.quote("jbang echo.java");
            throw new BuildException("--bin jbang: the script is missing. Quote both: --bin " + example);
        }
        String script = scriptAndArgs.getFirst();
        List<String> args = scriptAndArgs.subList(1, scriptAndArgs.size());

        if (script.startsWith("-")) {
            String advice =
                    "Supported are 'jbang echo.java', with arguments after the script, "
                            + "and //JAVA_OPTIONS in the script";
            throw new BuildException("--bin: the jbang option " + script + " is not supported here. " + advice);
        }
        if (script.contains("://")) {
            throw new BuildException("--bin: download " + script + " first, and give the path of the file");
        }
        if (script.endsWith(".java")) {
            return ofScript(context.absoluteFolder().resolve(script), args);
        }
        return ofJBangAlias(script, args, context);
    }

    /** Resolves {@code jbang my-node}. Typed arguments replace those that the alias brings. */
    private static Program ofJBangAlias(String name, List<String> args, Context context) {
        Optional<JBang.Alias> found = isFile(name, context) ? Optional.empty() : JBang.alias(name, context);
        if (found.isEmpty()) {
            String problem = "--bin: jbang %s cannot be prepared here: it is neither a .java file nor an alias. ";
            String advice =
                    "If it is a file that starts with JBang's first line, make it executable and give its "
                            + "path without jbang";
            throw new BuildException(problem.formatted(name) + advice);
        }
        JBang.Alias alias = found.get();
        boolean usesAliasArguments = args.isEmpty() && alias.arguments() != null;
        return new Program.JavaFile(alias.script(context), usesAliasArguments ? alias.arguments() : args);
    }

    /** Returns the program at a path: a JBang script, a runnable jar, other source code, or else an executable. */
    private static Program ofPath(Path file, List<String> args, Context context) {
        if (file.toString().endsWith(".java")) {
            return ofScript(file, args);
        }
        if (ExecDiagnostics.isRunnableJar(file)) {
            return new Program.Jar(file.toAbsolutePath().normalize(), args);
        }

        boolean isJava = file.toString().endsWith(".jar") || (JavaCommand.isJava(file) && !Files.isDirectory(file));
        if (!isJava) {
            UsageException.require(Capability.OTHER_LANGUAGES, NO_SCRIPT);
            Optional<Program.GoPackage> source = GoSource.of(file, args);
            if (source.isPresent()) {
                return source.get();
            }
        }
        List<String> interpreter = ExecDiagnostics.interpreterOfSource(file, context);
        if (!interpreter.isEmpty()) {
            return ofSource(file.toAbsolutePath().normalize(), interpreter, args, context);
        }
        BinAdvice.requireExecutable(file, context);
        return new Program.Executable(file.toAbsolutePath().normalize(), args);
    }

    /** Returns the command that runs a source file, such as {@code node echo.ts}. */
    private static Program ofSource(Path file, List<String> interpreter, List<String> args, Context context) {
        BinAdvice.requireReadable(file);
        String name = interpreter.getFirst();
        Optional<Path> installed = name.startsWith("/") ? Optional.of(Path.of(name)) : context.onPath(name);

        List<String> words = new ArrayList<>(interpreter.subList(1, interpreter.size()));
        words.add(file.toString());
        words.addAll(args);
        return new Program.Executable(installed.orElseThrow(() -> BinAdvice.missingInterpreter(file, name)), words);
    }

    private static Program ofScript(Path file, List<String> args) {
        BinAdvice.requireReadable(file);
        return new Program.JavaFile(file.toAbsolutePath().normalize(), args);
    }

    private static boolean isFile(String name, Context context) {
        try {
            return Platform.isPath(name) && Files.isRegularFile(context.absoluteFolder().resolve(name));
        } catch (InvalidPathException e) {
            throw new BuildException("--bin: " + e.getReason() + " in a file name");
        }
    }

    private static boolean isFolder(String name, Context context) {
        return !name.isEmpty() && Platform.isPath(name) && Files.isDirectory(context.absoluteFolder().resolve(name));
    }

    /**
     * Makes an argument absolute if it names a file. A plain word stays as it is even then, because it may be a
     * subcommand, like the {@code run} in {@code cargo run}.
     */
    private static String absoluteIfFile(String arg, Context context) {
        Path file = context.absoluteFolder().resolve(arg);
        boolean looksLikePath = arg.contains(".") || arg.contains("/");
        return looksLikePath && Files.isRegularFile(file) ? file.normalize().toString() : arg;
    }
}
