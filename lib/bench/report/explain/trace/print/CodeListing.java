package bench.report.explain.trace.print;

import module java.base;
import bench.finding.Frame;
import bench.node.go.LineOutline;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.Trace.Code;
import bench.report.explain.trace.Trace.Coverage;
import bench.report.explain.trace.Trace.Kind;
import bench.report.explain.trace.Trace.Step;

/**
 * Lists the source lines of the printed steps, and labels each with the steps that have executed it. Any of these lines
 * may be the faulty one, so a listing is never shortened. It has:
 *
 * <ol>
 * <li>The lines that the finding points to, and all that a printed step has executed, with their neighbours.
 * <li>Of the set-up, the lines that assign a variable which those use. If a handler may be missing, all of the set-up.
 * <li>In Go, whose parser gives an outline of each line: the rest of each statement, and the constants that it uses.
 * </ol>
 */
final class CodeListing {
    /** If the steps have executed at most this many lines, the program may never have set up the handler they need. */
    private static final int FEW_LINES = 4;

    /** More numbers would push the code to the right. */
    private static final int MAX_STEPS_IN_MARGIN = 3;

    private static final Pattern NAME = Pattern.compile("\\w+");

    /** The variable of an assignment. {@code this.node = node} does not count, because it only hands a value on. */
    private static final Pattern ASSIGNED_NAME = Pattern.compile("\\b(\\w+)(?= *:?=(?![=>]| *\\1;?$))");

    private final Trace trace;
    private final List<Step> shown;
    private final List<Frame> marked;
    private final boolean hasOnlySends;
    private final Map<Frame, Code> code = new HashMap<>();
    private final CodeExcerpts excerpts;

    /** The lines of rule 1, without their neighbours. */
    private final List<Frame> executed;

    /** @param ofFinding the lines that the finding itself points to */
    CodeListing(Trace trace, Set<Step> shown, List<SourceExcerpt> ofFinding, int columns) {
        this.trace = trace;
        this.shown = List.copyOf(shown);
        this.marked = ofFinding.stream().map(SourceExcerpt::frame).toList();
        this.hasOnlySends = trace.coverage() == Coverage.SENDS;
        trace.listing().forEach(line -> code.put(new Frame(line.file(), line.line()), line));
        ofFinding.forEach(this::addCode);
        for (Step step : trace.steps()) { // the traces of earlier versions have no listing
            step.execution().source().ifPresent(this::addCode);
        }
        this.excerpts = new CodeExcerpts(code.values(), labels(), columns);
        Stream<Step> work =
                Stream.concat(
                        this.shown.stream().filter(CodeListing::isWork),
                        failsWithoutHandler() ? setupSteps() : Stream.empty());
        this.executed =
                Stream.concat(marked.stream(), work.flatMap(Step::allLines).filter(excerpts::hasStatement))
                        .distinct()
                        .toList();
    }

    List<String> rows() {
        List<Frame> setup = decidingSetup();
        List<Frame> lines =
                new ArrayList<>(excerpts.around(executed, hasOnlySends ? CodeExcerpts.LINES_AROUND_A_SEND : 1));
        lines.addAll(setup);
        lines.addAll(outlined(setup));
        String heading = "steps on the left" + (shown.size() < trace.steps().size() ? ", also some left out" : "");
        return excerpts.rows(lines, 0, heading + (hasOnlySends ? "; other lines may have run, too" : ""));
    }

    /** Whether the failing message has executed no line at all. */
    private boolean failsWithoutHandler() {
        return trace.coverage() == Coverage.EXECUTED
                && marked.isEmpty()
                && shown.stream()
                        .anyMatch(step ->
                                step.role() == Trace.Role.FAILURE
                                        && !step.place().messages().isEmpty()
                                        && step.allLines().findAny().isEmpty());
    }

    /** A step of the set-up counts like any other if it is a part of the proof, or its handler has changed a field. */
    private static boolean isWork(Step step) {
        boolean hasChangedAField = !step.execution().changes().isEmpty() && step.execution().source().isPresent();
        return step.kind() != Kind.SETUP || step.role().isProof() || hasChangedAField;
    }

    private Stream<Step> setupSteps() {
        return trace.steps().stream().filter(step -> step.kind() == Kind.SETUP);
    }

    private boolean shows(Kind kind) {
        return shown.stream().anyMatch(step -> step.kind() == kind);
    }

