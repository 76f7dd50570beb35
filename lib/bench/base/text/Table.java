package bench.base.text;

import module java.base;

/**
 * A table of text, which is written in aligned columns for a terminal, or as Markdown. In both forms a cell stays text,
 * whatever a node or a user has put into it.
 *
 * <p>To print rows as they arrive, make a table without rows, give its columns a width, and call {@link #line} or
 * {@link #markdownLine} for each row.
 *
 * @param rows each has one cell for each column
 */
public record Table(List<Column> columns, List<List<String>> rows) {

    /** Stands between two columns, and before the first one of a {@link #fitted} table. */
    private static final String GAP = "  ";

    /** The text of the last column is never wrapped to fewer characters than this. */
    private static final int MIN_WRAP_WIDTH = 24;

    /** The width that the last cell gets if it has to move to a line of its own. */
    private static final int OWN_LINE_WIDTH = 2 * MIN_WRAP_WIDTH;

    /** What a column holds. Numbers are aligned to the right, and code is marked as such in Markdown. */
    public enum Content {
        TEXT,
        NUMBER,
        CODE
    }

    /**
     * @param heading  line breaks in it keep the column narrow on a terminal
     * @param minWidth in characters
     */
    public record Column(String heading, Content content, int minWidth) {

        public static Column text(String heading) {
            return new Column(heading, Content.TEXT, 0);
        }

        public static Column number(String heading) {
            return new Column(heading, Content.NUMBER, 0);
        }

        public static Column code(String heading) {
            return new Column(heading, Content.CODE, 0);
        }

        public Column withMinWidth(int width) {
            return new Column(heading, content, width);
        }
    }

    /** Returns the same table without the columns whose cells are all empty. */
    public Table withoutEmptyColumns() {
        List<Integer> kept =
                IntStream.range(0, columns.size())
                        .filter(column -> rows.stream().anyMatch(row -> !row.get(column).isEmpty()))
                        .boxed()
                        .toList();
        List<List<String>> keptCells = rows.stream().map(row -> kept.stream().map(row::get).toList()).toList();
        return new Table(kept.stream().map(columns::get).toList(), keptCells);
    }

    // For a terminal

    /** Returns the lines of the headings and of all rows. */
    public List<String> lines() {
        int[] widths = widths();
        return withHeadings().stream().map(row -> line(row, widths)).toList();
    }

    /** Returns the lines of the headings alone. */
    public List<String> headingLines() {
        return headingRows().stream().map(this::line).toList();
    }

    /** Returns one row, aligned with the rest of the table. */
    public String line(List<String> row) {
        return line(row, widths());
    }

    private String line(List<String> row, int[] widths) {
        return String.join(GAP, padded(row, widths)).stripTrailing();
    }

    /**
     * Returns the indented table, with its last column wrapped to fit the width. A cell of that column may hold several
     * facts, one per line. If they all fit on one line, they are joined with semicolons.
     */
    public List<String> fitted(int width) {
        int[] widths = widths();
        List<String> lines = new ArrayList<>();
        for (List<String> row : withHeadings()) {
            List<String> cells = padded(row, widths);
            String lastCell = cells.removeLast();
            String prefix = GAP + cells.stream().map(cell -> cell + GAP).collect(Collectors.joining());
            boolean isNumber = columns.getLast().content() == Content.NUMBER;
            List<String> facts = isNumber ? List.of(lastCell) : row.getLast().lines().map(Printable::text).toList();

            int neededRoom = Math.min(String.join("; ", facts).length(), MIN_WRAP_WIDTH);
            if (!facts.isEmpty() && !prefix.isBlank() && width - prefix.length() < neededRoom) {
                lines.add(prefix.stripTrailing());
                prefix = " ".repeat(Math.max(0, width - OWN_LINE_WIDTH));
            }
            for (String part : wrap(facts, Math.max(MIN_WRAP_WIDTH, width - prefix.length()))) {
                lines.add((prefix + part).stripTrailing());
                prefix = " ".repeat(prefix.length());
            }
        }
        return lines;
    }

