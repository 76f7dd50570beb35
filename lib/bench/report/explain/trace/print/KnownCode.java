package bench.report.explain.trace.print;

import module java.base;
import bench.finding.Frame;
import bench.node.go.LineOutline;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.Trace.Code;
import bench.report.explain.trace.Trace.Step;

/** The source lines whose text a trace or its finding has stored, and the names that these lines use and define. */
final class KnownCode {

    private static final Pattern NAME = Pattern.compile("\\w+");

    /**
     * Matches the variable of an assignment, such as {@code x} in {@code x = 1} or {@code x := 1}, but not in
     * {@code x == 1} or {@code x => 1}. {@code this.node = node} does not count, because it only hands a value on.
     */
    private static final Pattern ASSIGNED_NAME = Pattern.compile("\\b(?<name>\\w+)(?= *:?=(?![=>]| *\\k<name>;?$))");

    private final Map<Frame, Code> codeByLine = new HashMap<>();

    private KnownCode() {}

    /** Collects the lines of a trace's listing, and those that only an excerpt has. */
    static KnownCode of(Trace trace, List<SourceExcerpt> findingExcerpts) {
        KnownCode known = new KnownCode();
        trace.listing().forEach(line -> known.codeByLine.put(new Frame(line.file(), line.line()), line));
        findingExcerpts.forEach(known::addCodeOf);
        for (Step step : trace.steps()) { // the traces of earlier releases have excerpts, but no listing
            step.execution().source().ifPresent(known::addCodeOf);
        }
        return known;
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

    Collection<Code> lines() {
        return codeByLine.values();
    }

    /** Returns all words in these lines. Unknown lines are skipped. */
    Set<String> namesIn(List<Frame> lines) {
        return lines.stream()
                .filter(codeByLine::containsKey)
                .flatMap(line -> matchesIn(line, NAME))
                .collect(Collectors.toSet());
    }

    private Stream<String> matchesIn(Frame line, Pattern pattern) {
        return pattern.matcher(codeByLine.get(line).text()).results().map(MatchResult::group);
    }

    /** Whether a known line assigns one of these variables. */
    boolean assignsAny(Frame line, Set<String> names) {
        return matchesIn(line, ASSIGNED_NAME).anyMatch(names::contains);
    }

    /** Returns the lines of a Go program that define any of these constants or global variables. */
    List<Frame> goDefinitionsOf(Set<String> names) {
        return codeByLine.keySet().stream().filter(line -> definesAny(line, names)).toList();
    }

    /** Whether this is a line of a Go program, and outside its function {@code main}. */
    boolean isOutsideGoMain(Frame line) {
        return outlineOf(line).filter(outline -> !outline.inMain()).isPresent();
    }

    private boolean definesAny(Frame line, Set<String> names) {
        return outlineOf(line).filter(outline -> !Collections.disjoint(names, outline.defines())).isPresent();
    }

    /** Returns what Go's parser says about a line. Empty for other languages. */
    Optional<LineOutline> outlineOf(Frame line) {
        return Optional.ofNullable(codeByLine.get(line)).flatMap(Code::outline);
    }
}
