package bench.report.explain.trace.print;

import module java.base;
import bench.finding.Frame;
import bench.node.go.LineOutline;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.trace.Trace.Code;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.Trace.Coverage;
import bench.report.explain.trace.Trace.Kind;
import bench.report.explain.trace.Trace.Step;

/**
 * The source code below a trace: the lines that the printed steps have executed, each labelled with the numbers of
 * those steps. Any of these lines may be the faulty one, so only a {@link FirstScreen} shows a part of them. It has:
 *
 * <ol>
 * <li>The main lines, with their neighbours: those that the finding points to, and all that a printed step executed.
 * <li>Of the setup (the program's start, init and topology), the lines that assign a variable which the main lines use.
 *     If the bug may be a missing handler, all lines of the setup.
 * <li>For Go, whose parser gives an outline of each line: the rest of each statement, and the constants that it uses.
 * </ol>
 */
final class CodeListing {
    /** If the steps have executed at most this many lines, the program may never have set up the handler they need. */
    private static final int FEW_LINES = 4;

    /** How many neighbours on either side of an executed line are shown. */
    private static final int CONTEXT_LINES = 1;

    /** A label with more step numbers would push the code to the right, so it names only the first and the last. */
    private static final int MAX_STEPS_IN_LABEL = 3;

    private static final Pattern NAME = Pattern.compile("\\w+");

    /**
     * Matches the variable of an assignment, such as {@code x} in {@code x = 1} or {@code x := 1}, but not in
     * {@code x == 1} or {@code x => 1}. {@code this.node = node} does not count, because it only hands a value on.
     */
    private static final Pattern ASSIGNED_NAME = Pattern.compile("\\b(?<name>\\w+)(?= *:?=(?![=>]| *\\k<name>;?$))");

    private final Trace trace;
    private final List<Step> printedSteps;

    /** The lines that the finding itself points to. They are marked with {@code >}. */
    private final List<Frame> markedLines;

    /** Whether the replay has recorded only the lines that send messages, and not all that were executed. */
    private final boolean hasOnlySends;

    /** The source lines whose text the trace or its finding has stored. */
    private final Map<Frame, Code> codeByLine = new HashMap<>();

    private final CodeExcerpts excerpts;
    private final List<Frame> mainLines;

    /** @param findingExcerpts the lines that the finding itself points to */
    CodeListing(Trace trace, List<Step> printedSteps, List<SourceExcerpt> findingExcerpts, int columns) {
        this.trace = trace;
        this.printedSteps = printedSteps;
        this.markedLines = findingExcerpts.stream().map(SourceExcerpt::frame).toList();
        this.hasOnlySends = trace.coverage() == Coverage.SENDS;

        trace.listing().forEach(line -> codeByLine.put(new Frame(line.file(), line.line()), line));
        findingExcerpts.forEach(this::addCodeOf);
        for (Step step : trace.steps()) { // the traces of earlier releases have excerpts, but no listing
            step.execution().source().ifPresent(this::addCodeOf);
        }
        this.excerpts = new CodeExcerpts(codeByLine.values(), labels(), columns);
        this.mainLines = findMainLines(printedSteps);
    }

    /**
     * Adds the lines of an excerpt to the known code. An excerpt has lost the indentation that its lines share. That is
     * restored by comparison with any of the lines that is known already.
     */
    private void addCodeOf(SourceExcerpt excerpt) {
        Map<Frame, String> texts = new LinkedHashMap<>();
        int lostIndent = 0;
        for (int i = 0; i < excerpt.code().size(); i++) {
            Frame line = new Frame(excerpt.file(), excerpt.firstLine() + i);
            String text = excerpt.code().get(i);
            texts.put(line, text);
            if (codeByLine.containsKey(line)) {
                int fullIndent = CodeExcerpts.indentOf(codeByLine.get(line).text());
                lostIndent = Math.max(lostIndent, fullIndent - CodeExcerpts.indentOf(text));
            }
        }

        String indent = " ".repeat(lostIndent);
        texts.forEach((line, text) -> codeByLine.putIfAbsent(line, new Code(line.file(), line.line(), indent + text)));
    }

    List<String> render() {
        int noFurtherContext = 0;
        return excerpts.render(allLines(), noFurtherContext, caption());
    }

    /** Returns the rows of these lines alone. */
    List<String> renderOnly(Set<Frame> lines) {
        return excerpts.renderTightly(lines, caption());
    }

