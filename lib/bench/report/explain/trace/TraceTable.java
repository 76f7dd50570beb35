package bench.report.explain.trace;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Printable;
import bench.base.text.Times;
import bench.finding.Frame;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.trace.Trace.Extent;
import bench.report.explain.trace.Trace.Step;

/** Lays a trace out as text: number, time in seconds, who, what, and the source line. The code follows below. */
public final class TraceTable {
    /** The size of a trace that is not printed on a terminal. */
    private static final int COLUMNS = 120;
    private static final int ROWS = 40;

    private static final int MIN_TEXT_COLUMNS = 20;
    /** In a selection, a few lines of code tell more than the last steps of the context. */
    private static final int MIN_CODE_ROWS = 4;
    /** Below a whole run. A simple node has about as many lines that do something. */
    private static final int MAX_CODE_ROWS = 32;
    /** For the text of a step in a selection, and for its changes. */
    private static final int MAX_ROWS_OF_A_PART = 2;
    private static final String CHANGE = "  · ";

    private final Trace trace;
    private final int columns;
    private final String head;
    private final int indent;
    /** The names that several files have. Those files are named by their paths. */
    private final Set<String> ambiguousNames;
    private final int placeColumns;

    public TraceTable(Trace trace, int columns) {
        this.trace = trace;
        this.columns = columns;
        this.head = "%s %" + Integer.toString(trace.steps().size()).length() + "s  %"
                + widest(trace.steps().stream().map(step -> Times.exact(step.nanos()))) + "s  %-"
                + widest(trace.steps().stream().map(Step::actors)) + "s  ";
        this.indent = head.formatted(" ", "", "", "").length();
        Set<String> names = new HashSet<>();
        this.ambiguousNames = trace.steps().stream().flatMap(Step::namedLines).map(Frame::file).distinct()
                .map(TraceTable::nameOf).filter(name -> !names.add(name)).collect(Collectors.toSet());
        this.placeColumns = widest(trace.steps().stream().flatMap(Step::namedLines).map(this::place));
    }

    /** For the message of a failed assertion. Each line has a line break in front. */
    public static String forMessage(Trace trace) {
        return new TraceTable(trace, COLUMNS).forScreen(ROWS).stream().map("\n"::concat).collect(Collectors.joining());
    }

    private static int widest(Stream<String> column) {
        return column.mapToInt(String::length).reduce(1, Math::max);
    }

    /** A whole run, however many rows that takes, or else the most important steps that fit into this many. */
    public List<String> forScreen(int rows) {
        return trace.extent() == Extent.WHOLE ? all(MAX_CODE_ROWS) : within(rows);
    }

    /** As {@link #forScreen}, but the code below a whole run is cut if that keeps the first step in the window. */
    public List<String> forWindow(int rows) {
        int rowsLeft = rows - all(0).size() - 1;
        return trace.extent() == Extent.WHOLE && rowsLeft >= 0 ? all(rowsLeft) : forScreen(rows);
    }

    /** Every step, with all of its text. */
    public List<String> all() {
        return all(Integer.MAX_VALUE);
    }

    private List<String> all(int maxCodeRows) {
        Map<Step, List<String>> shown = new HashMap<>();
        trace.steps().forEach(step -> shown.put(step, rows(step, Integer.MAX_VALUE, Integer.MAX_VALUE)));
        return table(shown, maxCodeRows);
    }

    /** The most important steps that fit into this many rows. Rows that remain show their source lines. */
    public List<String> within(int rows) {
        boolean isCrowded = height(step -> step.role() != Trace.Role.CONTEXT) >= rows;
        boolean isProofTooLong = height(step -> step.role().isProof()) >= rows;
        boolean hasCode = trace.steps().stream().anyMatch(step -> step.source().isPresent());
        Map<Step, List<String>> shown = new HashMap<>();
        int room = rows - 1;
        for (Step step : trace.byRank()) {
            boolean isBrief = isProofTooLong || isCrowded && !step.role().isProof() && step.outcome().isEmpty();
            List<String> lines = rows(step, isBrief ? 1 : MAX_ROWS_OF_A_PART,
                    isProofTooLong ? 0 : isCrowded ? 1 : MAX_ROWS_OF_A_PART);
            int kept = hasCode && !step.role().isProof() ? MIN_CODE_ROWS : 0;
            if (lines.size() > room - kept && !shown.isEmpty()) {
                break;
            }
            shown.put(step, lines);
            room -= lines.size();
        }
        return table(shown, room);
    }

