package bench.program.project;

import module java.base;
import bench.base.Context;
import bench.base.io.FileTree;
import bench.base.io.LenientText;
import bench.program.ExecDiagnostics;
import bench.program.discover.FoundProgram;

/**
 * A tool that builds a user's project inside the project's folder, with the commands that its author would type. A
 * project is recognized by its manifest: the file that describes the build, such as {@code pom.xml}.
 */
public enum BuildTool {
    MAVEN("pom\\.xml", "mvn --batch-mode --quiet package -DskipTests"),
    GRADLE("(build|settings)\\.gradle(\\.kts)?", "gradle --quiet --no-daemon installDist"),
    DOTNET(".*\\.(slnx?|[cf]sproj)", "dotnet build -v:quiet -nodeReuse:false -p:UseSharedCompilation=false"),
    CMAKE("CMakeLists\\.txt", "cmake -S . -B build", "cmake --build build"),
    MAKE("(GNUm|[Mm])akefile", "make"),
    GO_MODULE("go\\.mod", "go mod download all"),
    NPM("package\\.json", "npm install --no-save --ignore-scripts --no-audit --no-fund"),
    TYPESCRIPT("tsconfig\\.json", "npx --no -- tsc --noEmit false --rootDir . --outDir " + BuildTool.TSC_OUTPUT);

    /**
     * The folder into which TypeScript is compiled. JavaScript files beside their sources would hide later edits from
     * {@code ts-node}.
     */
    public static final String TSC_OUTPUT = ".tsc";

    /** How much of a manifest is read. This bounds the time spent on a large generated file. */
    static final int MAX_MANIFEST_BYTES = 1 << 20;

    /**
     * The variable with the value that {@code JAVA_HOME} had before {@code lib/bin/maelstrom} changed it. An empty
     * value selects the Java on the PATH.
     */
    private static final String USER_JAVA_HOME = "MAELSTROM_USER_JAVA_HOME";

    /** Matches the errors of javac for a project that needs a newer JDK. */
    private static final Pattern JDK_TOO_OLD =
            Pattern.compile("invalid (source|target) release|release version \\d+ not");

    /** The Gradle tasks that make a jar. The first is preferred, because its jar includes the dependencies. */
    private static final List<String> GRADLE_JAR_TASKS = List.of("shadowJar", "assemble");

    private static final Pattern UNKNOWN_GRADLE_TASK = Pattern.compile("Task '\\w+' not found");

    /** Matches a {@code package.json} with a runtime dependency, or with a tool that is needed to run TypeScript. */
    private static final Pattern NPM_DEPENDENCY =
            Pattern.compile("\"dependencies\"\\s*:\\s*\\{\\s*\"|\"(typescript|ts-node|tsx)\"\\s*:");

    private final Pattern manifestName;

    /** The command lines that build a project, in order. They are split at spaces, and no shell is involved. */
    private final List<String> commands;

    BuildTool(String manifestName, String... commands) {
        this.manifestName = Pattern.compile(manifestName);
        this.commands = List.of(commands);
    }

    /** Returns the tool whose manifest this file is, if any. */
    public static Optional<BuildTool> of(Path file) {
        String name = file.getFileName().toString();
        return Stream.of(values()).filter(tool -> tool.manifestName.matcher(name).matches()).findFirst();
    }

    /**
     * Whether the project of a manifest has anything for this tool to install or compile.
     *
     * @param mains the project's source files that have a main function and must be compiled
     */
    public boolean hasWorkIn(Path manifest, List<FoundProgram> mains) throws IOException {
        return switch (this) {
            case NPM -> lacksNodeModules(manifest);
            case GO_MODULE -> lacksGoChecksums(manifest);
            default -> mains.stream().anyMatch(this::isInLanguageOfTool);
        };
    }

    private static boolean lacksNodeModules(Path packageJson) throws IOException {
        boolean hasDependencies = NPM_DEPENDENCY.matcher(LenientText.head(packageJson, MAX_MANIFEST_BYTES)).find();
        return hasDependencies && FileTree.nearestFolderContaining("node_modules", packageJson.getParent()).isEmpty();
    }

    /** Whether Go would refuse to build a module because {@code go.sum} is missing. Many people do not commit it. */
    private static boolean lacksGoChecksums(Path goMod) throws IOException {
        boolean hasDependencies = LenientText.head(goMod, MAX_MANIFEST_BYTES).contains("\nrequire");
        boolean isResolved =
                Files.exists(goMod.resolveSibling("go.sum")) || Files.exists(goMod.resolveSibling("vendor"));
        boolean isInWorkspace = FileTree.nearestFolderContaining("go.work", goMod.getParent()).isPresent();
        return hasDependencies && !isResolved && !isInWorkspace;
    }

