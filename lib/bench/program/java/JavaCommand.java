package bench.program.java;

import module java.base;
import bench.base.Context;
import bench.base.io.LenientText;
import bench.base.os.Platform;
import bench.launch.UserOptions;
import bench.program.Program;
import bench.program.ShellWords;

/**
 * Everything that a JVM is given to run a user's Java program. The bench needs these parts to run the program
 * in-process, whether the user has named a JBang script, a jar, a {@code java} command or a start script.
 *
 * @param classpath the absolute paths of the jars and folders that exist, including those that manifests add
 * @param args      the arguments of the main method
 * @param options   the JVM's options, and the attributes of a manifest that act like options
 * @param otherJdk  the JDK that the program asks for; empty if the bench's JDK will do
 * @param folder    the working folder, if a shell script has chosen it
 */
public record JavaCommand(
        List<Path> classpath,
        String mainClass,
        List<String> args,
        List<String> options,
        Map<String, String> environment,
        Optional<Build.Jdk> otherJdk,
        Optional<Path> folder) {

    /** The environment variables that add options to every JVM. */
    public static final List<String> OPTION_VARIABLES = UserOptions.VARIABLES;

    /** Enables assertions in the unnamed package. Every JBang script gets this, so that a failed assertion counts. */
    public static final String SCRIPT_ASSERTIONS = "-ea:...";

    /** Matches JBang's {@code //JAVA 21} and {@code //JAVA 21+}. */
    private static final Pattern JAVA_DIRECTIVE = Pattern.compile("(?m)^//JAVA\\s+(?<version>\\d{1,3})(?<plus>\\+?)");

    /** Turns off the optimizing JIT compiler, which trades peak speed for less work at the start. */
    private static final String QUICK_COMPILER_ONLY = "-XX:TieredStopAtLevel=1";

    /** Returns the command of a JBang script. */
    public static JavaCommand of(Build build, List<String> args, Context context) throws IOException {
        Optional<Build.Jdk> otherJdk = runsOnOurJdk(build) ? Optional.empty() : Optional.of(build.jdk());
        List<String> options = Stream.concat(Stream.of(SCRIPT_ASSERTIONS), build.options().stream()).toList();
        return new JavaCommand(
                build.classpath(), build.mainClass(), args, options, context.environment(), otherJdk, Optional.empty());
    }

    /** Whether a script was built with the bench's JDK, or has no {@code //JAVA} line that rules this JDK out. */
    private static boolean runsOnOurJdk(Build build) throws IOException {
        if (build.jdk().equals(Build.Jdk.current())) {
            return true;
        }
        return JAVA_DIRECTIVE
                .matcher(LenientText.readUtf8(build.script()))
                .results()
                .allMatch(JavaCommand::allowsOurJdk);
    }

    private static boolean allowsOurJdk(MatchResult directive) {
        int wanted = Integer.parseInt(directive.group("version"));
        int ours = Runtime.version().feature();
        boolean allowsNewer = !directive.group("plus").isEmpty();
        return allowsNewer ? ours >= wanted : ours == wanted;
    }

    /**
     * Returns the command of a jar, or of {@code java} with a jar or a main class. Variables may be set in front with
     * {@code env}. Empty for any other program.
     */
    public static Optional<JavaCommand> of(Program program, List<String> args, Context context) {
        List<String> start = program instanceof Program.Jar jar ? jar.start() : List.of(program.file().toString());
        List<String> commandLine = new ArrayList<>(start);
        commandLine.addAll(args);

        // In "env A=1 B=2 java Main", the executable comes after env and the assignments.
        boolean hasEnvPrefix = program.file().endsWith("env") && commandLine.size() > 1;
        List<String> assignments = hasEnvPrefix ? assignmentsAfterEnv(commandLine) : List.of();
        int executableIndex = hasEnvPrefix ? 1 + assignments.size() : 0;
        Map<String, String> environment = withAssignments(context.environment(), assignments);

        try {
            Path executable = Path.of(commandLine.get(executableIndex));
            List<String> arguments = List.copyOf(commandLine.subList(executableIndex + 1, commandLine.size()));
            if (!isJava(executable)) {
                return Optional.empty();
            }
            JavaArgumentParser parser = new JavaArgumentParser(arguments, environment, context.absoluteFolder());
            return parser.parse(otherJdk(executable, context), Optional.empty());
        } catch (IOException | UncheckedIOException | IllegalArgumentException e) {
            // A jar may be broken, for example. The command then runs as a process, and Java reports the error.
            return Optional.empty();
        }
    }

    /** Returns the assignments in {@code env A=1 B=2 java}. The last word is never one: it is left as the command. */
    private static List<String> assignmentsAfterEnv(List<String> commandLine) {
        List<String> innerWords = commandLine.subList(1, commandLine.size() - 1);
        return innerWords.stream().takeWhile(ShellWords.ASSIGNMENT.asMatchPredicate()).toList();
    }

    /** Returns a copy of an environment, with assignments such as {@code A=1} applied. */
    private static Map<String, String> withAssignments(Map<String, String> original, List<String> assignments) {
        Map<String, String> environment = new HashMap<>(original);
        for (String assignment : assignments) {
            String[] nameAndValue = assignment.split("=", 2);
            environment.put(nameAndValue[0], nameAndValue[1]);
        }
        return environment;
    }

    /** Returns the command of a shell script that has called {@code java} with these arguments in this folder. */
    public static Optional<JavaCommand> ofScriptCall(List<String> args, Map<String, String> environment, Path folder) {
        try {
            return new JavaArgumentParser(args, environment, folder).parse(Optional.empty(), Optional.of(folder));
        } catch (IOException | UncheckedIOException | IllegalArgumentException e) {
            // A jar may be missing, for example. The script then runs as a process, and Java reports the error.
            return Optional.empty();
        }
    }

    /** Whether a file has the name of the {@code java} executable. */
    public static boolean isJava(Path file) {
        return file.endsWith("java") || Platform.executableNames("java").anyMatch(file::endsWith);
    }

    /**
     * Returns the JDK of a {@code java} executable, if the user has chosen one that is not the bench's. The java on
     * the PATH does not count as a choice, even if it is named by its absolute path, because parsing {@code --bin}
     * turns a plain {@code java} into that path.
     */
    private static Optional<Build.Jdk> otherJdk(Path java, Context context) {
        if (!java.isAbsolute() || context.onPath("java").equals(Optional.of(java))) {
            return Optional.empty();
        }
        Build.Jdk jdk = Build.Jdk.at(java.resolveSibling(".."));
        return jdk.equals(Build.Jdk.current()) ? Optional.empty() : Optional.of(jdk);
    }

    /** Returns the class that Spring Boot's launcher starts, if the program is a jar with that launcher. */
    public Optional<String> springBootStartClass() {
        if (!mainClass.startsWith("org.springframework.boot.loader.") || classpath.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.ofNullable(ClassPaths.manifest(classpath.getFirst()).getValue("Start-Class"));
        } catch (IOException e) {
            return Optional.empty(); // the entry is not a jar, but a folder, for example
        }
    }

    /** Returns the command line that starts the program on the bench's JDK, without the program's arguments. */
    public List<String> commandLineForBenchJdk() {
        List<String> java = List.of(Build.Jdk.current().java().toString(), QUICK_COMPILER_ONLY);
        List<String> program = List.of("-cp", ClassPaths.join(classpath), mainClass);
        return Stream.of(java, options, program).flatMap(List::stream).toList();
    }

    /** Returns the jars and class files of the class path, which change when the program is rebuilt. */
    public List<Path> files() {
        return classpath.stream()
                .flatMap(entry -> Files.isDirectory(entry) ? ClassPaths.classFilesIn(entry).stream() : Stream.of(entry))
                .toList();
    }
}
