package bench.report.explain.trace.print;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Printable;
import bench.base.text.Times;
import bench.finding.Frame;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.Trace.Step;

/** Lays the steps of a trace out in columns: number, time in seconds, who, what, and the source line. */
final class StepRows {
    private static final int MIN_TEXT_COLUMNS = 20;
    private static final String CHANGE = "  · ";

    private final Trace trace;
    private final int columns;
    private final boolean namesFiles;
    private final String head;
    private final int indent;

    /** The names that several files have. Those files are named by their paths. */
    private final Set<String> ambiguousNames;

    private final int placeColumns;

    /** @param namesFiles false to give only the number of each line */
    StepRows(Trace trace, int columns, boolean namesFiles) {
        this.trace = trace;
        this.columns = columns;
        this.namesFiles = namesFiles;
        this.head =
                "%s %"
                        + Integer.toString(trace.steps().size()).length()
                        + "s  %"
                        + widest(trace.steps().stream().map(step -> Times.exact(step.place().nanos())))
                        + "s  %-"
                        + widest(trace.steps().stream().map(step -> step.wording().actors()))
                        + "s  ";
        this.indent = head.formatted(" ", "", "", "").length();
        Set<String> names = new HashSet<>();
        this.ambiguousNames =
                trace.steps().stream()
                        .flatMap(Step::namedLines)
                        .map(Frame::file)
                        .distinct()
                        .map(StepRows::nameOf)
                        .filter(name -> !names.add(name))
                        .collect(Collectors.toSet());
        this.placeColumns = widest(trace.steps().stream().flatMap(Step::namedLines).map(this::place));
    }

    private static int widest(Stream<String> column) {
        return column.mapToInt(String::length).reduce(1, Math::max);
    }

    /** A change has a row of its own, with its line. A step's only change shares its row, if there is room. */
    List<String> of(Step step) {
        Optional<Frame> source = step.execution().source().map(SourceExcerpt::frame);
        List<String> changes = step.execution().changes();
        List<Optional<Frame>> changedAt =
                changes.stream().map(change -> Optional.ofNullable(step.execution().changedAt().get(change))).toList();
        String start =
                head.formatted(
                        step.role() == Trace.Role.FAILURE ? "✗" : " ",
                        trace.steps().indexOf(step) + 1,
                        Times.exact(step.place().nanos()),
                        step.wording().actors());
        String text =
                step.wording().text()
                        + (step.wording().reply().isEmpty() ? "" : " ⇒ " + step.wording().reply())
                        + (step.wording().outcome().isEmpty() ? "" : " (" + step.wording().outcome() + ")");
        if (step.execution().changes().size() == 1
                && changedAt.equals(List.of(source))
                && Printable.width(text + CHANGE + changes.getFirst()) <= room(source)) {
            return cell(start, text + CHANGE + changes.getFirst(), source);
        }
        Optional<Frame> own = source.filter(_ -> !changedAt.contains(source));
        List<String> rows = new ArrayList<>(cell(start, text, own));
        for (int i = 0; i < changes.size(); i++) {
            rows.addAll(cell(" ".repeat(indent), CHANGE + changes.get(i), changedAt.get(i)));
        }
        return rows;
    }

    /** The row that stands for steps which are left out. Its mark is below the numbers. */
    String ofGap(int steps) {
        int numberColumns = Integer.toString(trace.steps().size()).length();
        return " ".repeat(1 + numberColumns) + "⋮  " + Nouns.count(steps, "step") + " left out";
    }

    /** The columns for the first row of a text. */
    private int room(Optional<Frame> line) {
        return Math.max(MIN_TEXT_COLUMNS, columns - indent - (line.isEmpty() || isNarrow() ? 0 : placeColumns + 2));
    }

    /** Then a source line gets a row of its own. */
    private boolean isNarrow() {
        return columns - indent - placeColumns - 2 < MIN_TEXT_COLUMNS;
    }

    private List<String> cell(String start, String text, Optional<Frame> line) {
        List<String> rows = wrap(text, room(line));
        rows.replaceAll(" ".repeat(indent)::concat);
        rows.set(0, start + rows.getFirst().substring(indent));
        line.map(this::place)
                .ifPresent(place -> {
                    String margin = " ".repeat(Math.max(0, columns - placeColumns));
                    if (isNarrow()) {
                        rows.add(margin + place);
                    } else {
                        rows.set(
                                0,
                                rows.getFirst()
                                        + " ".repeat(margin.length() - Printable.width(rows.getFirst()))
                                        + place);
                    }
                });
        return rows;
    }

    private List<String> wrap(String text, int firstColumns) {
        return RowBreaker.rows(text, firstColumns, room(Optional.empty()));
    }

    private String place(Frame line) {
        if (!namesFiles) {
            return ":" + line.line();
        }
        String name = nameOf(line.file());
        return Printable.text(ambiguousNames.contains(name) ? line.file() : name) + ":" + line.line();
    }

    private static String nameOf(String path) {
        return path.substring(Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1);
    }
}
