package bench.program.java;

import module java.base;
import java.util.jar.Attributes;

/**
 * Parses the arguments of the {@code java} command, in the forms {@code [options] mainClass [args]} and
 * {@code [options] -jar file [args]}. An instance parses one command line.
 */
final class JavaArgumentParser {

    private static final Set<String> CLASSPATH_OPTIONS = Set.of("-cp", "-classpath", "--class-path");

    /** Matches the other options whose value is the next argument, such as {@code --add-opens}. */
    private static final Pattern OPTION_WITH_VALUE =
            Pattern.compile("-p|--(add-\\w+|(upgrade-)?module-path|limit-modules|patch-module|enable-native-access)");

    /** Matches the forms that are not supported: a module, a source file, or an {@code @file} with more arguments. */
    private static final Pattern UNSUPPORTED_FORM = Pattern.compile("-m|--module(=.*)?|--source|@.*|[^-].*\\.java");

    /** The attributes of a manifest that act like JVM options. */
    private static final List<String> MANIFEST_OPTIONS = List.of("Launcher-Agent-Class", "Add-Opens", "Add-Exports");

    /** The arguments that have not been parsed yet. At the end, these are the program's own arguments. */
    private final Deque<String> remaining;

    private final Map<String, String> environment;
    private final Path workingFolder;

    // The results of the options that have been parsed so far.
    private final List<String> options = new ArrayList<>();
    private String classpathText;
    private boolean startsJar;

    JavaArgumentParser(Collection<String> arguments, Map<String, String> environment, Path workingFolder) {
        this.remaining = new ArrayDeque<>(arguments);
        this.environment = environment;
        this.workingFolder = workingFolder;
        this.classpathText = environment.getOrDefault("CLASSPATH", ".");
    }

    /**
     * Returns the command. Empty if the command line has an unsupported form, or names no main class.
     *
     * @param otherJdk     the JDK of the {@code java} executable, if that is not the bench's
     * @param scriptFolder the working folder, if a shell script has chosen it
     * @throws IOException if a jar cannot be read
     */
    Optional<JavaCommand> parse(Optional<Build.Jdk> otherJdk, Optional<Path> scriptFolder) throws IOException {
        while (hasNextOption()) {
            parseOption(remaining.remove());
        }
        String jarOrClass = remaining.poll();
        if (jarOrClass == null || jarOrClass.startsWith("-") || isUnsupported(jarOrClass)) {
            return Optional.empty();
        }

        List<Path> entries;
        String mainClass;
        if (startsJar) { // the manifest supplies the class path and the main class
            Path jar = workingFolder.resolve(jarOrClass);
            Attributes manifest = ClassPaths.manifest(jar);
            addOptionsOf(manifest);
            entries = List.of(jar);
            mainClass = manifest.getValue(Attributes.Name.MAIN_CLASS);
        } else {
            entries = ClassPaths.expand(classpathText, workingFolder);
            mainClass = jarOrClass;
        }
        if (mainClass == null) {
            return Optional.empty();
        }

        List<Path> classpath = ClassPaths.withDependencies(entries);
        String binaryName = mainClass.strip().replace('/', '.'); // Java also accepts org/example/Main
        List<String> args = List.copyOf(remaining);
        return Optional.of(new JavaCommand(classpath, binaryName, args, options, environment, otherJdk, scriptFolder));
    }

    /** Whether a supported option comes next. The last argument is never an option: a jar or a class must follow. */
    private boolean hasNextOption() {
        return remaining.size() > 1 && remaining.peek().startsWith("-") && !isUnsupported(remaining.peek());
    }

    private static boolean isUnsupported(String argument) {
        return UNSUPPORTED_FORM.matcher(argument).matches();
    }

    private void parseOption(String option) {
        if (option.equals("-jar")) {
            startsJar = true;
        } else if (CLASSPATH_OPTIONS.contains(option)) {
            classpathText = remaining.remove();
        } else if (option.startsWith("--class-path=")) {
            classpathText = option.split("=", 2)[1];
        } else if (OPTION_WITH_VALUE.matcher(option).matches()) {
            options.add(option + " " + remaining.remove());
        } else {
            options.add(option);
        }
    }

    private void addOptionsOf(Attributes manifest) {
        for (String name : MANIFEST_OPTIONS) {
            String value = manifest.getValue(name);
            if (value != null) {
                options.add(name + ": " + value);
            }
        }
    }
}