    private static List<String> wrap(List<String> facts, int width) {
        String joined = String.join("; ", facts);
        if (joined.length() <= width) {
            return List.of(joined);
        }
        return LineWrapper.wrap(String.join("\n", facts), GAP.length(), width).lines().toList();
    }

    private List<List<String>> withHeadings() {
        return Stream.concat(headingRows().stream(), rows.stream()).toList();
    }

    /** Returns a row for each line of the headings. A heading with fewer lines than the others stands at the bottom. */
    private List<List<String>> headingRows() {
        List<List<String>> headings = columns.stream().map(column -> column.heading().lines().toList()).toList();
        int height = headings.stream().mapToInt(List::size).max().orElse(0);
        List<List<String>> headingRows = new ArrayList<>();
        for (int fromBottom = height - 1; fromBottom >= 0; fromBottom--) {
            List<String> row = new ArrayList<>();
            for (List<String> heading : headings) {
                row.add(fromBottom < heading.size() ? heading.reversed().get(fromBottom) : "");
            }
            headingRows.add(row);
        }
        return headingRows;
    }

    private int[] widths() {
        int[] widths = columns.stream().mapToInt(Column::minWidth).toArray();
        for (List<String> row : withHeadings()) {
            Arrays.setAll(widths, i -> Math.max(widths[i], Printable.width(Printable.text(row.get(i)))));
        }
        return widths;
    }

    private List<String> padded(List<String> row, int[] widths) {
        List<String> cells = new ArrayList<>();
        for (int i = 0; i < columns.size(); i++) {
            String cell = Printable.text(row.get(i));
            String padding = " ".repeat(Math.max(0, widths[i] - Printable.width(cell)));
            cells.add(columns.get(i).content() == Content.NUMBER ? padding + cell : cell + padding);
        }
        return cells;
    }

    // As Markdown

    /** Returns the table as Markdown, without a final line break. */
    public String markdown() {
        List<String> lines = new ArrayList<>();
        lines.add(joinWithBars(markdownHeadings()));
        lines.add(joinWithBars(Collections.nCopies(columns.size(), "---")));
        rows.forEach(row -> lines.add(markdownLine(row)));
        return String.join("\n", lines);
    }

    /** Returns one row as Markdown. */
    public String markdownLine(List<String> row) {
        return joinWithBars(markdownCells(row));
    }

    /** Returns the table as Markdown with aligned columns, which is also easy to read on a terminal. */
    public String alignedMarkdown() {
        int[] widths = widths();
        List<String> rules = new ArrayList<>();
        for (int i = 0; i < columns.size(); i++) {
            rules.add("-".repeat(widths[i] - 1) + (columns.get(i).content() == Content.NUMBER ? ":" : "-"));
        }
        List<String> lines = new ArrayList<>();
        lines.add(joinWithBars(padded(markdownHeadings(), widths)));
        lines.add(joinWithBars(rules));
        rows.forEach(row -> lines.add(joinWithBars(padded(markdownCells(row), widths))));
        return String.join("\n", lines);
    }

    private List<String> markdownHeadings() {
        return columns.stream().map(column -> escape(column.heading().replace('\n', ' '))).toList();
    }

    private List<String> markdownCells(List<String> row) {
        List<String> cells = new ArrayList<>();
        for (int i = 0; i < columns.size(); i++) {
            String cell = Printable.text(row.get(i));
            // A backtick would end the code early, so a cell that has one is written as text.
            boolean isCode = columns.get(i).content() == Content.CODE && !cell.isEmpty() && !cell.contains("`");
            cells.add(isCode ? "`" + cell.replace("|", "\\|") + "`" : escape(cell));
        }
        return cells;
    }

    /** Keeps text from becoming HTML, a link, an image or a further column. */
    private static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace("](", "]\\(").replace("|", "\\|");
    }

    private static String joinWithBars(List<String> cells) {
        return "| " + String.join(" | ", cells) + " |";
    }
}
