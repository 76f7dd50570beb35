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
 * Reads the value of {@code --bin}. Maelstrom takes only the path of an executable; this also takes what you type in a
 * shell, such as {@code jbang echo.java}, {@code python3 node.py}, {@code go run .} or {@code DEBUG=1 ./node}, each
 * with arguments. Paths are relative to the working directory.
 */
public final class BinParser {

    public static final String NO_SCRIPT = "A node that is not a .java script";

    /** Arguments between jbang and the script that do not change the node. */
    private static final Set<String> JBANG_FLAGS = Set.of("run", "--quiet", "--verbose", "--fresh", "--offline", "-o");

    private BinParser() {}

    /** @throws BuildException if the text names no program that can run here */
    public static Program parse(String typed, Context context) {
        String bin = typed.replace(File.separatorChar, '/');
        String name = bin.strip(); // a path may contain blanks, so the whole text is tried first
        if (isFile(name, context)
                || !name.isEmpty()
                        && Platform.isPath(name)
                        && Files.isDirectory(context.absoluteFolder().resolve(name))) {
            return ofPath(context.absoluteFolder().resolve(name), List.of(), context);
        }
        BinAdvice.rejectWindowsPaths(bin);
        List<String> words = ShellWords.split(bin);
        if (words.isEmpty()) {
            throw new BuildException("--bin is empty: give it a script (broadcast.java) or any executable");
        }
        List<String> variables = words.stream().takeWhile(ShellWords.ASSIGNMENT.asMatchPredicate()).toList();
        List<String> command = words.subList(variables.size(), words.size());
        return variables.isEmpty() ? ofCommand(command, context) : withVariables(variables, command, context);
    }

    /**
     * Whether this is a command, such as {@code go run .}, and not the path of a file. A command starts in the folder
     * where it was typed. A file starts in a temporary folder, as with Maelstrom, which knows no commands.
     */
    public static boolean isCommand(String bin, Context context) {
        return !isFile(bin.strip(), context);
    }

    private static Program withVariables(List<String> variables, List<String> command, Context context) {
        if (command.isEmpty() || !(ofCommand(command, context) instanceof Program.Executable executable)) {
            throw new BuildException(
                    "--bin: "
                            + variables.getFirst()
                            + " works only in front of an executable. For a script, put it in front of maelstrom");
        }
        return new Program.Executable(
                context.onPath("env").orElse(Path.of("/usr/bin/env")),
                Stream.concat(variables.stream(), executable.words().stream()).toList());
    }

    private static Program ofCommand(List<String> words, Context context) {
        String command = words.getFirst();
        Path path = Path.of(command);
        List<String> args = words.subList(1, words.size());
        if (path.endsWith("jbang") || Platform.fileNames("jbang").anyMatch(path::endsWith)) {
            return ofJBang(args, context);
        }
        if (!command.endsWith(".java") && !command.endsWith(".jar") && !JavaCommand.isJava(path)) {
            UsageException.require(Capability.OTHER_LANGUAGES, NO_SCRIPT);
        }
        if (path.endsWith("java")) {
            args.stream()
                    .filter(arg -> arg.endsWith(".java") && isFile(arg, context))
                    .forEach(script -> BinAdvice.rejectJBangScript(script, context));
        } else if (path.endsWith("go")
                && args.size() > 1
                && args.getFirst().equals("run")
                && GoSource.run(args.subList(1, args.size()), context.absoluteFolder()).orElse(null)
                        instanceof Program source) {
            return source;
        }
        Path file = context.absoluteFolder().resolve(command);
        List<String> nodeArgs =
                Stream.concat(
                                BinAdvice.NEED_SILENT.contains(command) ? Stream.of("--silent") : Stream.of(),
                                args.stream().map(arg -> absolute(arg, context)))
                        .toList();
        boolean isBareName = !command.contains(File.separator) && !command.endsWith(".java");
        // A folder named node or ruby must not hide the interpreter.
        boolean isOnlyFolder = Files.isDirectory(file) && GoSource.of(file, nodeArgs).isEmpty();
        if (isBareName && (!Files.exists(file) || isOnlyFolder && context.onPath(command).isPresent())) {
            return new Program.Executable(
                    context.onPath(command).orElseThrow(() -> BinAdvice.missingCommand(command, args, context)),
                    nodeArgs);
        }
        return ofPath(file, nodeArgs, context);
    }

    private static Program ofJBang(List<String> jbangArgs, Context context) {
        List<String> rest = jbangArgs.stream().dropWhile(JBANG_FLAGS::contains).toList();
        if (rest.isEmpty()) {
            throw new BuildException(
                    "--bin jbang: the script is missing. Quote both: --bin "
                            + UserShell.CURRENT.quote("jbang echo.java"));
        }
        String name = rest.getFirst();
        List<String> args = rest.subList(1, rest.size());
        if (name.startsWith("-")) {
            throw new BuildException(
                    "--bin: the jbang option "
                            + name
                            + " is not supported here. Supported are "
                            + "'jbang echo.java', with arguments after the script, and //JAVA_OPTIONS in the script");
        } else if (name.contains("://")) {
            throw new BuildException("--bin: download " + name + " first, and give the path of the file");
        } else if (name.endsWith(".java")) {
            return ofScript(context.absoluteFolder().resolve(name), args);
        } else if (!isFile(name, context) && JBang.alias(name, context).orElse(null) instanceof JBang.Alias alias) {
            return new Program.JavaFile(
                    alias.script(context), args.isEmpty() && alias.arguments() != null ? alias.arguments() : args);
        }
        throw new BuildException(
                "--bin: jbang "
                        + name
                        + " cannot be prepared here: it is neither a .java file nor "
                        + "an alias. If it is a file that starts with JBang's first line, make it executable and give its "
                        + "path without jbang");
    }

    private static Program ofPath(Path file, List<String> args, Context context) {
        if (file.toString().endsWith(".java")) {
            return ofScript(file, args);
        } else if (ExecDiagnostics.isRunnableJar(file)) {
            return new Program.Jar(file.toAbsolutePath().normalize(), args);
        }
        boolean isJava = file.toString().endsWith(".jar") || JavaCommand.isJava(file) && !Files.isDirectory(file);
        if (!isJava) {
            UsageException.require(Capability.OTHER_LANGUAGES, NO_SCRIPT);
            if (GoSource.of(file, args).orElse(null) instanceof Program source) {
                return source;
            }
        }
        BinAdvice.requireExecutable(file, context);
        return new Program.Executable(file.toAbsolutePath().normalize(), args);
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

    /** Makes the path of a file absolute. An argument that could be something else, as in {@code cargo run}, stays. */
    private static String absolute(String arg, Context context) {
        Path file = context.absoluteFolder().resolve(arg);
        boolean looksLikePath = arg.contains(".") || arg.contains("/");
        return looksLikePath && Files.isRegularFile(file) ? file.normalize().toString() : arg;
    }
}