    /** Returns all lines of the listing. */
    List<Frame> allLines() {
        int context = hasOnlySends ? CodeExcerpts.LINES_AROUND_A_SEND : CONTEXT_LINES;
        List<Frame> setupLines = relevantSetupLines();
        List<Frame> lines = new ArrayList<>(excerpts.withNeighbours(mainLines, context));
        lines.addAll(setupLines);
        lines.addAll(linesFromGoOutlines(setupLines));
        return lines;
    }

    /** Returns the main lines in the order of their steps, followed by the lines of the setup that may matter. */
    List<Frame> executedLines() {
        return Stream.concat(mainLines.stream(), relevantSetupLines().stream()).toList();
    }

    /** Returns the main lines of some steps, in their order. If only sends were recorded, each has its neighbours. */
    List<Frame> mainLinesOf(List<Step> steps) {
        List<Frame> lines = findMainLines(steps);
        return hasOnlySends ? excerpts.withNeighbours(lines, CodeExcerpts.LINES_AROUND_A_SEND) : lines;
    }

    private String caption() {
        String hiddenSteps = printedSteps.size() < trace.steps().size() ? ", also some left out" : "";
        String unrecordedLines = hasOnlySends ? "; other lines may have run, too" : "";
        return "steps on the left" + hiddenSteps + unrecordedLines;
    }

    private List<Frame> findMainLines(List<Step> someSteps) {
        List<Step> steps = new ArrayList<>(someSteps);
        steps.removeIf(CodeListing::isMereSetup);
        if (failsWithoutHandler()) {
            steps.addAll(setupSteps());
        }

        Stream<Frame> executed = linesOf(steps).filter(excerpts::hasStatement);
        return Stream.concat(markedLines.stream(), executed).distinct().toList();
    }

    /** Whether a step belongs to the setup, and is neither a part of the proof nor a handler that changed a field. */
    private static boolean isMereSetup(Step step) {
        boolean hasChangedAField = !step.execution().changes().isEmpty() && step.execution().source().isPresent();
        return step.kind() == Kind.SETUP && !step.role().isProof() && !hasChangedAField;
    }

    /** Whether the failing message has executed no line at all, and the finding points to none either. */
    private boolean failsWithoutHandler() {
        return trace.coverage() == Coverage.EXECUTED
                && markedLines.isEmpty()
                && printedSteps.stream().anyMatch(CodeListing::isFailingMessageWithoutLines);
    }

    private static boolean isFailingMessageWithoutLines(Step step) {
        boolean isMessage = !step.place().messages().isEmpty();
        return step.role() == Trace.Role.FAILURE && isMessage && step.allLines().findAny().isEmpty();
    }

    /** Returns the lines of the setup that may matter. A deadlock needs none, because its waits are its whole cause. */
    private List<Frame> relevantSetupLines() {
        if (printsStepOf(Kind.DEADLOCK)) {
            return List.of();
        }
        List<Frame> setupLines = linesOf(setupSteps()).filter(excerpts::hasStatement).toList();
        if (mayLackHandler()) {
            return setupLines;
        }

        Set<String> usedNames = namesIn(mainLines);
        return setupLines.stream()
                .map(this::withStartOfAssignment)
                .filter(lines -> matchesIn(lines.getFirst(), ASSIGNED_NAME).anyMatch(usedNames::contains))
                .flatMap(List::stream)
                .toList();
    }

    /** Returns a line, after the one above it if that ends with {@code =}, and so has executed nothing. */
    private List<Frame> withStartOfAssignment(Frame line) {
        Frame above = new Frame(line.file(), line.line() - 1);
        boolean isValue = codeByLine.containsKey(above) && codeByLine.get(above).text().stripTrailing().endsWith("=");
        return isValue ? List.of(above, line) : List.of(line);
    }

    /** Whether so little code has run that the bug may be a handler which the setup never registered. */
    private boolean mayLackHandler() {
        boolean knowsAllHandlers =
                switch (trace.coverage()) {
                    case EXECUTED -> true;
                    case WITH_READ_LOOP -> !printsStepOf(Kind.TASK);
                    case SENDS -> false;
                };
        return knowsAllHandlers && markedLines.isEmpty() && mainLines.size() <= FEW_LINES;
    }

