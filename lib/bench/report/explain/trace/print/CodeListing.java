package bench.report.explain.trace.print;

import module java.base;
import bench.finding.Frame;
import bench.node.go.LineOutline;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.Trace.Code;
import bench.report.explain.trace.Trace.Coverage;
import bench.report.explain.trace.Trace.Step;

/** Lists the source lines below a trace, and labels each with the steps that have executed it. */
final class CodeListing {
    /** If the steps have executed no more lines, a handler or a timer may be missing from the set-up. */
    private static final int FEW_LINES = 4;
    /** More numbers would push the code to the right. */
    private static final int MAX_STEPS_IN_MARGIN = 3;
    private static final Pattern NAME = Pattern.compile("\\w+");
    /** But not in {@code this.node = node}, which only hands a value on. */
    private static final Pattern ASSIGNED_NAME = Pattern.compile("\\b(\\w+)(?= *:?=(?![=>]| *\\1;?$))");

    private final Trace trace;
    private final List<Step> shown;
    private final List<Frame> marked;
    private final Map<Frame, Code> code = new HashMap<>();
    private final CodeExcerpts excerpts;
    /** Those of the finding, and all that the steps have executed after the set-up. */
    private final List<Frame> wanted;

    /** @param ofFinding the lines that the finding itself points to */
    CodeListing(Trace trace, Set<Step> shown, List<SourceExcerpt> ofFinding, int columns) {
        this.trace = trace;
        this.shown = List.copyOf(shown);
        this.marked = ofFinding.stream().map(SourceExcerpt::frame).toList();
        trace.listing().forEach(line -> code.put(new Frame(line.file(), line.line()), line));
        ofFinding.forEach(this::addCode);
        trace.steps().forEach(step -> step.execution().source().ifPresent(this::addCode)); // earlier versions have no listing
        this.excerpts = new CodeExcerpts(code.values(), labels(), columns);
        boolean lacksHandler = trace.coverage() == Coverage.EXECUTED && marked.isEmpty()
                && shown.stream().anyMatch(CodeListing::failsWithoutALine);
        List<Step> work = Stream.concat(this.shown.stream().filter(CodeListing::isWork),
                lacksHandler ? setupSteps() : Stream.empty()).toList();
        this.wanted = Stream.concat(marked.stream(),
                work.stream().flatMap(Step::allLines).filter(excerpts::hasStatement)).distinct().toList();
    }

    private static boolean failsWithoutALine(Step step) {
        return step.role() == Trace.Role.FAILURE && !step.place().messages().isEmpty() && step.allLines().findAny().isEmpty();
    }

    /** Of the set-up, only a handler counts that has changed something. Init names no line of a handler. */
    private static boolean isWork(Step step) {
        return step.kind() != Trace.Kind.SETUP || step.role().isProof()
                || !step.execution().changes().isEmpty() && step.execution().source().isPresent();
    }

    private Stream<Step> setupSteps() {
        return trace.steps().stream().filter(step -> step.kind() == Trace.Kind.SETUP);
    }

    /** An excerpt has lost its indentation. A line that is known already tells how much that was. */
    private void addCode(SourceExcerpt excerpt) {
        Map<Frame, String> lines = new LinkedHashMap<>();
        excerpt.code().forEach(text -> lines.put(new Frame(excerpt.file(), excerpt.firstLine() + lines.size()), text));
        int indent = lines.keySet().stream().filter(code::containsKey)
                .mapToInt(line -> CodeExcerpts.indentOf(code.get(line).text()) - CodeExcerpts.indentOf(lines.get(line)))
                .reduce(0, Math::max);
        lines.forEach((line, text) ->
                code.putIfAbsent(line, new Code(line.file(), line.line(), " ".repeat(indent) + text)));
    }

    List<String> rows() {
        boolean hasOnlySends = trace.coverage() == Coverage.SENDS;
        List<Frame> lines = excerpts.around(wanted, hasOnlySends ? CodeExcerpts.LINES_AROUND_A_SEND : 1);
        List<Frame> setup = decidingSetup().toList();
        return excerpts.rows(Stream.of(lines, setup, goContext(setup)).flatMap(List::stream).toList(), 0,
                "steps on the left" + (hasOnlySends ? "; other lines may have run, too" : ""));
    }

    /**
     * Go reports only the first line of a statement, and no constants. Its fields are unknown, so any handler of the
     * set-up may matter. If only stacks were recorded, any line of their functions may.
     */
    private List<Frame> goContext(List<Frame> decidingSetup) {
        List<Frame> named = shown.stream().flatMap(Step::namedLines).toList();
        boolean hasOnlySends = trace.coverage() == Coverage.SENDS;
        List<Frame> lines = new ArrayList<>(wanted);
        if (!hasOnlySends) {
            lines.addAll(decidingSetup);
            lines.addAll(excerpts.around(setupSteps().flatMap(Step::allLines)
                    .filter(line -> outlineOf(line).filter(outline -> !outline.inMain()).isPresent()).toList(), 1));
        }
        for (Frame line : List.copyOf(lines)) {
            if (outlineOf(line).orElse(null) instanceof LineOutline outline) {
                boolean needsFunction = hasOnlySends && (named.contains(line) || !outline.inMain());
                for (LineOutline.Span span : needsFunction ? List.of(outline.function()) : outline.statement()) {
                    CodeExcerpts.range(line.file(), span.first(), span.last()).forEach(lines::add);
                }
            }
        }
        Set<String> used = namesIn(lines);
        for (Frame line : code.keySet()) {
            if (outlineOf(line).filter(outline -> !Collections.disjoint(used, outline.defines())).isPresent()) {
                lines.add(line);
            }
        }
        return lines;
    }

    private Optional<LineOutline> outlineOf(Frame line) {
        return Optional.ofNullable(code.get(line)).flatMap(Code::outline);
    }

    private Set<String> namesIn(List<Frame> lines) {
        return lines.stream().filter(code::containsKey).flatMap(line -> find(NAME, line)).collect(Collectors.toSet());
    }

    /** The set-up decides through the variables that later steps use, or through what it lacks. */
    private Stream<Frame> decidingSetup() {
        Stream<Frame> setup = setupSteps().flatMap(Step::allLines).filter(excerpts::hasStatement);
        boolean mayLackHandler = trace.coverage() == Coverage.EXECUTED || trace.coverage() == Coverage.WITH_READ_LOOP
                && shown.stream().noneMatch(step -> step.kind() == Trace.Kind.TASK);
        if (shown.stream().anyMatch(step -> step.kind() == Trace.Kind.DEADLOCK)) {
            return Stream.empty();
        } else if (mayLackHandler && marked.isEmpty() && wanted.size() <= FEW_LINES) {
            return setup;
        }
        Set<String> used = namesIn(wanted);
        return setup.filter(line -> find(ASSIGNED_NAME, line).anyMatch(used::contains));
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
        numbers.forEach((line, own) -> labels.put(line, own.size() > MAX_STEPS_IN_MARGIN
                ? own.first() + ",…," + own.last()
                : own.stream().map(String::valueOf).collect(Collectors.joining(","))));
        return labels;
    }
}
