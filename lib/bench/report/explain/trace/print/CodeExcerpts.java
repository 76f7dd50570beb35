package bench.report.explain.trace.print;

import module java.base;
import bench.base.text.Printable;
import bench.finding.Frame;
import bench.report.explain.trace.Trace.Code;

/**
 * Lays out source lines as excerpts below the path of each file, with a label and the line number in the margin:
 *
 * <pre>
 *   broadcast.java (steps on the left)
 *   2,5  14 | if (seen.add(value)) {
 *     2  15 |     gossip(value);
 *           ⋮
 *     7  31 | return new ReadOk(seen);
 * </pre>
 */
public final class CodeExcerpts {
    /** The condition or the loop that decides whether a message is sent is rarely more lines away from the send. */
    public static final int LINES_AROUND_A_SEND = 3;

    /** A gap of up to this many lines is filled in, because the lines take hardly more room than the mark of a gap. */
    private static final int MAX_BRIDGED_LINES = 2;

    /** The code gets at least this many columns. In a narrower window, the terminal has to break the rows. */
    private static final int MIN_CODE_COLUMNS = 20;

    private static final String SEPARATOR = "| ";

    /** Matches a line without a statement: one with only brackets, commas, semicolons and blanks. */
    private static final Pattern ONLY_BRACKETS = Pattern.compile("[\\s{}()\\[\\];,]*");

    private final Map<Frame, String> textByLine = new HashMap<>();
    private final Map<Frame, String> labels;
    private final int columns;

    /** Whether a row with {@code ⋮} stands where lines are left out. */
    private enum Gaps {
        MARKED,
        UNMARKED
    }

    /**
     * Prepares excerpts for a window that is this many columns wide.
     *
     * @param code   the lines that can be shown
     * @param labels by line, the text for its margin
     */
    public CodeExcerpts(Collection<Code> code, Map<Frame, String> labels, int columns) {
        code.forEach(line -> textByLine.put(new Frame(line.file(), line.line()), line.text()));
        this.labels = labels;
        this.columns = columns;
    }

    /**
     * Returns the rows that show the wanted lines, each with up to {@code context} lines on either side.
     *
     * @param caption follows the path of the first file, in parentheses; may be empty
     */
    public List<String> render(Collection<Frame> wanted, int context, String caption) {
        return rowsOf(withSmallGapsFilled(withNeighbours(wanted, context)), Gaps.MARKED, caption);
    }

    /** Returns the rows that show just these lines. Only the numbers of the lines show where some are left out. */
    List<String> renderTightly(Collection<Frame> wanted, String caption) {
        return rowsOf(knownAmong(wanted), Gaps.UNMARKED, caption);
    }

    private List<String> rowsOf(SortedSet<Frame> shown, Gaps gaps, String caption) {
        Map<String, List<Frame>> linesByFile =
                shown.stream().collect(Collectors.groupingBy(Frame::file, TreeMap::new, Collectors.toList()));

        int headingColumns = Math.max(MIN_CODE_COLUMNS, columns);
        List<String> rows = new ArrayList<>();
        linesByFile.forEach((file, lines) -> {
            boolean hasCaption = rows.isEmpty() && !caption.isEmpty();
            String heading = "  " + Printable.text(file) + (hasCaption ? " (" + caption + ")" : "");
            rows.addAll(RowBreaker.wrap(heading, headingColumns));
            rows.addAll(rowsOfFile(lines, gaps));
        });
        return rows;
    }

    /** Whether the text of a line is known, and is more than brackets. */
    boolean hasStatement(Frame line) {
        return !ONLY_BRACKETS.matcher(textByLine.getOrDefault(line, "")).matches();
    }

    /** Returns these lines, together with the statements that are up to {@code context} lines away from them. */
    List<Frame> withNeighbours(Collection<Frame> wanted, int context) {
        List<Frame> lines = new ArrayList<>();
        for (Frame line : wanted) {
            range(line.file(), line.line() - context, line.line() + context)
                    .filter(near -> near.equals(line) || hasStatement(near))
                    .forEach(lines::add);
        }
        return lines;
    }

    /** Returns these lines and the lines in small gaps between them, as far as their text is known. */
    private SortedSet<Frame> withSmallGapsFilled(Collection<Frame> wanted) {
        NavigableSet<Frame> lines = knownAmong(wanted);
        for (Frame line : List.copyOf(lines)) {
            Frame next = lines.higher(line);
            if (next != null && isSmallGap(line, next)) {
                range(line.file(), line.line(), next.line()).filter(textByLine::containsKey).forEach(lines::add);
            }
        }
        return lines;
    }

    /** Returns those of these lines whose text is known, by file and number. */
    private NavigableSet<Frame> knownAmong(Collection<Frame> wanted) {
        NavigableSet<Frame> lines = new TreeSet<>(Comparator.comparing(Frame::file).thenComparingInt(Frame::line));
        wanted.stream().filter(textByLine::containsKey).forEach(lines::add);
        return lines;
    }

    private static boolean isSmallGap(Frame before, Frame after) {
        int linesBetween = after.line() - before.line() - 1;
        return after.file().equals(before.file()) && linesBetween <= MAX_BRIDGED_LINES;
    }

    /** Returns the lines of a file from {@code first} to {@code last}, including both. */
    static Stream<Frame> range(String file, int first, int last) {
        return IntStream.rangeClosed(first, last).mapToObj(number -> new Frame(file, number));
    }

    /** Returns the rows for the sorted lines of one file, without the indentation that they all have. */
    private List<String> rowsOfFile(List<Frame> lines, Gaps gaps) {
        String marginFormat = marginFormat(lines);
        String emptyMargin = marginFormat.formatted("", "");
        int codeColumns = Math.max(MIN_CODE_COLUMNS, columns - emptyMargin.length() - SEPARATOR.length());
        int commonIndent = commonIndent(lines);

        List<String> rows = new ArrayList<>();
        int previousNumber = lines.getFirst().line();
        for (Frame line : lines) {
            if (gaps == Gaps.MARKED && line.line() > previousNumber + 1) {
                rows.add(emptyMargin + "⋮");
            }
            previousNumber = line.line();

            // Deep indentation is cut, so that half of the columns are left for the text.
            String text = textByLine.get(line);
            int indent = Math.clamp(indentOf(text) - commonIndent, 0, codeColumns / 2);
            String margin = marginFormat.formatted(labelOf(line), line.line());
            for (String part : RowBreaker.wrap(text.strip(), codeColumns - indent)) {
                rows.add((margin + SEPARATOR + " ".repeat(indent) + part).stripTrailing());
                margin = emptyMargin; // only the first row of a broken line has the label and the number
            }
        }
        return rows;
    }

    /** Returns a format string that right-aligns the label and the number of any of these lines. */
    private String marginFormat(List<Frame> lines) {
        int labelWidth = lines.stream().mapToInt(line -> labelOf(line).length()).reduce(1, Math::max);
        int numberWidth = Integer.toString(lines.getLast().line()).length();
        return "  %" + labelWidth + "s  %" + numberWidth + "s ";
    }

    private int commonIndent(List<Frame> lines) {
        Stream<String> texts = lines.stream().map(textByLine::get).filter(text -> !text.isBlank());
        return texts.mapToInt(CodeExcerpts::indentOf).min().orElse(0);
    }

    private String labelOf(Frame line) {
        return labels.getOrDefault(line, "");
    }

    static int indentOf(String text) {
        return text.length() - text.stripLeading().length();
    }
}