    /**
     * Returns the lines that a reader of Go needs in addition: whole statements, and the definitions of the constants
     * and global variables in them. For other languages, whose lines have no outline, this adds nothing new.
     */
    private List<Frame> linesFromGoOutlines(List<Frame> setupLines) {
        List<Frame> lines = new ArrayList<>(mainLines);
        if (!hasOnlySends) {
            // A replay cannot read the fields of a Go program, so any handler of the setup may have set one.
            List<Frame> setupHandlerLines = linesOf(setupSteps()).filter(this::isOutsideGoMain).toList();
            lines.addAll(setupLines);
            lines.addAll(excerpts.withNeighbours(setupHandlerLines, CONTEXT_LINES));
        }

        Set<Frame> namedBySteps = printedSteps.stream().flatMap(Step::namedLines).collect(Collectors.toSet());
        for (Frame line : List.copyOf(lines)) {
            for (LineOutline.Span span : spansAround(line, namedBySteps.contains(line))) {
                CodeExcerpts.range(line.file(), span.first(), span.last()).forEach(lines::add);
            }
        }

        Set<String> usedNames = namesIn(lines);
        codeByLine.keySet().stream().filter(line -> definesAny(line, usedNames)).forEach(lines::add);
        return lines;
    }

    /**
     * Returns the ranges of the statement that a line belongs to. If only sends were recorded, any line of its function
     * may have run, so returns the whole function, except for a line of {@code main} that no step names.
     */
    private List<LineOutline.Span> spansAround(Frame line, boolean isNamedByAStep) {
        Optional<LineOutline> outline = outlineOf(line);
        if (outline.isEmpty()) {
            return List.of();
        }
        boolean needsFunction = hasOnlySends && (isNamedByAStep || !outline.get().inMain());
        return needsFunction ? List.of(outline.get().function()) : outline.get().statement();
    }

    /** Returns all words in these lines. Unknown lines are skipped. */
    private Set<String> namesIn(List<Frame> lines) {
        return lines.stream()
                .filter(codeByLine::containsKey)
                .flatMap(line -> matchesIn(line, NAME))
                .collect(Collectors.toSet());
    }

    private Stream<String> matchesIn(Frame line, Pattern pattern) {
        return pattern.matcher(codeByLine.get(line).text()).results().map(MatchResult::group);
    }

    /** Whether this is a line of a Go program, and outside its function {@code main}. */
    private boolean isOutsideGoMain(Frame line) {
        return outlineOf(line).filter(outline -> !outline.inMain()).isPresent();
    }

    /** Whether this is a line of a Go program that defines one of these constants or global variables. */
    private boolean definesAny(Frame line, Set<String> names) {
        return outlineOf(line).filter(outline -> !Collections.disjoint(names, outline.defines())).isPresent();
    }

    /** Returns what Go's parser says about a line. Empty for other languages. */
    private Optional<LineOutline> outlineOf(Frame line) {
        return Optional.ofNullable(codeByLine.get(line)).flatMap(Code::outline);
    }

    private List<Step> setupSteps() {
        return trace.steps().stream().filter(step -> step.kind() == Kind.SETUP).toList();
    }

    private boolean printsStepOf(Kind kind) {
        return printedSteps.stream().anyMatch(step -> step.kind() == kind);
    }

    private static Stream<Frame> linesOf(List<Step> steps) {
        return steps.stream().flatMap(Step::allLines);
    }

    /**
     * Returns the label of each line: the numbers of the printed steps that have executed it. A line that only hidden
     * steps have executed names those, or it would look as if it had not run.
     */
    private Map<Frame, String> labels() {
        Map<Frame, String> labels = labelsFrom(trace.steps());
        labels.putAll(labelsFrom(printedSteps));
        for (Frame line : Set.copyOf(markedLines)) {
            labels.put(line, labels.containsKey(line) ? "> " + labels.get(line) : ">");
        }
        return labels;
    }

    /** Labels the lines of some steps. A step is numbered by its place among all steps. */
    private Map<Frame, String> labelsFrom(List<Step> steps) {
        Map<Frame, SortedSet<Integer>> stepNumbersByLine = new HashMap<>();
        for (Step step : steps) {
            int number = trace.steps().indexOf(step) + 1;
            for (Frame line : step.allLines().toList()) {
                stepNumbersByLine.computeIfAbsent(line, _ -> new TreeSet<>()).add(number);
            }
        }

        Map<Frame, String> labels = new HashMap<>();
        stepNumbersByLine.forEach((line, numbers) -> labels.put(line, labelFor(numbers)));
        return labels;
    }

    private static String labelFor(SortedSet<Integer> stepNumbers) {
        if (stepNumbers.size() > MAX_STEPS_IN_LABEL) {
            return stepNumbers.first() + ",…," + stepNumbers.last();
        }
        return stepNumbers.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}
