package bench.program;

import module java.base;
import bench.base.Context;
import bench.base.UsageException;
import bench.base.io.FileTree;
import bench.base.io.LenientText;
import bench.base.os.Capability;
import bench.base.os.Platform;
import bench.base.os.UserShell;
import bench.base.shell.WslPaths;
import bench.base.text.Misspelling;
import bench.program.go.GoSource;
import bench.program.java.Build;
import bench.program.java.JBang;
import bench.program.java.JavaCommand;
import bench.program.java.Sources;

/** What runs a node. Maelstrom takes only the path of an executable; this takes what you type in a shell. */
public sealed interface Program {

    /** Words between jbang and the script that do not change the node. */
    Set<String> JBANG_WORDS = Set.of("run", "--quiet", "--verbose", "--fresh", "--offline", "-o");

    Pattern ASSIGNMENT = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*=.*", Pattern.DOTALL);

    /** Programs that print on stdout what they start, unless they are told to be silent. */
    Set<String> TALKATIVE = Set.of("npm", "pnpm", "make");

    Pattern PATH = Pattern.compile("[./]");

    String NO_SCRIPT = "A node that is not a .java script";

    /** The file itself, absolute. */
    Path file();

    /** The arguments given to each node. */
    List<String> args();

    /** What to type behind {@code --bin}, in any folder. */
    default List<String> words() {
        return Stream.concat(Stream.of(file().toString()), args().stream()).toList();
    }

    /** The file, and the files among the arguments: {@code python3 node.py} is about both. */
    default List<Path> files() {
        return Stream.concat(Stream.of(file()), args().stream().filter(Platform::isPath).map(Path::of))
                .filter(Files::isRegularFile).toList();
    }

