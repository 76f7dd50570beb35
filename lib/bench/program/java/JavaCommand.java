package bench.program.java;

import module java.base;
import bench.base.Context;
import bench.base.io.FileTree;
import bench.base.io.LenientText;
import bench.base.os.Platform;
import bench.launch.UserOptions;
import bench.program.Program;
import bench.program.ShellWords;
import java.util.jar.Attributes;

/**
 * What the JVM of a Java program is given, however the user has named that program.
 *
 * @param classpath the jars and folders that exist, absolute, with those that manifests add
 * @param options   for the JVM; also the attributes of a manifest that act as options
 * @param otherJdk  the JDK that the program asks for, unless the bench's will do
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

    /** The variables of the environment that add options. */
    public static final List<String> OPTION_VARIABLES = UserOptions.VARIABLES;

    /** Each JBang script gets this option: a test that ignores a failed assertion is none. */
    public static final String SCRIPT_ASSERTIONS = "-ea:...";

    private static final Set<String> CLASSPATH_OPTIONS = Set.of("-cp", "-classpath", "--class-path");
    private static final Pattern TAKES_VALUE =
            Pattern.compile("-p|--(add-\\w+|(upgrade-)?module-path|limit-modules|patch-module|enable-native-access)");

    /** A module, a source file, or a file with further arguments. */
    private static final Pattern OTHER_FORM = Pattern.compile("-m|--module(=.*)?|--source|@.*|[^-].*\\.java");

    private static final List<String> MANIFEST_OPTIONS = List.of("Launcher-Agent-Class", "Add-Opens", "Add-Exports");
    private static final Pattern JAVA_DIRECTIVE = Pattern.compile("(?m)^//JAVA\\s+(\\d{1,3})(\\+?)");

    /** The command of a JBang script. */
    public static JavaCommand of(Build build, List<String> args, Context context) throws IOException {
        boolean fits =
                build.jdk().equals(Build.Jdk.current())
                        || JAVA_DIRECTIVE
                                .matcher(LenientText.read(build.script()))
                                .results()
                                .allMatch(JavaCommand::allowsOurs);
        List<String> options = Stream.concat(Stream.of(SCRIPT_ASSERTIONS), build.options().stream()).toList();
        return new JavaCommand(
                build.classpath(),
                build.mainClass(),
                args,
                options,
                context.environment(),
                fits ? Optional.empty() : Optional.of(build.jdk()),
                Optional.empty());
    }

    private static boolean allowsOurs(MatchResult directive) {
        int wanted = Integer.parseInt(directive.group(1));
        int ours = Runtime.version().feature();
        return directive.group(2).isEmpty() ? wanted == ours : wanted <= ours;
    }

    /** Empty unless the program is a jar, {@code java} with a jar or a main class, or a start script of Gradle. */
    public static Optional<JavaCommand> of(Program program, List<String> args, Context context) {
        List<String> start = program instanceof Program.Jar jar ? jar.start() : List.of(program.file().toString());
        Deque<String> words = new ArrayDeque<>(start);
        words.addAll(args);
        Map<String, String> environment = new HashMap<>(context.environment());
        if (program.file().endsWith("env") && words.size() > 1) {
            words.remove();
            while (words.size() > 1 && ShellWords.ASSIGNMENT.matcher(words.peek()).matches()) {
                String[] assignment = words.remove().split("=", 2);
                environment.put(assignment[0], assignment[1]);
            }
        }
        try {
            Path file = Path.of(words.remove());
            if (isJava(file)) {
                return parse(words, environment, otherJdk(file, context), context.absoluteFolder());
            }
            List<String> ofGradle = GradleStartScript.javaArguments(file, environment);
            ofGradle.reversed().forEach(words::push);
            return ofGradle.isEmpty()
                    ? Optional.empty()
                    : parse(words, environment, Optional.empty(), context.absoluteFolder());
        } catch (IOException | UncheckedIOException | IllegalArgumentException e) {
            return Optional.empty(); // such as a broken jar: the command is started, and Java says what is wrong
        }
    }

    /** The command of a shell script that has called {@code java} with these arguments. */
    public static Optional<JavaCommand> ofCall(List<String> args, Map<String, String> environment, Path folder) {
        try {
            return parse(new ArrayDeque<>(args), environment, Optional.empty(), folder)
                    .map(call ->
                            new JavaCommand(
                                    call.classpath,
                                    call.mainClass,
                                    call.args,
                                    call.options,
                                    environment,
                                    call.otherJdk,
                                    Optional.of(folder)));
        } catch (IOException | UncheckedIOException | IllegalArgumentException e) {
            return Optional.empty(); // such as a missing jar: the script is started, and Java says what is wrong
        }
    }

    public static boolean isJava(Path file) {
        return file.endsWith("java") || Platform.fileNames("java").anyMatch(file::endsWith);
    }

    /** The {@code java} on the PATH stands for any JDK, also by its whole path, which is how commands are stored. */
    private static Optional<Build.Jdk> otherJdk(Path java, Context context) {
        if (!java.isAbsolute() || context.onPath("java").equals(Optional.of(java))) {
            return Optional.empty();
        }
        Build.Jdk jdk = Build.Jdk.at(java.resolveSibling(".."));
        return jdk.equals(Build.Jdk.current()) ? Optional.empty() : Optional.of(jdk);
    }

    private static Optional<JavaCommand> parse(
            Deque<String> words, Map<String, String> environment, Optional<Build.Jdk> jdk, Path folder)
            throws IOException {
        List<String> options = new ArrayList<>();
        String path = environment.getOrDefault("CLASSPATH", ".");
        boolean isJar = false;
        while (words.size() > 1 && words.peek().startsWith("-") && !OTHER_FORM.matcher(words.peek()).matches()) {
            String option = words.remove();
            if (option.equals("-jar")) {
                isJar = true;
            } else if (CLASSPATH_OPTIONS.contains(option)) {
                path = words.remove();
            } else if (option.startsWith("--class-path=")) {
                path = option.split("=", 2)[1];
            } else {
                options.add(TAKES_VALUE.matcher(option).matches() ? option + " " + words.remove() : option);
            }
        }
        String main = words.poll();
        if (main == null || main.startsWith("-") || OTHER_FORM.matcher(main).matches()) {
            return Optional.empty();
        }
        Set<Path> classpath = new LinkedHashSet<>();
        for (Path entry : isJar ? List.of(folder.resolve(main)) : expand(path, folder)) {
            addWithDependencies(entry.normalize(), classpath);
        }
        if (isJar) {
            Attributes manifest = manifest(folder.resolve(main));
            MANIFEST_OPTIONS.stream()
                    .filter(name -> manifest.getValue(name) != null)
                    .forEach(name -> options.add(name + ": " + manifest.getValue(name)));
            main = manifest.getValue(Attributes.Name.MAIN_CLASS);
        }
        return main == null
                ? Optional.empty()
                : Optional.of(
                        new JavaCommand(
                                List.copyOf(classpath),
                                main.strip().replace('/', '.'),
                                List.copyOf(words),
                                options,
                                environment,
                                jdk,
                                Optional.empty()));
    }

    private static List<Path> expand(String classpath, Path folder) {
        return Stream.of(classpath.split(File.pathSeparator, -1))
                .flatMap(entry ->
                        entry.matches("(.*/)?\\*")
                                ? FileTree.children(folder.resolve(entry.substring(0, entry.length() - 1)))
                                        .sorted()
                                        .filter(file -> file.toString().matches(".*\\.(jar|JAR)"))
                                : Stream.of(folder.resolve(entry)))
                .toList();
    }

    private static void addWithDependencies(Path entry, Set<Path> classpath) throws IOException {
        if (Files.exists(entry)
                && classpath.add(entry)
                && Files.isRegularFile(entry)
                && manifest(entry).getValue(Attributes.Name.CLASS_PATH) instanceof String urls
                && !urls.isBlank()) {
            for (String url : urls.strip().split("\\s+")) {
                URI dependency = entry.toRealPath().toUri().resolve(url);
                if (dependency.getScheme().equals("file")) {
                    addWithDependencies(Path.of(dependency), classpath);
                }
            }
        }
    }

    private static Attributes manifest(Path jar) throws IOException {
        try (JarFile file = new JarFile(jar.toFile())) {
            return file.getManifest() == null ? new Attributes() : file.getManifest().getMainAttributes();
        }
    }

    /** The class that Spring Boot's launcher starts, if the program is a jar with that launcher. */
    public Optional<String> springBootStartClass() {
        if (!mainClass.startsWith("org.springframework.boot.loader.") || classpath.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.ofNullable(manifest(classpath.getFirst()).getValue("Start-Class"));
        } catch (IOException e) {
            return Optional.empty(); // such as a folder
        }
    }

    /** The words that start the program on the bench's JDK, up to its arguments. */
    public List<String> startOnOurJdk() {
        return Stream.of(
                        List.of(Build.Jdk.current().java().toString(), "-XX:TieredStopAtLevel=1"),
                        options,
                        List.of("-cp", Compiler.join(classpath), mainClass))
                .flatMap(List::stream)
                .toList();
    }

    /** The jars and class files, which change when the program is built again. */
    public List<Path> files() {
        return classpath.stream()
                .flatMap(entry -> Files.isDirectory(entry) ? classesIn(entry) : Stream.of(entry))
                .toList();
    }

    /** Enters only folders that can be packages: with {@code -cp .}, there are also stored runs and {@code .git}. */
    private static Stream<Path> classesIn(Path folder) {
        return FileTree.children(folder)
                .sorted()
                .flatMap(file -> {
                    String name = file.getFileName().toString();
                    if (Character.isJavaIdentifierStart(name.charAt(0))
                            && Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
                        return classesIn(file);
                    }
                    return name.endsWith(".class") ? Stream.of(file) : Stream.empty();
                });
    }
}