    private List<String> table(Map<Step, List<String>> shown, int maxCodeRows) {
        List<String> lines = new ArrayList<>();
        trace.steps().forEach(step -> lines.addAll(shown.getOrDefault(step, List.of())));
        List<String> code = new CodeListing(trace, columns).of(shown.keySet(), maxCodeRows);
        if (shown.size() < trace.steps().size() || trace.extent() == Extent.SELECTION && !shown.isEmpty()) {
            lines.add("  (%s selected: the run has %s, too many to show)".formatted(
                    Nouns.count(shown.size(), "step"), Nouns.count(trace.messageCount(), "message")));
        } else if (!code.isEmpty()) {
            lines.add("");
        }
        lines.addAll(code);
        return lines;
    }

    private int height(Predicate<Step> wanted) {
        return trace.steps().stream().filter(wanted)
                .mapToInt(step -> rows(step, MAX_ROWS_OF_A_PART, MAX_ROWS_OF_A_PART).size()).sum();
    }

    /** A change has a row of its own, with its line. A step's only change shares its row, if there is room. */
    private List<String> rows(Step step, int maxTextRows, int maxChanges) {
        Optional<Frame> source = step.source().map(SourceExcerpt::frame);
        List<String> changes = step.changes().stream().limit(maxChanges).toList();
        List<Optional<Frame>> changedAt = changes.stream()
                .map(change -> Optional.ofNullable(step.changedAt().get(change))).toList();
        String start = head.formatted(step.role() == Trace.Role.FAILURE ? "✗" : " ", trace.steps().indexOf(step) + 1,
                Times.exact(step.nanos()), step.actors());
        String text = text(step, Integer.MAX_VALUE);
        if (step.changes().size() == 1 && changedAt.equals(List.of(source))
                && Printable.width(text + CHANGE + changes.getFirst()) <= room(source)) {
            return cell(start, text + CHANGE + changes.getFirst(), source);
        }
        Optional<Frame> own = source.filter(_ -> !changedAt.contains(source));
        for (int length = text.length(); wrap(text, room(own)).size() > maxTextRows && length > 1;) {
            text = text(step, --length);
        }
        List<String> rows = new ArrayList<>(cell(start, text, own));
        for (int i = 0; i < changes.size(); i++) {
            boolean hidesMore = i == maxChanges - 1 && i < step.changes().size() - 1;
            String change = CHANGE + changes.get(i) + (hidesMore ? "; …" : "");
            rows.addAll(cell(" ".repeat(indent), maxChanges == Integer.MAX_VALUE ? change
                    : Printable.fitted(change, room(changedAt.get(i))), changedAt.get(i)));
        }
        return rows;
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
        line.map(this::place).ifPresent(place -> {
            String margin = " ".repeat(Math.max(0, columns - placeColumns));
            if (isNarrow()) {
                rows.add(margin + place);
            } else {
                rows.set(0, rows.getFirst() + " ".repeat(margin.length() - Printable.width(rows.getFirst())) + place);
            }
        });
        return rows;
    }

    private static String text(Step step, int maxLengthOfPart) {
        return Printable.truncated(step.text(), maxLengthOfPart)
                + (step.reply().isEmpty() ? "" : " ⇒ " + Printable.shortened(step.reply(), maxLengthOfPart))
                + (step.outcome().isEmpty() ? "" : " (" + step.outcome() + ")");
    }

    /** Breaks before a reply or an outcome, or else after a blank or a comma, unless the row would be too short. */
    private List<String> wrap(String text, int firstColumns) {
        List<String> rows = new ArrayList<>();
        String rest = text;
        for (int room = firstColumns; Printable.width(rest) > room; room = room(Optional.empty())) {
            int width = Math.min(room, rest.length());
            while (Printable.width(rest.substring(0, width)) > room) {
                width--;
            }
            int part = Math.max(rest.lastIndexOf(" ⇒ ", width), rest.lastIndexOf(" (", width));
            int blank = part > width / 2 ? part : rest.lastIndexOf(' ', width);
            int comma = rest.lastIndexOf(',', width - 1) + 1;
            int end = blank > width / 3 ? blank : comma > width / 3 ? comma : width;
            rows.add(rest.substring(0, end));
            rest = "    " + rest.substring(end).stripLeading();
        }
        rows.add(rest);
        return rows;
    }

    private String place(Frame line) {
        String name = nameOf(line.file());
        return Printable.text(ambiguousNames.contains(name) ? line.file() : name) + ":" + line.line();
    }

    private static String nameOf(String path) {
        return path.substring(Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1);
    }
}
