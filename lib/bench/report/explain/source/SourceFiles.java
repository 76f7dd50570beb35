package bench.report.explain.source;

import module java.base;
import bench.base.Context;
import bench.base.io.FileTree;
import bench.base.text.Printable;
import bench.engine.Engine.Request;
import bench.finding.Frame;
import bench.node.go.GoParser;
import bench.node.go.LineOutline;
import bench.program.Program;
import bench.program.discover.WatchedFiles;
import bench.program.go.GoModules;
import bench.program.java.HelperClasses;
import bench.program.java.JavaCommand;
import bench.program.java.Sources;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.print.CodeExcerpts;

/** The source files of the program under test. It tells them from those of libraries, and quotes from them. */
public final class SourceFiles {

    /** Runtimes, installed packages, and the Maelstrom libraries that people copy beside their programs. */
    private static final Pattern LIBRARY =
            Pattern.compile(
                    "^/usr/(?:local/)?(?:lib|include|share)/|/lib/python\\d"
                            + "|/(?:site-packages|node_modules|vendor|pkg/mod|rustc|\\.rustup|\\.cargo|maelstrom/demo/go)/"
                            + "|/maelstrom\\.py$");

    /** A file that every installation of Go has below its {@code src} folder. */
    private static final String GO_RUNTIME = "runtime/proc.go";

    /** Longer lines are cut. It is about three times the width of a terminal. */
    private static final int MAX_COLUMNS = 300;

    /** Enough to get from {@code target/debug/node} to its project. */
    private static final int MAX_PROJECT_DEPTH = 4;

    private static final int MAX_PROJECT_FILES = 10_000;

    private static final String TAB = "    ";

    private final List<Path> named;
    private final Path workingFolder;
    private final JvmSources jvmSources;

    /** Empty unless the program was given as Go source in a module. */
    private final Optional<GoModules> goModules;

    private final Map<String, Optional<Path>> resolved = new HashMap<>();
    private final Map<Path, List<String>> texts = new TreeMap<>();
    private final Map<String, Path> filesByShownName = new HashMap<>();
    private Optional<GoParser> goParser = Optional.empty();

    /** A line in one of these files, counted from 1. */
    record Line(Path file, int number) {}

    /** @param named the files that the command line names, or a script includes. Stacks may lead to more */
    public SourceFiles(List<Path> named, Path workingFolder) {
        this(named, workingFolder, new JvmSources(named, List.of(), List.of()), Optional.empty());
    }

    private SourceFiles(List<Path> named, Path workingFolder, JvmSources jvmSources, Optional<GoModules> goModules) {
        this.named = named;
        this.jvmSources = jvmSources;
        this.workingFolder = workingFolder;
        this.goModules = goModules;
        named.forEach(this::name); // so that a log and a replay agree on which file has a short name
    }

    /** Lets the {@link #listing} have outlines of the files in Go. */
    SourceFiles outlinedBy(GoParser parser) {
        goParser = Optional.of(parser);
        return this;
    }

    /** The frames that are in the user's own files. */
    List<Line> own(List<Frame> stack) {
        List<Line> lines = new ArrayList<>();
        for (Frame frame : stack) {
            resolve(frame.file())
                    .filter(file -> frame.line() >= 1 && frame.line() <= texts.get(file).size())
                    .ifPresent(file -> lines.add(new Line(file, frame.line())));
        }
        return lines;
    }

    /** Whether any frame so far was in one of the user's files. */
    boolean hasFoundAny() {
        return !texts.isEmpty();
    }

    private Optional<Path> resolve(String name) {
        return resolved.computeIfAbsent(
                name,
                _ -> {
                    try {
                        return find(Path.of(name).normalize()).filter(file -> !isLibrary(file)).flatMap(this::load);
                    } catch (InvalidPathException e) {
                        return Optional.empty(); // a runtime may call generated code anything
                    }
                });
    }

    private Optional<Path> find(Path path) {
        if (path.isAbsolute()) {
            return Optional.of(path);
        } else if (Frame.isJvmSource(path.toString())) {
            return jvmSources.find(path);
        }
        return named.stream().filter(file -> file.endsWith(path)).findFirst().or(() -> inProject(path));
    }

    /** The end of a path counts if the nearest {@code src} folder above the program has exactly one such file. */
    private Optional<Path> inProject(Path name) {
        Optional<Path> sources =
                Stream.concat(named.stream().limit(1), Stream.of(workingFolder))
                        .flatMap(file ->
                                Stream.iterate(file, Objects::nonNull, Path::getParent).limit(MAX_PROJECT_DEPTH))
                        .map(folder -> folder.resolve("src"))
                        .filter(Files::isDirectory)
                        .findFirst();
        try (Stream<Path> files = sources.isEmpty() ? Stream.empty() : Files.walk(sources.get())) {
            List<Path> found = files.limit(MAX_PROJECT_FILES).filter(file -> file.endsWith(name)).toList();
            return found.stream().filter(_ -> found.size() == 1).findFirst();
        } catch (IOException | UncheckedIOException e) {
            return Optional.empty(); // the explanation still quotes the exception
        }
    }

