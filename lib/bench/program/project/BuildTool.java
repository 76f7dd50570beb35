package bench.program.project;

import module java.base;
import bench.base.Context;
import bench.base.io.FileTree;
import bench.base.io.LenientText;
import bench.base.io.TemporaryFolder;
import bench.base.os.Children;
import bench.base.text.Printable;
import bench.program.ExecDiagnostics;
import bench.program.discover.ProgramFinder.Found;

/** A tool that builds a project inside the project's folder, with the command that its author would type. */
public enum BuildTool {
    MAVEN("pom\\.xml", "mvnw", "mvn --batch-mode --quiet package -DskipTests"),
    GRADLE("(build|settings)\\.gradle(\\.kts)?", "gradlew", "gradle --quiet --no-daemon installDist"),
    DOTNET(".*\\.(slnx?|[cf]sproj)", null, "dotnet build -v:quiet -nodeReuse:false -p:UseSharedCompilation=false"),
    CMAKE("CMakeLists\\.txt", null, "cmake -S . -B build", "cmake --build build"),
    MAKE("(GNUm|[Mm])akefile", null, "make"),
    GO_MODULE("go\\.mod", null, "go mod download all"),
    NPM("package\\.json", null, "npm install --no-save --ignore-scripts --no-audit --no-fund"),
    TYPESCRIPT("tsconfig\\.json", null, "npx --no -- tsc --noEmit false --rootDir . --outDir " + BuildTool.TSC_OUTPUT);

    /** JavaScript beside its TypeScript source would hide later edits from {@code ts-node}. */
    public static final String TSC_OUTPUT = ".tsc";

    /** What {@code JAVA_HOME} was before {@code lib/bin/maelstrom} set it. Empty selects the Java on the PATH. */
    private static final String USER_JAVA_HOME = "MAELSTROM_USER_JAVA_HOME";

    /** Enough for a first build with its downloads. A build that hangs must not block a class. */
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /** The lines that tell most, in this order: a compiler's error, a linker's, a tool's summary, any error. */
    private static final List<Pattern> ERRORS =
            List.of(
                    Pattern.compile(".*\\.\\w+:[\\d:]+ (fatal )?error: .*|(\\[ERROR]|e:) \\S+\\.\\w+:.*"),
                    Pattern.compile(".*(undefined reference to|multiple definition of|cannot find -l).*"),
                    Pattern.compile("\\* What went wrong: .*|CMake Error.*"),
                    Pattern.compile("(?i).*\\b(error|err!|not found)\\W.*[a-z]{3}.*[^:]"));

    /** An error of several lines. Gradle prints a paragraph below its heading, and CMake one line. */
    private static final Pattern MULTILINE_ERROR =
            Pattern.compile("What went wrong:(\n.+){1,5}|(CMake Error.*:|requested file:)\n\\s*");

    private static final Pattern OLD_JDK = Pattern.compile("invalid (source|target) release|release version \\d+ not");

    /** Only the first one makes a jar that includes its dependencies. */
    private static final List<String> GRADLE_JAR_TASKS = List.of("shadowJar", "assemble");

    private static final Pattern UNKNOWN_TASK = Pattern.compile("Task '\\w+' not found");

    /** The first target of a Makefile may also install packages or start Maelstrom. It may have only these commands. */
    private static final Pattern COMPILING =
            Pattern.compile(
                    "((/\\S*/)?([\\w-]+-)?(cc|gcc|clang|[cg]\\+\\+|clang\\+\\+|ar|ranlib)(-\\d+)?|mkdir|echo) [^;&|`<>$]*"
                            + "|make: .*|\\S+:\\d+: warning: .*");

    /** Make runs such a command even in a dry run. */
    private static final Pattern ALWAYS_RUN = Pattern.compile("(?m)^\\t[@-]*\\+.*|.*\\$[({]MAKE[)}].*");

    private static final String OTHER_WORK = "make may do more than compile (%s), so build it yourself";
    private static final int MANIFEST_BYTES = 1 << 20;
    private static final Pattern HAS_DEPENDENCIES =
            Pattern.compile("\"dependencies\"\\s*:\\s*\\{\\s*\"|\"(typescript|ts-node|tsx)\"\\s*:");

    private final Pattern manifest;

    /** The script with which a project may bring its own version of the tool; null if there is no such thing. */
    private final String wrapper;

    private final List<String> commands;

    BuildTool(String manifest, String wrapper, String... commands) {
        this.manifest = Pattern.compile(manifest);
        this.wrapper = wrapper;
        this.commands = List.of(commands);
    }

    /** The tool that this file describes a project for. */
    public static Optional<BuildTool> of(Path file) {
        return Stream.of(values())
                .filter(tool -> tool.manifest.matcher(file.getFileName().toString()).matches())
                .findFirst();
    }

    /** @param mains the project's source files with a main function that must be compiled */
    public boolean isNeededBy(Path manifest, List<Found> mains) throws IOException {
        return switch (this) {
            case NPM ->
                    HAS_DEPENDENCIES.matcher(LenientText.head(manifest, MANIFEST_BYTES)).find()
                            && FileTree.nearestWith("node_modules", manifest.getParent()).isEmpty();
            // Many people do not commit go.sum, and Go builds nothing without it.
            case GO_MODULE ->
                    LenientText.head(manifest, MANIFEST_BYTES).contains("\nrequire")
                            && Stream.of("go.sum", "vendor").map(manifest::resolveSibling).noneMatch(Files::exists)
                            && FileTree.nearestWith("go.work", manifest.getParent()).isEmpty();
            default -> mains.stream().anyMatch(this::compiles);
        };
    }

