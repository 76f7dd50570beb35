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
import bench.program.java.JavaCommand;
import bench.program.java.Sources;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.print.CodeExcerpts;

/**
 * The source files of the program under test. It picks the user's own lines out of a stack, gives their files short
 * names, and quotes them. A file is read when a stack first mentions it.
 */
public final class SourceFiles {

    /** Longer lines are truncated. This is about three times the width of a terminal. */
    private static final int MAX_COLUMNS = 300;

    /** How many lines an excerpt shows before the line that it points to. */
    private static final int EXCERPT_LINES_BEFORE = 2;

    /** How many lines an excerpt shows after the line that it points to. */
    private static final int EXCERPT_LINES_AFTER = 1;

    /** What is shown in place of a tab. */
    private static final String TAB_AS_SPACES = "    ";

    private final SourceFileFinder finder;

    /** For each file name that a frame has had, the user's file; empty for a library, or a file that is missing. */
    private final Map<String, Optional<Path>> filesByFrameName = new HashMap<>();

    /** The lines of each of the user's files that has been read, by its real path. */
    private final Map<Path, List<String>> texts = new TreeMap<>();

    /** The file that has each short name. The first file that needs a name gets it. */
    private final Map<String, Path> filesByShownName = new HashMap<>();

    /** Present if listings get outlines, which say to which function and statement a line of Go belongs. */
    private Optional<GoParser> goParser = Optional.empty();

    /** A line in one of the user's files. The first line has the number 1. */
    record Line(Path file, int number) {}

    /**
     * Creates the source files of a program whose classpath is not known.
     *
     * @param knownFiles the files that the command line names, or that a script includes. Stacks may lead to more
     */
    public SourceFiles(List<Path> knownFiles, Path workingFolder) {
        this(SourceFileFinder.withoutClasspath(knownFiles, workingFolder));
    }

    private SourceFiles(SourceFileFinder finder) {
        this.finder = finder;
        // Reserve the short names now, so that a log and a replay agree on which file has each of them.
        finder.knownFiles().forEach(this::shownName);
    }

    /** Returns the source files of a program in the working directory. */
    public static SourceFiles of(Program program, Context context) {
        return of(program, JavaCommand.of(program, program.args(), context), context);
    }

    /** Returns the source files of a test's program, which may be a shell script that starts Java. */
    public static SourceFiles of(Request request, Context context) {
        boolean isJBangScript = request.program().build().isPresent();
        Optional<JavaCommand> javaCommand = isJBangScript ? Optional.empty() : request.program().javaCommand();
        return of(request.program().source(), javaCommand, context);
    }

    private static SourceFiles of(Program program, Optional<JavaCommand> javaCommand, Context context) {
        Path workingFolder = context.absoluteFolder();
        if (program instanceof Program.JavaFile) {
            return new SourceFiles(Sources.mentionedBy(program.file(), context), workingFolder);
        }
        List<Path> knownFiles =
                program.files().stream().map(workingFolder::resolve).filter(file -> !JavaCommand.isJava(file)).toList();

        List<Path> searchPlaces = new ArrayList<>(knownFiles);
        searchPlaces.removeIf(file -> WatchedFiles.isInstalled(file, context));
        searchPlaces.add(workingFolder);

        Optional<Path> goFile = knownFiles.stream().filter(file -> file.toString().endsWith(".go")).findFirst();
        Optional<GoModules> goModules = goFile.flatMap(file -> GoModules.ofSourceFile(file, context));

        List<Path> classpath = javaCommand.map(JavaCommand::classpath).orElse(List.of());
        JvmSources jvmSources = new JvmSources(knownFiles, classpath, searchPlaces);
        return new SourceFiles(new SourceFileFinder(knownFiles, workingFolder, jvmSources, goModules));
    }

    /** Quotes the program's innermost line, if any, in a stack trace that a node has logged. This needs no replay. */
    public List<SourceExcerpt> quoteLoggedStack(List<Frame> stack) {
        return quoteInnermost("The log points to %s.", stack);
    }

    /** @param sentence has {@code %s} in the place of the file and the line */
    public List<SourceExcerpt> quoteInnermost(String sentence, List<Frame> stack) {
        return userLines(stack).stream()
                .limit(1)
                .map(line -> quote(sentence.formatted(describeLocation(line)), line, List.of()))
                .toList();
    }

    /** Makes {@link #listing} include the outlines of Go files. Returns this object. */
    SourceFiles useGoOutlines(GoParser parser) {
        goParser = Optional.of(parser);
        return this;
    }

    /** Returns the frames of a stack that are in the user's own files, in the same order. */
    List<Line> userLines(List<Frame> stack) {
        List<Line> lines = new ArrayList<>();
        for (Frame frame : stack) {
            Optional<Path> file = filesByFrameName.computeIfAbsent(frame.file(), this::findAndRead);
            if (file.isPresent() && hasLine(file.get(), frame.line())) {
                lines.add(new Line(file.get(), frame.line()));
            }
        }
        return lines;
    }

