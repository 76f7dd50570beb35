package bench.report.explain.trace;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Printable;
import bench.base.text.Times;
import bench.finding.Frame;
import bench.report.explain.trace.Trace.Step;

/** Lays a trace out as text: number, time in seconds, who, what, and the source line. */
public final class TraceTable {

    /** The size of a trace that is not printed on a terminal. */
    private static final int COLUMNS = 120;
    private static final int ROWS = 40;

    private static final int MIN_PLACE_LENGTH = 8;
    private static final int MAX_PLACE_LENGTH = 22;
    private static final int MIN_TEXT_COLUMNS = 20;
    private static final int MIN_CHANGE_LENGTH = 28;
    /** A few lines of code tell more than the last steps of the context. */
    private static final int MIN_CODE_ROWS = 3;
    private static final Pattern LONG_FIELD_NAME = Pattern.compile(" (\\w{6})\\w{6,}=");
    private static final String CHANGES = "  · ";

    private final Trace trace;
    private final int columns;
    private final String head;
    private final int indent;
    private final int maxPlaceLength;
    private final int placeColumns;

    public TraceTable(Trace trace, int columns) {
        this.trace = trace;
        this.columns = columns;
        this.head = "%s %" + Integer.toString(trace.steps().size()).length() + "s  %"
                + widest(step -> Times.exact(step.nanos())) + "s  %-" + widest(Step::actors) + "s  ";
        this.indent = head.formatted(" ", "", "", "").length();
        this.maxPlaceLength = Math.clamp(columns - indent - MIN_TEXT_COLUMNS - 1, MIN_PLACE_LENGTH, MAX_PLACE_LENGTH);
        this.placeColumns = widest(this::place);
    }

    /** For the message of a failed assertion. Each line has a line break in front. */
    public static String forMessage(Trace trace) {
        return new TraceTable(trace, COLUMNS).within(ROWS).stream().map("\n"::concat).collect(Collectors.joining());
    }

    private int widest(Function<Step, String> column) {
        return trace.steps().stream().map(column).mapToInt(String::length).reduce(1, Math::max);
    }

    /** Every step, with all of its text. */
    public List<String> all() {
        List<String> lines = new ArrayList<>();
        trace.steps().forEach(step -> lines.addAll(lines(step, Integer.MAX_VALUE)));
        lines.addAll(footer(trace.steps()));
        lines.addAll(code(trace.steps(), Integer.MAX_VALUE));
        return lines;
    }

    /** The most important steps that fit into this many rows. Rows that remain show their source lines. */
    public List<String> within(int rows) {
        boolean isCrowded = height(step -> step.role() != Trace.Role.CONTEXT) >= rows;
        boolean isProofTooLong = height(step -> step.role().isProof()) >= rows;
        SequencedMap<Step, List<String>> shown = new LinkedHashMap<>();
        int room = rows - 1;
        for (Step step : trace.byRank()) {
            List<String> lines = isProofTooLong ? lines(step, 1).subList(0, 1)
                    : lines(step, isCrowded && !step.role().isProof() && step.outcome().isEmpty() ? 1 : 2);
            int kept = step.role() == Trace.Role.CONTEXT ? MIN_CODE_ROWS : 0;
            if (lines.size() > room - kept && !shown.isEmpty()) {
                break;
            }
            shown.put(step, lines);
            room -= lines.size();
        }
        List<String> lines = new ArrayList<>();
        trace.steps().forEach(step -> lines.addAll(shown.getOrDefault(step, List.of())));
        lines.addAll(footer(shown.keySet()));
        lines.addAll(code(shown.keySet(), Math.max(0, room)));
        return lines;
    }

    private int height(Predicate<Step> wanted) {
        return trace.steps().stream().filter(wanted).mapToInt(step -> lines(step, 2).size()).sum();
    }