    /** Whether a project of this tool is part of one that the other tool has built around it. CMake uses Make. */
    public boolean isCoveredBy(BuildTool other) {
        return this == other && this != GO_MODULE || this == MAKE && other == CMAKE;
    }

    /** Whether a program may need the build: a source, or a script that starts what is built from it. */
    public boolean isNeededFor(Found program) {
        return compiles(program)
                || !program.name().contains(".")
                        && Files.isRegularFile(program.file())
                        && !ExecDiagnostics.isNative(program.file());
    }

    private boolean compiles(Found source) {
        return source.name()
                .matches(
                        switch (this) {
                            case MAVEN, GRADLE -> ".*\\.(java|kt|scala)";
                            case DOTNET -> ".*\\.[cf]s";
                            case CMAKE, MAKE -> ".*\\.(c|cc|cpp|cxx)";
                            case GO_MODULE -> ".*\\.go";
                            case NPM -> ".*\\.[cm]?[jt]s";
                            case TYPESCRIPT -> ".*\\.ts";
                        });
    }

    /**
     * Builds the project of a manifest. Returns the first error; empty if there is none. A Maven project that is too
     * new for the user's JDK gets the bench's, and a Gradle project without start scripts makes its jars.
     */
    public Optional<String> build(Path manifest, Context context) throws IOException, InterruptedException {
        String jdk = context.environment().get(USER_JAVA_HOME);
        Context own = jdk == null ? context : context.with("JAVA_HOME", jdk);
        Optional<String> error = runCommands(commands, manifest, own);
        if (this == MAVEN && error.filter(OLD_JDK.asPredicate()).isPresent()) {
            return runCommands(commands, manifest, context.with("JAVA_HOME", System.getProperty("java.home")));
        }
        for (String task : GRADLE_JAR_TASKS) {
            if (this == GRADLE && error.filter(UNKNOWN_TASK.asPredicate()).isPresent()) {
                error = runCommands(List.of("gradle --quiet --no-daemon " + task), manifest, own);
            }
        }
        return error;
    }

    private Optional<String> runCommands(List<String> lines, Path manifest, Context context)
            throws IOException, InterruptedException {
        Path folder = manifest.getParent();
        for (String command : lines) {
            List<String> words = new ArrayList<>(List.of(command.split(" ")));
            String name = words.getFirst();
            if (this == DOTNET) {
                words.add(manifest.toString()); // a folder may have both a solution and a project
            }
            if (wrapper != null && Files.exists(folder.resolve(wrapper))) {
                words.set(0, wrapper);
                words.addFirst("sh"); // the script loses its executable bit in many downloads
            } else if (context.onPath(name).isEmpty()) {
                return Optional.of("there is no " + name + " on the PATH");
            } else {
                words.set(0, context.onPath(name).orElseThrow().toString());
            }
            Optional<String> error = this == MAKE ? otherWork(manifest, words, context.in(folder)) : Optional.empty();
            error = error.isPresent() ? error : run(name, words, context.in(folder)).error(name);
            if (error.isPresent()) {
                return error;
            }
        }
        return Optional.empty();
    }

    /** Asks Make what it would do, and names the first command that is not part of compiling. */
    private static Optional<String> otherWork(Path makefile, List<String> make, Context project)
            throws IOException, InterruptedException {
        Matcher alwaysRun = ALWAYS_RUN.matcher(LenientText.head(makefile, MANIFEST_BYTES));
        if (alwaysRun.find()) {
            return Optional.of(OTHER_WORK.formatted(alwaysRun.group().strip()));
        }
        Output plan = run("make", List.of(make.getFirst(), "--dry-run"), project);
        return plan.error("make")
                .or(() ->
                        plan.lines.stream()
                                .filter(COMPILING.asMatchPredicate().negate())
                                .findFirst()
                                .map(OTHER_WORK::formatted));
    }

    private static Output run(String name, List<String> command, Context project)
            throws IOException, InterruptedException {
        try (TemporaryFolder work = TemporaryFolder.create("build-");
                var _ = project.activities().begin("building with " + name)) {
            Path log = work.path().resolve("log");
            Process process =
                    Children.start(project.process(command).redirectErrorStream(true).redirectOutput(log.toFile()));
            process.getOutputStream().close();
            OptionalInt status = Children.await(process, TIMEOUT);
            String text = new String(Files.readAllBytes(log), StandardCharsets.UTF_8).replace("\\\n", " ");
            text =
                    MULTILINE_ERROR
                            .matcher(text)
                            .replaceAll(error -> Matcher.quoteReplacement(error.group().replaceAll("\n\\s*", " ")));
            return new Output(
                    status,
                    Printable.colourless(text).lines().map(String::strip).filter(line -> !line.isEmpty()).toList());
        }
    }

    /** @param status empty if the command did not finish in time */
    private record Output(OptionalInt status, List<String> lines) {

        Optional<String> error(String name) {
            if (status.isEmpty()) {
                return Optional.of("%s did not finish within %d minutes".formatted(name, TIMEOUT.toMinutes()));
            }
            return status.getAsInt() == 0
                    ? Optional.empty()
                    : Optional.of(
                            ERRORS.stream()
                                    .flatMap(error -> lines.stream().filter(error.asMatchPredicate()))
                                    .findFirst()
                                    .or(() -> lines.stream().reduce((_, last) -> last))
                                    .orElse(name + " exited with status " + status.getAsInt()));
        }
    }
}