    /**
     * The programs in a folder, in any language, in the order of their names; also those that lack the run bit. The
     * source of a program in Go is one, too, be it a file or a folder.
     */
    static List<Path> allIn(Path folder) throws IOException {
        List<Path> programs = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, file -> !FileTree.isFinderFile(file))) {
            for (Path file : files) {
                if (GoSource.of(file, List.of()).isPresent() || Files.isRegularFile(file)
                        && (file.toString().endsWith(".java") || Files.isExecutable(file)
                                || Files.isReadable(file) && LenientText.head(file, 10).startsWith("#!"))) {
                    programs.add(file);
                }
            }
        }
        return programs.stream().sorted().toList();
    }

    /** A Java source file that JBang runs. */
    record JavaFile(Path file, List<String> args) implements Program {
    }

    /** A jar with a main class. As a process, it runs on the bench's JDK. */
    record Jar(Path file, List<String> args) implements Program {

        /** The command, without the arguments. */
        public List<String> start() {
            return List.of(Build.Jdk.current().java().toString(), "-jar", file.toString());
        }
    }

    /**
     * The source of a program in Go: a folder, or a file.
     *
     * @param folder  where it is built
     * @param targets what to build, in the words of {@code go build}
     * @param flags   for {@code go build}
     */
    record GoPackage(Path file, List<String> args, Path folder, List<String> targets, List<String> flags)
            implements Program {

        @Override
        public List<Path> files() {
            return Files.isDirectory(file) ? GoSource.filesIn(file) : List.of(file);
        }

        @Override
        public List<String> words() {
            List<String> words = new ArrayList<>(List.of("go", "run"));
            words.addAll(flags);
            targets.forEach(target -> words.add(folder.resolve(target).normalize().toString()));
            words.addAll(args);
            return words;
        }
    }

    /** Anything else that the operating system can start. */
    record Executable(Path file, List<String> args) implements Program {
    }

    /**
     * Understands {@code jbang echo.java}, {@code lib/bin/jbang echo.java}, {@code echo.java}, {@code ./node}, {@code
     * python3 node.py} and {@code DEBUG=1 ./node}, each with arguments. Paths are relative to the working directory.
     */
    static Program parse(String typed, Context context) {
        String bin = typed.replace(File.separatorChar, '/');
        if (isFile(bin.strip(), context) || !bin.isBlank() && Platform.isPath(bin.strip())
                && Files.isDirectory(context.absoluteFolder().resolve(bin.strip()))) {
            return of(context.absoluteFolder().resolve(bin.strip()), List.of(), context); // a path may contain blanks
        }
        WslPaths.translated(bin).filter(_ -> !Platform.IS_WINDOWS).ifPresent(here -> {
            throw new BuildException("--bin: use a Linux path here; WSL has the drive C: in /mnt/c. Type: "
                    + "--bin " + ShellWords.join(List.of(here)));
        });
        List<String> words = ShellWords.split(bin);
        if (words.isEmpty()) {
            throw new BuildException("--bin is empty: give it a script (broadcast.java) or any executable");
        }
        int assignments = 0;
        while (assignments < words.size() && ASSIGNMENT.matcher(words.get(assignments)).matches()) {
            assignments++;
        }
        List<String> command = words.subList(assignments, words.size());
        return assignments == 0 ? command(command, context) : withEnvironment(words.subList(0, assignments), command,
                context);
    }

    /**
     * Whether this is a command, such as {@code go run .}, and not the path of a file. A command starts in the folder
     * where it was typed. A file starts in a temporary folder, as with Maelstrom, which knows no commands.
     */
    static boolean isCommand(String bin, Context context) {
        return !isFile(bin.strip(), context);
    }

    /** Why a program that failed could never run here, or may not have said why it failed; empty if neither. */
    static Optional<String> whyNotHere(Path file, Context context) {
        String name = file.getFileName().toString();
        return TALKATIVE.contains(name) ? Optional.of("As a node, " + name + " runs with --silent. Run the command "
                + "without maelstrom to see what it says.") : ExecDiagnostics.foreign(file, context);
    }

    private static boolean isFile(String name, Context context) {
        try {
            return Platform.isPath(name) && Files.isRegularFile(context.absoluteFolder().resolve(name));
        } catch (InvalidPathException e) {
            throw new BuildException("--bin: " + e.getReason() + " in a file name");
        }
    }

    private static Program withEnvironment(List<String> assignments, List<String> command, Context context) {
        if (command.isEmpty() || !(command(command, context) instanceof Executable(Path file, List<String> args))) {
            throw new BuildException("--bin: " + assignments.getFirst()
                    + " works only in front of an executable. For a script, put it in front of maelstrom");
        }
        List<String> all = new ArrayList<>(assignments);
        all.add(file.toString());
        all.addAll(args);
        return new Executable(context.onPath("env").orElse(Path.of("/usr/bin/env")), all);
    }

    private static Program command(List<String> words, Context context) {
        String command = words.getFirst();
        List<String> args = words.subList(1, words.size());
        if (Path.of(command).endsWith("jbang") || Platform.fileNames("jbang").anyMatch(Path.of(command)::endsWith)) {
            return jbang(args, context);
        }
        if (!command.endsWith(".java") && !command.endsWith(".jar") && !JavaCommand.isJava(Path.of(command))) {
            UsageException.require(Capability.OTHER_LANGUAGES, NO_SCRIPT);
        }
        if (Path.of(command).endsWith("java")) {
            args.stream().filter(arg -> arg.endsWith(".java") && isFile(arg, context)
                    && Sources.mentionedBy(context.absoluteFolder().resolve(arg), context).size() > 1).findFirst()
                    .ifPresent(script -> {
                throw new BuildException("--bin: java ignores the line //SOURCES of " + script
                        + "; type jbang instead of java");
            });
        }
        if (Path.of(command).endsWith("go") && args.size() > 1 && args.getFirst().equals("run")) {
            Optional<Program> source = GoSource.run(args.subList(1, args.size()), context.absoluteFolder());
            if (source.isPresent()) {
                return source.get();
            }
        }
        Path file = context.absoluteFolder().resolve(command);
        List<String> found = Stream.concat(TALKATIVE.contains(command) ? Stream.of("--silent") : Stream.of(),
                args.stream().map(arg -> absolute(arg, context))).toList();
        boolean isName = !command.contains(File.separator) && !command.endsWith(".java");
        // A folder named node or ruby must not hide the interpreter.
        boolean isOnlyFolder = Files.isDirectory(file) && GoSource.of(file, found).isEmpty();
        if (isName && (!Files.exists(file) || isOnlyFolder && context.onPath(command).isPresent())) {
            return new Executable(context.onPath(command).orElseThrow(() -> new BuildException(
                    "--bin: there is no file " + file.normalize() + ", and no program " + command + " on the PATH"
                            + Optional.of(WslPaths.program(command)).filter(other -> !other.equals(command)
                                    && context.onPath(other).isPresent())
                                    .map(other -> "; did you mean " + other + "?")
                                    .or(() -> neededFor(args, context)).orElseGet(() -> alternative(file)))),
                    found);
        }
        return of(file, found, context);
    }

    private static JavaFile jbang(List<String> args, Context context) {
        int script = 0;
        while (script < args.size() && JBANG_WORDS.contains(args.get(script))) {
            script++;
        }
        if (script == args.size()) {
            throw new BuildException("--bin jbang: the script is missing. Quote both: --bin "
                    + UserShell.CURRENT.quote("jbang echo.java"));
        }
        String name = args.get(script);
        if (name.startsWith("-")) {
            throw new BuildException("--bin: the jbang option " + name
                    + " is not supported here. Supported are 'jbang echo.java', "
                    + "with arguments after the script, and //JAVA_OPTIONS in the script");
        }
        List<String> own = args.subList(script + 1, args.size());
        if (name.contains("://")) {
            throw new BuildException("--bin: download " + name + " first, and give the path of the file");
        }
        if (name.endsWith(".java")) {
            return script(context.absoluteFolder().resolve(name), own);
        }
        Optional<JBang.Alias> found = isFile(name, context) ? Optional.empty() : JBang.alias(name, context);
        JBang.Alias alias = found
                .orElseThrow(() -> new BuildException("--bin: jbang " + name + " cannot be prepared here: it is "
                        + "neither a .java file nor an alias. If it is a file that starts with JBang's first line, "
                        + "make it executable and give its path without jbang"));
        return new JavaFile(alias.script(context), own.isEmpty() && alias.arguments() != null ? alias.arguments()
                : own);
    }

    private static Program of(Path file, List<String> args, Context context) {
        if (file.toString().endsWith(".java")) {
            return script(file, args);
        } else if (ExecDiagnostics.isRunnableJar(file)) {
            return new Jar(file.toAbsolutePath().normalize(), args);
        } else if (file.toString().endsWith(".jar") || JavaCommand.isJava(file) && !Files.isDirectory(file)) {
            return executable(file, args, context);
        }
        UsageException.require(Capability.OTHER_LANGUAGES, NO_SCRIPT);
        return GoSource.of(file, args).<Program>map(source -> source).orElseGet(() -> executable(file, args, context));
    }

    private static JavaFile script(Path file, List<String> args) {
        if (!Files.isReadable(file) || Files.isDirectory(file)) {
            throw new BuildException("--bin: there is no readable file " + file.normalize() + alternative(file));
        }
        return new JavaFile(file.toAbsolutePath().normalize(), args);
    }

    private static Executable executable(Path file, List<String> args, Context context) {
        if (!Files.exists(file)) {
            throw new BuildException("--bin: there is no file " + file.normalize() + alternative(file));
        }
        if (Files.isDirectory(file)) {
            throw new BuildException("--bin: " + file.normalize() + " is a folder");
        }
        ExecDiagnostics.mistake(file, context).or(() -> ExecDiagnostics.missingOnPath(file, context)).ifPresent(why -> {
            throw new BuildException("--bin: " + file.normalize() + why);
        });
        return new Executable(file.toAbsolutePath().normalize(), args);
    }

    /** A missing command that is given a file is an interpreter, and no misspelled file. */
    private static Optional<String> neededFor(List<String> args, Context context) {
        return args.stream().map(context::resolve).filter(Files::isRegularFile).findFirst()
                .map(file -> "; it is needed to run " + file.getFileName());
    }

    /** Asks for the file whose name is that of the missing one, without its ending or with a slip. */
    private static String alternative(Path missing) {
        String name = missing.getFileName().toString();
        Optional<String> meant = WslPaths.lost(name, missing.toAbsolutePath().getParent());
        if (meant.isPresent()) {
            return ": a shell removes \\, so write the path with /" + meant.get();
        }
        String[] others = missing.toAbsolutePath().getParent().toFile().list();
        List<String> names = others == null ? List.of() : List.of(others); // null if there is no such folder
        return names.stream().filter((name + ".java")::equals).findFirst()
                .or(() -> Misspelling.nearest(name, names))
                .map(other -> "; did you mean " + other + "?").orElse("");
    }

    /** Makes the path of a file absolute. A word that could be something else, as in {@code cargo run}, stays. */
    private static String absolute(String arg, Context context) {
        Path file = context.absoluteFolder().resolve(arg);
        return PATH.matcher(arg).find() && Files.isRegularFile(file) ? file.toAbsolutePath().normalize().toString()
                : arg;
    }
}