    /**
     * Whether a project of this tool needs no build of its own after {@code outer} has built a project around it. A
     * tool builds its own subprojects, except for nested Go modules, and CMake runs Make.
     */
    public boolean isCoveredBy(BuildTool outer) {
        if (this == outer) {
            return this != GO_MODULE;
        }
        return this == MAKE && outer == CMAKE;
    }

    /**
     * Whether a program may depend on this tool's build. That holds for a source file in the tool's language, and for a
     * script that may start what the tool has built.
     */
    public boolean mayAffect(FoundProgram program) {
        return isInLanguageOfTool(program) || mayBeStartScript(program);
    }

    private static boolean mayBeStartScript(FoundProgram program) {
        boolean hasExtension = program.name().contains(".");
        return !hasExtension && Files.isRegularFile(program.file()) && !ExecDiagnostics.isNative(program.file());
    }

    private boolean isInLanguageOfTool(FoundProgram program) {
        String sourceName =
                switch (this) {
                    case MAVEN, GRADLE -> ".*\\.(java|kt|scala)";
                    case DOTNET -> ".*\\.[cf]s";
                    case CMAKE, MAKE -> ".*\\.(c|cc|cpp|cxx)";
                    case GO_MODULE -> ".*\\.go";
                    case NPM -> ".*\\.[cm]?[jt]s";
                    case TYPESCRIPT -> ".*\\.[mc]?ts";
                };
        return program.name().matches(sourceName);
    }

    /** Builds the project of a manifest. Returns the first error, or empty if the build has succeeded. */
    public Optional<String> build(Path manifest, Context context) throws IOException, InterruptedException {
        String userJdk = context.environment().get(USER_JAVA_HOME);
        Context withUserJdk = userJdk == null ? context : context.with("JAVA_HOME", userJdk);
        Optional<String> error = runAll(manifest, withUserJdk);

        // A Maven project that is too new for the user's JDK gets the bench's JDK.
        if (this == MAVEN && mentions(error, JDK_TOO_OLD)) {
            return runAll(manifest, context.with("JAVA_HOME", System.getProperty("java.home")));
        }

        // A Gradle project without start scripts has no task installDist. Try the tasks for jars until one exists.
        if (this == GRADLE) {
            for (String task : GRADLE_JAR_TASKS) {
                if (mentions(error, UNKNOWN_GRADLE_TASK)) {
                    error = run("gradle --quiet --no-daemon " + task, manifest, withUserJdk);
                }
            }
        }
        return error;
    }

    private static boolean mentions(Optional<String> error, Pattern pattern) {
        return error.isPresent() && pattern.matcher(error.get()).find();
    }

    /** Runs this tool's commands until one fails, and returns its error. */
    private Optional<String> runAll(Path manifest, Context context) throws IOException, InterruptedException {
        for (String command : commands) {
            Optional<String> error = run(command, manifest, context);
            if (error.isPresent()) {
                return error;
            }
        }
        return Optional.empty();
    }

    /** Runs one command in the manifest's folder. Returns its error, or empty if it has succeeded. */
    private Optional<String> run(String commandLine, Path manifest, Context context)
            throws IOException, InterruptedException {
        List<String> words = List.of(commandLine.split(" "));
        String tool = words.getFirst();
        Optional<List<String>> launcher = launcher(tool, manifest.getParent(), context);
        if (launcher.isEmpty()) {
            return Optional.of("there is no " + tool + " on the PATH");
        }

        List<String> command = new ArrayList<>(launcher.get());
        command.addAll(words.subList(1, words.size()));
        if (this == DOTNET) {
            command.add(manifest.toString()); // a folder may have both a solution and a project
        }

        Context project = context.in(manifest.getParent());
        if (this == MAKE) {
            Optional<String> refusal = MakefileChecker.whyNotToRun(manifest, command.getFirst(), project);
            if (refusal.isPresent()) {
                return refusal;
            }
        }
        return BuildOutput.run(tool, command, project).error();
    }

    /** Returns the command that starts a tool: the project's wrapper script if it has one, or the installed tool. */
    private Optional<List<String>> launcher(String tool, Path folder, Context context) {
        Optional<String> wrapper = wrapperScript();
        if (wrapper.isPresent() && Files.exists(folder.resolve(wrapper.get()))) {
            return Optional.of(List.of("sh", wrapper.get())); // the script loses its executable bit in many downloads
        }
        return context.onPath(tool).map(executable -> List.of(executable.toString()));
    }

    /** Returns the name of the script with which a project can bring its own version of this tool. */
    private Optional<String> wrapperScript() {
        return switch (this) {
            case MAVEN -> Optional.of("mvnw");
            case GRADLE -> Optional.of("gradlew");
            default -> Optional.empty();
        };
    }
}
