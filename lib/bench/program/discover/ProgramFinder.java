package bench.program.discover;

import module java.base;
import bench.base.Context;
import bench.base.io.FileTree;
import bench.base.io.LenientText;
import bench.program.ExecDiagnostics;
import bench.program.Program.GoPackage;
import bench.program.go.GoSource;

/**
 * Finds the programs in somebody's project, wherever its language keeps them: {@code echo.py}, {@code echo/main.js},
 * {@code cmd/echo/main.go}, {@code target/debug/echo}, {@code build/libs/echo.jar}.
 */
public final class ProgramFinder {

    /** How sure it is that a file is a program. */
    public enum Sign {
        /** It says so: a first line, a run bit, a format that systems start. */
        CERTAIN,
        /** It is source code that an interpreter runs, if it is not only a part of a program. */
        SOURCE,
        /** It must be compiled first. */
        UNBUILT
    }

    /**
     * A program.
     *
     * @param name   what it is called: the name of its file, or what the project calls it
     * @param words  what starts it, with absolute paths
     * @param source the file that it was built from, if that is known; otherwise its own file
     */
    public record Found(String name, Path file, List<String> words, Sign sign, Path source) {

        Found(String name, Path file, List<String> words, Sign sign) {
            this(name, file, words, sign, file);
        }

        public Found startedBy(List<String> command) {
            return new Found(name, file, command, sign, source);
        }

        /** One of several programs in the same file. It is named after the last of the arguments that choose it. */
        public Found withArguments(List<String> arguments) {
            return new Found(
                    arguments.getLast(),
                    file,
                    Stream.concat(words.stream(), arguments.stream()).toList(),
                    sign,
                    source);
        }

        /** The path of its file, followed by its name if that file stands for several programs. */
        public String shownAt(Path path) {
            return name.equals(file.getFileName().toString()) ? path.toString() : path + " " + name;
        }

        public boolean isGo() {
            return Files.isDirectory(file) || file.toString().endsWith(".go");
        }
    }

    /** Only one person's folder has such a file: tools look for it at the top of a project. */
    private static final Pattern PROJECT_FILE =
            Pattern.compile(
                    "Cargo\\.toml|go\\.(mod|work)|package\\.json"
                            + "|deno\\.jsonc?|pyproject\\.toml|setup\\.py|pom\\.xml|(build|settings)\\.gradle(\\.kts)?|build\\.sbt"
                            + "|project\\.clj|deps\\.edn|mix\\.exs|rebar\\.config|gleam\\.toml|Gemfile"
                            + "|composer\\.json|stack\\.yaml|dune-project"
                            + "|CMakeLists\\.txt|meson\\.build|build\\.zig|Package\\.swift|pubspec\\.yaml|shard\\.yml|Project\\.toml"
                            + "|.*\\.(csproj|fsproj|sln|slnx|cabal|nimble|rockspec|opam)");

    /** Folders with parts of programs, with what tools have fetched, and with the results of runs. */
    private static final Set<String> LEFT_OUT =
            Set.of(
                    "store",
                    "lib",
                    "node_modules",
                    "vendor",
                    "venv",
                    "env",
                    "deps",
                    "site-packages",
                    "__pycache__",
                    "__MACOSX",
                    "incremental",
                    "CMakeFiles",
                    "obj",
                    "test",
                    "tests",
                    "spec",
                    "doc",
                    "docs",
                    "examples",
                    "benches",
                    "scripts",
                    "tools");

    /** Swift builds into this one. */
    private static final String HIDDEN_OUTPUT = ".build";

    /** On a drive of Windows, every file has the run bit. */
    private static final Pattern DATA =
            Pattern.compile(
                    "(?i).*\\.(md|markdown|txt|rst|adoc|toml|json|jsonl|lock|ya?ml"
                            + "|xml|ini|cfg|csv|tsv|html?|css|png|jpe?g|gif|svg|pdf|docx?|pptx?|xlsx?|ipynb|zip|t?gz|tar|log|edn"
                            + "|scenario|o|a|so(\\.[0-9]+)*|dylib|rlib|rmeta|d|pdb|class|hi|cm[ioxat]+|beam|pyc)"
                            + "|(?i)[^.]*(readme|license|makefile)");

