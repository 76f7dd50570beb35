package bench.report.explain.trace.print;

import module java.base;
import bench.base.text.Printable;
import bench.finding.Frame;
import bench.report.explain.trace.Trace.Code;

/** Lays source lines out as contiguous excerpts below the path of each file, with labels in the margin. */
public final class CodeExcerpts {
    /** The condition or the loop that decides about a send is rarely further from it. */
    public static final int LINES_AROUND_A_SEND = 3;

    /** So few lines take hardly more room than the mark of a gap. */
    private static final int MAX_BRIDGED_LINES = 2;

    /** In a narrower window, the terminal has to break the rows. */
    private static final int MIN_CODE_COLUMNS = 20;

    private static final Pattern ONLY_BRACKETS = Pattern.compile("[\\s{}()\\[\\];,]*");

    private final Map<Frame, String> code = new HashMap<>();
    private final Map<Frame, String> labels;
    private final int columns;

    /**
     * @param code   the lines that can be shown
     * @param labels what stands in the margin of a line, if it is shown
     */
    public CodeExcerpts(Collection<Code> code, Map<Frame, String> labels, int columns) {
        code.forEach(line -> this.code.put(new Frame(line.file(), line.line()), line.text()));
        this.labels = labels;
        this.columns = columns;
    }

    /**
     * The wanted lines, each with up to {@code context} lines on either side.
     *
     * @param caption stands behind the path of the first file; may be empty
     */
    public List<String> rows(Collection<Frame> wanted, int context, String caption) {
        List<String> rows = new ArrayList<>();
        bridged(around(wanted, context)).stream()
                .collect(Collectors.groupingBy(Frame::file, TreeMap::new, Collectors.toList()))
                .forEach((file, lines) -> {
                    String heading =
                            "  "
                                    + Printable.text(file)
                                    + (rows.isEmpty() && !caption.isEmpty() ? " (" + caption + ")" : "");
                    int room = Math.max(MIN_CODE_COLUMNS, columns);
                    rows.addAll(RowBreaker.rows(heading, room, room));
                    rows.addAll(rowsOfFile(lines));
                });
        return rows;
    }

    /** Whether the text of a line is known, and is more than brackets. */
    boolean hasStatement(Frame line) {
        return !ONLY_BRACKETS.matcher(code.getOrDefault(line, "")).matches();
    }

    /** These lines, and the statements among their neighbours. */
    List<Frame> around(Collection<Frame> wanted, int context) {
        return wanted.stream()
                .flatMap(line ->
                        range(line.file(), line.line() - context, line.line() + context)
                                .filter(near -> near.equals(line) || hasStatement(near)))
                .toList();
    }

    /** These lines, and those in small gaps between them, as far as their text is known. */
    private SortedSet<Frame> bridged(Collection<Frame> wanted) {
        NavigableSet<Frame> lines = new TreeSet<>(Comparator.comparing(Frame::file).thenComparingInt(Frame::line));
        wanted.stream().filter(code::containsKey).forEach(lines::add);
        for (Frame line : List.copyOf(lines)) {
            if (lines.higher(line) instanceof Frame next
                    && next.file().equals(line.file())
                    && next.line() - line.line() - 1 <= MAX_BRIDGED_LINES) {
                range(line.file(), line.line(), next.line()).filter(code::containsKey).forEach(lines::add);
            }
        }
        return lines;
    }

    static Stream<Frame> range(String file, int first, int last) {
        return IntStream.rangeClosed(first, last).mapToObj(number -> new Frame(file, number));
    }

    private List<String> rowsOfFile(List<Frame> lines) {
        int commonIndent =
                lines.stream()
                        .map(code::get)
                        .filter(text -> !text.isBlank())
                        .mapToInt(CodeExcerpts::indentOf)
                        .min()
                        .orElse(0);
        String margin =
                "  %"
                        + lines.stream().mapToInt(line -> label(line).length()).reduce(1, Math::max)
                        + "s  %"
                        + Integer.toString(lines.getLast().line()).length()
                        + "s ";
        String emptyMargin = margin.formatted("", "");
        int room = Math.max(MIN_CODE_COLUMNS, columns - (emptyMargin + "| ").length());
        List<String> rows = new ArrayList<>();
        int previous = lines.getFirst().line();
        for (Frame line : lines) {
            if (line.line() > previous + 1) {
                rows.add(emptyMargin + "⋮");
            }
            previous = line.line();
            int indent = Math.clamp(indentOf(code.get(line)) - commonIndent, 0, room / 2);
            String start = margin.formatted(label(line), line.line());
            for (String part : RowBreaker.rows(code.get(line).strip(), room - indent, room - indent)) {
                rows.add((start + "| " + " ".repeat(indent) + part).stripTrailing());
                start = emptyMargin;
            }
        }
        return rows;
    }

    private String label(Frame line) {
        return labels.getOrDefault(line, "");
    }

    static int indentOf(String text) {
        return text.length() - text.stripLeading().length();
    }
}