    private boolean hasLine(Path file, int number) {
        return number >= 1 && number <= texts.get(file).size();
    }

    /** Whether any frame so far was in one of the user's files. */
    boolean hasFoundUserFile() {
        return !texts.isEmpty();
    }

    /** Reads the user's file that a frame names into {@link #texts}, and returns its real path. */
    private Optional<Path> findAndRead(String nameInFrame) {
        Optional<Path> file = finder.findUserFile(nameInFrame);
        if (file.isEmpty()) {
            return Optional.empty();
        }
        try {
            Path realPath = file.get().toRealPath();
            texts.put(realPath, new String(Files.readAllBytes(realPath), StandardCharsets.UTF_8).lines().toList());
            return Optional.of(realPath);
        } catch (IOException e) {
            return Optional.empty(); // the program was built elsewhere
        }
    }

    /** Returns a line as a frame whose file has its short name. */
    Frame toShownFrame(Line line) {
        return new Frame(shownName(line.file), line.number);
    }

    /** Returns the file name and the number of a line, such as {@code main.go:120}. */
    String describeLocation(Line line) {
        return shownName(line.file) + ":" + line.number;
    }

    /**
     * Returns the short name of a file: its path within the working folder, or else just its file name. If another file
     * has that short name already, returns the whole path.
     */
    private String shownName(Path file) {
        Path workingFolder = finder.workingFolder();
        Path shortPath = file.startsWith(workingFolder) ? workingFolder.relativize(file) : file.getFileName();
        String shortName = shortPath.toString();
        Path owner = filesByShownName.computeIfAbsent(shortName, _ -> file);
        return FileTree.isSameFile(owner, file) ? shortName : file.toString();
    }

    /** Returns the text of a line as it is shown: without tabs and control characters, and not too long. */
    String printableText(Line line) {
        String text = texts.get(line.file).get(line.number - 1);
        return printableText(text.replace("\t", TAB_AS_SPACES).stripTrailing());
    }

    private static String printableText(String text) {
        return Printable.text(Printable.truncated(text, MAX_COLUMNS));
    }

    /** Returns a line with as many lines before and after it as a listing may show. */
    List<Line> withNeighbours(Line line) {
        int margin = CodeExcerpts.LINES_AROUND_A_SEND;
        int first = Math.max(1, line.number - margin);
        int last = Math.min(texts.get(line.file).size(), line.number + margin);
        return IntStream.rangeClosed(first, last).mapToObj(number -> new Line(line.file, number)).toList();
    }

    /**
     * Returns the lines from which the listing of a trace chooses: those around the executed lines, and all that have
     * an outline. Every line of a Go file has an outline. So whoever shares the report or the JSON of a Go node's trace
     * shares the whole text of each Go file that the trace names.
     */
    List<Trace.Code> listing(List<Line> executed) {
        Map<Line, LineOutline> outlines = outlinesOf(executed.stream().map(Line::file).distinct().toList());
        SequencedSet<Line> lines = new LinkedHashSet<>();
        executed.forEach(line -> lines.addAll(withNeighbours(line)));
        lines.addAll(outlines.keySet());

        List<Trace.Code> listing = new ArrayList<>();
        for (Line line : lines) {
            Optional<LineOutline> outline = Optional.ofNullable(outlines.get(line));
            listing.add(new Trace.Code(shownName(line.file), line.number, printableText(line), outline));
        }
        return listing;
    }

    /** Returns the outline of each line of these files, or no outlines if the program is not written in Go. */
    private Map<Line, LineOutline> outlinesOf(List<Path> files) {
        Map<Line, LineOutline> outlines = new HashMap<>();
        if (goParser.isEmpty()) {
            return outlines;
        }
        for (Map.Entry<Path, List<LineOutline>> parsed : goParser.get().parseOutlines(files).entrySet()) {
            Path file = parsed.getKey();
            int lineCount = Math.min(parsed.getValue().size(), texts.get(file).size());
            for (int i = 0; i < lineCount; i++) {
                outlines.put(new Line(file, i + 1), parsed.getValue().get(i));
            }
        }
        return outlines;
    }

    /**
     * Quotes a line with its neighbours, without blank lines at either end, and without their common indentation.
     *
     * @param sentence   says what happened at the line
     * @param messageIds the messages that were sent or handled there
     */
    SourceExcerpt quote(String sentence, Line line, List<Long> messageIds) {
        List<String> text = texts.get(line.file);
        int first = Math.max(1, line.number - EXCERPT_LINES_BEFORE);
        int last = Math.min(text.size(), line.number + EXCERPT_LINES_AFTER);
        while (first < line.number && text.get(first - 1).isBlank()) {
            first++;
        }
        while (last > line.number && text.get(last - 1).isBlank()) {
            last--;
        }

        String block = String.join("\n", text.subList(first - 1, last)).replace("\t", TAB_AS_SPACES).stripIndent();
        List<String> code = block.lines().map(SourceFiles::printableText).toList();
        return new SourceExcerpt(sentence, shownName(line.file), line.number, first, code, messageIds, List.of());
    }
}