    /** A script that starts Maelstrom is not a node. But a node may quote that command in a comment. */
    private static final Pattern TESTER = Pattern.compile("(?m)^[^#\\n]*\\bmaelstrom\\S*\\s+test\\s");

    private static final Pattern PACKAGE = Pattern.compile("(?m)^package\\s");
    private static final int HEAD_BYTES = 10_000;
    private static final int DEEPEST = 12;
    private static final int MAX_FILES = 20_000;

    private ProgramFinder() {}

    /** Whether a folder is the top of a project. */
    public static boolean isProject(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.anyMatch(file -> PROJECT_FILE.matcher(file.getFileName().toString()).matches());
        }
    }

    /** The programs in a folder, sorted by name; also those that lack the run bit, and Go's files and folders. */
    public static List<Path> allIn(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file ->
                            !FileTree.isFinderFile(file)
                                    && (GoSource.of(file, List.of()).isPresent() || isScriptOrExecutable(file)))
                    .sorted()
                    .toList();
        }
    }

    private static boolean isScriptOrExecutable(Path file) {
        return Files.isRegularFile(file)
                && (file.toString().endsWith(".java")
                        || Files.isExecutable(file)
                        || LenientText.headOrEmpty(file, 10).startsWith("#!"));
    }

    /** The programs in this folder, and below it if asked for. */
    public static List<Found> in(Path top, boolean isDeep, Context context) throws IOException {
        return in(top, top, isDeep, context);
    }

    private static List<Found> in(Path top, Path folder, boolean isDeep, Context context) throws IOException {
        Map<Path, Found> found = new TreeMap<>();
        for (Path file : allIn(folder)) {
            of(file, true, context).ifPresent(program -> found.put(program.file(), program));
        }
        List<Found> named = new ArrayList<>();
        for (Path file : files(folder, isDeep)) {
            of(file, file.getParent().equals(folder), context)
                    .ifPresent(program -> found.putIfAbsent(program.file(), program));
            named.addAll(ManifestEntryPoints.of(file));
        }
        return Stream.concat(found.values().stream(), named.stream())
                .map(program -> PythonEnvironment.applyTo(program, top, context))
                .map(program -> PythonPath.addIfNeeded(program, top, context))
                .toList();
    }

    /** The programs in and below one folder of a repository, even if that folder is usually left out. */
    public static List<Found> below(Path top, Path folder, Context context) throws IOException {
        return in(top, folder, true, context);
    }

    /** The files in and below this folder that may belong to a project. Those of a folder come before deeper ones. */
    public static List<Path> projectFiles(Path top) throws IOException {
        return files(top, true).stream()
                .sorted(Comparator.comparing(Path::getParent).thenComparing(Path::getFileName))
                .toList();
    }

    private static List<Path> files(Path top, boolean isDeep) throws IOException {
        List<Path> files = new ArrayList<>();
        Files.walkFileTree(
                top,
                Set.of(),
                isDeep ? DEEPEST : 1,
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult preVisitDirectory(Path each, BasicFileAttributes attributes) {
                        return each.equals(top) || !isLeftOut(each)
                                ? FileVisitResult.CONTINUE
                                : FileVisitResult.SKIP_SUBTREE;
                    }

                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                        if (!FileTree.isFinderFile(file)) {
                            files.add(file);
                        }
                        return files.size() < MAX_FILES ? FileVisitResult.CONTINUE : FileVisitResult.TERMINATE;
                    }

                    @Override
                    public FileVisitResult visitFileFailed(Path file, IOException why) {
                        return FileVisitResult.CONTINUE;
                    }
                });
        return files;
    }

    private static boolean isLeftOut(Path folder) {
        String name = folder.getFileName().toString();
        return name.startsWith(".") && !name.equals(HIDDEN_OUTPUT)
                || LEFT_OUT.contains(name)
                || isUpstreamMaelstrom(folder)
                || upstreamDemos(folder.getParent()).equals(Optional.of(folder))
                || Files.exists(folder.resolve("workload/echo.clj")) // upstream's own source
                || name.equals("build") && folder.getParent().endsWith("debug") // Cargo's own
                || name.equals("build") && folder.getParent().endsWith("release");
    }

    /** Some people write their nodes inside a copy of upstream Maelstrom, beside its demos. */
    public static Optional<Path> upstreamDemos(Path top) {
        return Optional.of(top.resolve("demo")).filter(demos -> Files.isDirectory(demos) && isUpstreamMaelstrom(top));
    }

    /** A copy has demo nodes, but often no jar. Gradle, too, writes such a jar, for a module named maelstrom. */
    public static boolean isUpstreamMaelstrom(Path folder) {
        return Files.exists(folder.resolve("demo/ruby/echo.rb"))
                || Files.exists(folder.resolve("lib/maelstrom.jar")) && Files.exists(folder.resolve("maelstrom"));
    }

    /** The program that a file is, or belongs to; empty if it is none. */
    private static Optional<Found> of(Path file, boolean isOnTop, Context context) throws IOException {
        String name = file.getFileName().toString();
        if (name.endsWith(".go") && Files.isRegularFile(file) && !GoPackage.isInPackage(file)) {
            return Optional.empty();
        } else if (name.endsWith(".go") || Files.isDirectory(file)) {
            boolean isOne =
                    GoSource.of(file, List.of()).isPresent()
                            && (isOnTop || GoSource.hasMain(file))
                            && GoPackage.filesIn(file).stream().filter(GoSource::hasMain).count()
                                    < 2; // else each file is one
            Path program = isOnTop ? file : GoSource.alone(file);
            return isOne ? Optional.of(found(program, List.of(program.toString()), Sign.CERTAIN)) : Optional.empty();
        }
        if (!Files.isRegularFile(file)
                || !Files.isReadable(file) && !Files.isExecutable(file)
                || DATA.matcher(name).matches()
                || hasDotnetLauncher(file)) {
            return Optional.empty();
        }
        if (name.endsWith(".java")) {
            boolean isPart = !isOnTop && PACKAGE.matcher(LenientText.head(file, HEAD_BYTES)).find();
            return isPart && !NodeRecognizer.hasMain(file)
                    ? Optional.empty()
                    : Optional.of(found(file, List.of(file.toString()), isPart ? Sign.UNBUILT : Sign.CERTAIN));
        }
        Optional<Found> program =
                ExecDiagnostics.starter(file, context)
                        .map(starter ->
                                found(
                                        file,
                                        Stream.concat(starter.stream(), Stream.of(file.toString())).toList(),
                                        ExecDiagnostics.isProgram(file) ? Sign.CERTAIN : Sign.SOURCE));
        if (program.isPresent()) {
            return isTester(file) ? Optional.empty() : program;
        }
        return ExecDiagnostics.isUnbuilt(file, context)
                ? Optional.of(found(file, List.of(file.toString()), Sign.UNBUILT))
                : Optional.empty();
    }

    /** .NET builds each program twice: as an assembly, and as an executable that starts it. */
    private static boolean hasDotnetLauncher(Path file) {
        return file.toString().endsWith(".dll")
                && Files.isRegularFile(Path.of(file.toString().replaceFirst("\\.dll$", "")));
    }

    private static boolean isTester(Path file) {
        String head = LenientText.headOrEmpty(file, HEAD_BYTES);
        return TESTER.matcher(head).find() && !NodeRecognizer.mentionsProtocol(head);
    }

    private static Found found(Path file, List<String> words, Sign sign) {
        return new Found(file.getFileName().toString(), file, words, sign);
    }
}