    /** Names each node once, and shortens the longest changes until all fit. */
    private static String changes(Step step, int columns) {
        List<String> changes = new ArrayList<>();
        String node = "";
        for (String change : step.changes()) {
            changes.add(change.startsWith(node) ? change.substring(node.length()) : change);
            node = change.substring(0, change.indexOf('.') + 1);
        }
        String text = CHANGES + String.join("; ", changes);
        for (int length = columns; text.length() > columns && length >= MIN_CHANGE_LENGTH; length--) {
            int limit = length;
            text = CHANGES + String.join("; ", changes.stream().map(each -> Printable.shortened(each, limit)).toList());
        }
        return Printable.truncated(text, columns);
    }

    /** @param maxRows for its text. Unless that is unlimited, its changes get one more */
    private List<String> lines(Step step, int maxRows) {
        int rest = Math.max(MIN_TEXT_COLUMNS, columns - indent);
        int first = step.source().isEmpty() ? rest : Math.max(MIN_TEXT_COLUMNS, rest - placeColumns - 1);
        int length = Math.max(step.text().length(), step.reply().length());
        List<String> rows = wrap(text(step, length), first, rest);
        while (rows.size() > maxRows && length > 1) {
            rows = wrap(text(step, --length), first, rest);
        }
        String changes = changes(step, maxRows > 2 ? Integer.MAX_VALUE : rest);
        if (!step.changes().isEmpty()) {
            if (Printable.width(rows.getLast() + changes) <= (rows.size() == 1 ? first : rest)) {
                rows.add(rows.removeLast() + changes);
            } else {
                rows.addAll(wrap(changes, rest, rest));
            }
        }
        String row = rows.removeFirst();
        String top = head.formatted(step.role() == Trace.Role.FAILURE ? "✗" : " ", trace.steps().indexOf(step) + 1,
                Times.exact(step.nanos()), step.actors()) + row + " ".repeat(first + 1 - Printable.width(row));
        return Stream.concat(Stream.of((top + place(step)).stripTrailing()),
                rows.stream().map(" ".repeat(indent)::concat)).toList();
    }

    /** Long names of fields are cut before any value is. */
    private static String text(Step step, int maxLengthOfPart) {
        String text = step.text().length() <= maxLengthOfPart ? step.text()
                : LONG_FIELD_NAME.matcher(step.text()).replaceAll(" $1…=");
        return Printable.truncated(text, maxLengthOfPart)
                + (step.reply().isEmpty() ? "" : " ⇒ " + Printable.shortened(step.reply(), maxLengthOfPart))
                + (step.outcome().isEmpty() ? "" : " (" + step.outcome() + ")");
    }

    /** Breaks after a blank or a comma, if there is one in the second half of a row. */
    private static List<String> wrap(String text, int firstColumns, int otherColumns) {
        List<String> rows = new ArrayList<>();
        String rest = text;
        for (int room = firstColumns; Printable.width(rest) > room; room = otherColumns) {
            int width = Math.min(room, rest.length());
            while (Printable.width(rest.substring(0, width)) > room) {
                width--;
            }
            int blank = rest.lastIndexOf(' ', width);
            int comma = rest.lastIndexOf(',', width - 1) + 1;
            int end = blank > width / 2 ? blank : comma > width / 2 ? comma : width;
            rows.add(rest.substring(0, end));
            rest = "  " + rest.substring(end).stripLeading();
        }
        rows.add(rest);
        return rows;
    }

    private String place(Step step) {
        return step.source().map(line -> Printable.shortened(Printable.text(line.file()) + ":" + line.line(),
                maxPlaceLength)).orElse("");
    }

    private List<String> footer(Collection<Step> shown) {
        int all = trace.steps().size();
        return all == 0 ? List.of() : List.of("  (%s%s, from a run of %s)".formatted(
                shown.size() < all ? shown.size() + " of " : "", Nouns.count(all, "step"),
                Nouns.count(trace.messageCount(), "message")));
    }

    private List<String> code(Collection<Step> steps, int maxRows) {
        Map<Frame, String> lines = new TreeMap<>(Comparator.comparing(Frame::file).thenComparingInt(Frame::line));
        for (Step step : steps) {
            step.source().filter(_ -> lines.size() < maxRows).ifPresent(line -> lines.put(line.frame(),
                    ("  %" + placeColumns + "s | %s").formatted(place(step), line.statement())));
        }
        return lines.values().stream().map(line -> Printable.fitted(line, columns)).toList();
    }
}