    /** An excerpt has lost its indentation. A line that is known already tells how much that was. */
    private void addCode(SourceExcerpt excerpt) {
        Map<Frame, String> lines = new LinkedHashMap<>();
        excerpt.code().forEach(text -> lines.put(new Frame(excerpt.file(), excerpt.firstLine() + lines.size()), text));
        int indent =
                lines.keySet().stream()
                        .filter(code::containsKey)
                        .mapToInt(line ->
                                CodeExcerpts.indentOf(code.get(line).text()) - CodeExcerpts.indentOf(lines.get(line)))
                        .reduce(0, Math::max);
        lines.forEach(
                (line, text) -> code.putIfAbsent(line, new Code(line.file(), line.line(), " ".repeat(indent) + text)));
    }

    /** The lines of rule 2. A deadlock needs none, because its waits are its whole cause. */
    private List<Frame> decidingSetup() {
        if (shows(Kind.DEADLOCK)) {
            return List.of();
        }
        List<Frame> setup = setupSteps().flatMap(Step::allLines).filter(excerpts::hasStatement).toList();
        boolean knowsAllHandlers =
                trace.coverage() == Coverage.EXECUTED
                        || trace.coverage() == Coverage.WITH_READ_LOOP && !shows(Kind.TASK);
        if (knowsAllHandlers && marked.isEmpty() && executed.size() <= FEW_LINES) {
            return setup;
        }
        Set<String> used = namesIn(executed);
        return setup.stream().filter(line -> find(ASSIGNED_NAME, line).anyMatch(used::contains)).toList();
    }

    /** The lines of rule 3. A replay cannot read Go's fields, so each handler of the set-up may have set one. */
    private List<Frame> outlined(List<Frame> decidingSetup) {
        List<Frame> lines = new ArrayList<>(executed);
        if (!hasOnlySends) {
            List<Frame> ofHandlers =
                    setupSteps()
                            .flatMap(Step::allLines)
                            .filter(line -> outlineOf(line).filter(outline -> !outline.inMain()).isPresent())
                            .toList();
            lines.addAll(decidingSetup);
            lines.addAll(excerpts.around(ofHandlers, 1));
        }
        Set<Frame> named = shown.stream().flatMap(Step::namedLines).collect(Collectors.toSet());
        for (Frame line : List.copyOf(lines)) {
            for (LineOutline.Span span : spansOf(line, named.contains(line))) {
                CodeExcerpts.range(line.file(), span.first(), span.last()).forEach(lines::add);
            }
        }
        Set<String> used = namesIn(lines);
        code.keySet().stream().filter(line -> definesAny(line, used)).forEach(lines::add);
        return lines;
    }

    /** The statement of a line. If only stacks were recorded, any line of its function may have run. */
    private List<LineOutline.Span> spansOf(Frame line, boolean isNamedByAStep) {
        Optional<LineOutline> outline = outlineOf(line);
        if (outline.isEmpty()) {
            return List.of();
        }
        boolean needsFunction = hasOnlySends && (isNamedByAStep || !outline.get().inMain());
        return needsFunction ? List.of(outline.get().function()) : outline.get().statement();
    }

    private boolean definesAny(Frame line, Set<String> names) {
        return outlineOf(line).filter(outline -> !Collections.disjoint(names, outline.defines())).isPresent();
    }

    private Optional<LineOutline> outlineOf(Frame line) {
        return Optional.ofNullable(code.get(line)).flatMap(Code::outline);
    }

    private Set<String> namesIn(List<Frame> lines) {
        return lines.stream().filter(code::containsKey).flatMap(line -> find(NAME, line)).collect(Collectors.toSet());
    }

    private Stream<String> find(Pattern pattern, Frame line) {
        return pattern.matcher(code.get(line).text()).results().map(MatchResult::group);
    }

    /** A line that only hidden steps have executed names those, or it would look as if it had not run. */
    private Map<Frame, String> labels() {
        Map<Frame, String> labels = labelsOf(trace.steps());
        labels.putAll(labelsOf(shown));
        Set.copyOf(marked).forEach(line -> labels.merge(line, ">", (steps, mark) -> mark + " " + steps));
        return labels;
    }

    private Map<Frame, String> labelsOf(List<Step> steps) {
        Map<Frame, SortedSet<Integer>> numbers = new HashMap<>();
        for (Step step : steps) {
            int number = trace.steps().indexOf(step) + 1;
            step.allLines().forEach(line -> numbers.computeIfAbsent(line, _ -> new TreeSet<>()).add(number));
        }
        Map<Frame, String> labels = new HashMap<>();
        numbers.forEach((line, own) ->
                labels.put(
                        line,
                        own.size() > MAX_STEPS_IN_MARGIN
                                ? own.first() + ",…," + own.last()
                                : own.stream().map(String::valueOf).collect(Collectors.joining(","))));
        return labels;
    }
}
