package bench.report.explain.trace.print;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Printable;
import bench.base.text.Times;
import bench.finding.Frame;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.Trace.Step;

/**
 * Lays out the steps of a trace in aligned columns. Each step has a prefix with its number, its time in seconds and who
 * takes part. Then come its text and, at the right edge, its source line:
 *
 * <pre>
 *   4  1.100  n0 → n1  gossip values=[7] ⇒ ok          node.java:21
 *                        · n1.seen: +7                 node.java:30
 * ✗ 5  2.000  B → n2   read ⇒ ok messages=[]           node.java:38
 * </pre>
 */
final class StepRows {
    /** The text gets at least this many columns, even if the row then becomes wider than the window. */
    private static final int MIN_TEXT_COLUMNS = 20;

    /** The blanks between the text and the source line. */
    private static final int COLUMNS_BEFORE_LOCATION = 2;

    /** Introduces a change of a node's state. */
    private static final String BULLET = "  · ";

    private final Trace trace;
    private final int columns;

    private final FileNames fileNames;

    /** The names that several files have. Those files are shown with their paths. */
    private final Set<String> ambiguousFileNames;

    /** The format of a prefix. Its arguments are the mark of a failure, the number, the time and the actors. */
    private final String prefixFormat;

    private final int prefixColumns;

    /** The width of the column with the source lines. */
    private final int locationColumns;

    /** Whether a source line is shown as {@code node.java:21}, or just as {@code :21}. */
    enum FileNames {
        SHOWN,
        OMITTED
    }

    StepRows(Trace trace, int columns, FileNames fileNames) {
        this.trace = trace;
        this.columns = columns;
        this.fileNames = fileNames;
        this.ambiguousFileNames = findAmbiguousFileNames();

        int timeColumns = widest(trace.steps().stream().map(StepRows::timeOf));
        int actorColumns = widest(trace.steps().stream().map(step -> step.wording().actors()));
        this.prefixFormat = "%s %" + numberColumns() + "s  %" + timeColumns + "s  %-" + actorColumns + "s  ";
        this.prefixColumns = prefixFormat.formatted(" ", "", "", "").length();
        this.locationColumns = widest(namedLines().map(this::locationOf));
    }

    private Set<String> findAmbiguousFileNames() {
        Set<String> paths = namedLines().map(Frame::file).collect(Collectors.toSet());
        List<String> names = paths.stream().map(StepRows::fileNameOf).toList();
        return names.stream().filter(name -> Collections.frequency(names, name) > 1).collect(Collectors.toSet());
    }

    private Stream<Frame> namedLines() {
        return trace.steps().stream().flatMap(Step::namedLines);
    }

    private int numberColumns() {
        return Integer.toString(trace.steps().size()).length();
    }

    /** Returns the length of the longest cell, but at least 1, because a format string cannot have a width of 0. */
    private static int widest(Stream<String> cells) {
        return cells.mapToInt(String::length).reduce(1, Math::max);
    }

    /**
     * Returns the rows of a step. Each change of a node's state gets a row of its own, with the line that made it. But
     * a single change that was made in the step's main line shares the step's row, if there is room.
     */
    List<String> rowsOf(Step step) {
        String prefix = prefixOf(step);
        String text = step.wording().text();
        String result = resultOf(step.wording());
        Optional<Frame> mainLine = step.execution().source().map(SourceExcerpt::frame);
        List<String> changes = step.execution().changes();
        List<Optional<Frame>> changeLines =
                changes.stream().map(change -> Optional.ofNullable(step.execution().changedAt().get(change))).toList();

        if (changes.size() == 1 && changeLines.getFirst().equals(mainLine)) {
            String resultWithChange = result + BULLET + changes.getFirst();
            if (Printable.width(text + resultWithChange) <= textColumnsBeside(mainLine)) {
                return layOut(prefix, text, resultWithChange, mainLine);
            }
        }

        // The main line is not shown twice.
        Optional<Frame> lineBesideText = changeLines.contains(mainLine) ? Optional.empty() : mainLine;
        List<String> rows = layOut(prefix, text, result, lineBesideText);
        for (int i = 0; i < changes.size(); i++) {
            rows.addAll(layOut(blankPrefix(), BULLET + changes.get(i), "", changeLines.get(i)));
        }
        return rows;
    }

    /** Returns the row that stands for steps which are left out. Its mark is below the numbers of the steps. */
    String gapRow(int stepCount) {
        return " ".repeat(1 + numberColumns()) + "⋮  " + Nouns.count(stepCount, "step") + " left out";
    }

    private String prefixOf(Step step) {
        String mark = step.role() == Trace.Role.FAILURE ? "✗" : " ";
        int number = trace.steps().indexOf(step) + 1;
        return prefixFormat.formatted(mark, number, timeOf(step), step.wording().actors());
    }

    private String blankPrefix() {
        return " ".repeat(prefixColumns);
    }

    private static String timeOf(Step step) {
        return Times.exact(step.place().nanos());
    }

    /** Returns what follows a step's text: the reply and the remarks, each after a blank. */
    private static String resultOf(Trace.Wording wording) {
        String reply = wording.reply().isEmpty() ? "" : " ⇒ " + wording.reply();
        String outcome = wording.outcome().isEmpty() ? "" : " (" + wording.outcome() + ")";
        return reply + outcome;
    }

    /** Returns a mutable list of the rows of a wrapped text. The first row has the prefix and the source line. */
    private List<String> layOut(String prefix, String text, String result, Optional<Frame> line) {
        List<String> rows = new ArrayList<>();
        for (String part :
                RowBreaker.wrap(text, result, textColumnsBeside(line), textColumnsBeside(Optional.empty()))) {
            rows.add((rows.isEmpty() ? prefix : blankPrefix()) + part);
        }
        if (line.isEmpty()) {
            return rows;
        }

        String location = locationOf(line.get());
        int locationStart = Math.max(0, columns - locationColumns);
        if (isTooNarrowForLocations()) {
            rows.add(" ".repeat(locationStart) + location);
        } else {
            String padding = " ".repeat(locationStart - Printable.width(rows.getFirst()));
            rows.set(0, rows.getFirst() + padding + location);
        }
        return rows;
    }

    /** Returns the columns that are left for the text in a row that has this source line, or none. */
    private int textColumnsBeside(Optional<Frame> line) {
        if (line.isPresent() && !isTooNarrowForLocations()) {
            return textColumnsBesideLocation();
        }
        return Math.max(MIN_TEXT_COLUMNS, columns - prefixColumns);
    }

    private int textColumnsBesideLocation() {
        return columns - prefixColumns - COLUMNS_BEFORE_LOCATION - locationColumns;
    }

    /** Whether the window is so narrow that a source line needs a row of its own. */
    private boolean isTooNarrowForLocations() {
        return textColumnsBesideLocation() < MIN_TEXT_COLUMNS;
    }

    private String locationOf(Frame line) {
        if (fileNames == FileNames.OMITTED) {
            return ":" + line.line();
        }
        String name = fileNameOf(line.file());
        return Printable.text(ambiguousFileNames.contains(name) ? line.file() : name) + ":" + line.line();
    }

    /** Returns the last part of a path, whichever system's separators the path has. */
    private static String fileNameOf(String path) {
        return path.substring(Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1);
    }
}