    private boolean isLibrary(Path file) {
        for (Path folder = file.getParent(); folder != null; folder = folder.getParent()) {
            if (folder.endsWith("src") && Files.exists(folder.resolve(GO_RUNTIME))) {
                return true;
            }
        }
        return LIBRARY.matcher(file.toString()).find()
                || HelperClasses.containsFile(file.toFile().getName())
                || goModules.isPresent() && !goModules.get().contains(file);
    }

    private Optional<Path> load(Path file) {
        try {
            Path real = file.toRealPath();
            texts.put(real, new String(Files.readAllBytes(real), StandardCharsets.UTF_8).lines().toList());
            return Optional.of(real);
        } catch (IOException e) {
            return Optional.empty(); // the program was built elsewhere
        }
    }

    /** The text of a line as it is shown. */
    String printable(Line line) {
        return printable(texts.get(line.file).get(line.number - 1).replace("\t", TAB).stripTrailing());
    }

    private static String printable(String text) {
        return Printable.text(Printable.truncated(text, MAX_COLUMNS));
    }

    /** A line with as many before and after it as a listing may show. */
    Stream<Line> around(Line line) {
        int count = CodeExcerpts.LINES_AROUND_A_SEND;
        int last = Math.min(texts.get(line.file).size(), line.number + count);
        return IntStream.rangeClosed(Math.max(1, line.number - count), last)
                .mapToObj(number -> new Line(line.file, number));
    }

    /**
     * The lines from which a trace's listing chooses: those around the executed ones, and all that have an outline.
     * Every line of a Go file has one. So whoever shares the report or the JSON of a Go node's trace shares the whole
     * text of each Go file that the trace names.
     */
    List<Trace.Code> listing(List<Line> executed) {
        List<Path> files = executed.stream().map(Line::file).distinct().toList();
        Map<Line, LineOutline> outlines = new HashMap<>();
        goParser.ifPresent(parser ->
                parser.outlines(files)
                        .forEach((file, ofLines) -> {
                            for (int i = 0; i < Math.min(ofLines.size(), texts.get(file).size()); i++) {
                                outlines.put(new Line(file, i + 1), ofLines.get(i));
                            }
                        }));
        return Stream.concat(executed.stream().flatMap(this::around), outlines.keySet().stream())
                .distinct()
                .map(line ->
                        new Trace.Code(
                                name(line.file), line.number, printable(line), Optional.ofNullable(outlines.get(line))))
                .toList();
    }

    /** The line with the name under which its file is shown. */
    Frame frame(Line line) {
        return new Frame(name(line.file), line.number);
    }

    /** Such as {@code main.go:120}. */
    String name(Line line) {
        return name(line.file) + ":" + line.number;
    }

    /** A file outside the working folder is shown without its folder, unless another file has that name already. */
    private String name(Path file) {
        String name = (file.startsWith(workingFolder) ? workingFolder.relativize(file) : file.getFileName()).toString();
        return FileTree.isSameFile(filesByShownName.computeIfAbsent(name, _ -> file), file) ? name : file.toString();
    }

    /** Quotes a line with the two before it and the one after it, without their common indentation. */
    SourceExcerpt quote(String sentence, Line line, List<Long> messages) {
        List<String> all = texts.get(line.file);
        int first = Math.max(1, line.number - 2);
        int last = Math.min(all.size(), line.number + 1);
        while (first < line.number && all.get(first - 1).isBlank()) {
            first++;
        }
        while (last > line.number && all.get(last - 1).isBlank()) {
            last--;
        }
        List<String> code =
                String.join("\n", all.subList(first - 1, last))
                        .replace("\t", TAB)
                        .stripIndent()
                        .lines()
                        .map(SourceFiles::printable)
                        .toList();
        return new SourceExcerpt(sentence, name(line.file), line.number, first, code, messages, List.of());
    }

    /** The files of a program in the working directory. */
    public static SourceFiles of(Program program, Context context) {
        return of(program, JavaCommand.of(program, program.args(), context), context);
    }

    /** The files of a test's program, which may be a shell script that starts Java. */
    public static SourceFiles of(Request request, Context context) {
        return of(
                request.program(),
                request.build().isEmpty() ? request.javaCommand(context) : Optional.empty(),
                context);
    }

    private static SourceFiles of(Program program, Optional<JavaCommand> java, Context context) {
        Path folder = context.absoluteFolder();
        if (program instanceof Program.JavaFile) {
            return new SourceFiles(Sources.mentionedBy(program.file(), context), folder);
        }
        List<Path> named =
                program.files().stream().map(folder::resolve).filter(file -> !JavaCommand.isJava(file)).toList();
        List<Path> places =
                Stream.concat(
                                named.stream().filter(file -> !WatchedFiles.isInstalled(file, context)),
                                Stream.of(folder))
                        .toList();
        Optional<GoModules> goModules =
                named.stream()
                        .filter(file -> file.toString().endsWith(".go"))
                        .findFirst()
                        .flatMap(file -> GoModules.around(file, context));
        return new SourceFiles(
                named,
                folder,
                new JvmSources(named, java.map(JavaCommand::classpath).orElse(List.of()), places),
                goModules);
    }
}
