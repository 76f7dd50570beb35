import module java.base;
import bench.base.text.Times;
import bench.check.raft.RaftTable;
import bench.report.explain.Explanation;
import bench.report.explain.trace.Flow;
import bench.report.explain.trace.Trace;

/** Draws a run of Raft as periods between faults: what happens on the left, and the nodes' states on the right. */
final class LogPanels {

    private static final int LINE_HEIGHT = 22;
    private static final int PADDING = 8;
    private static final int TEXT_X = 68;
    private static final int TEXT_COLUMNS = 41;
    private static final int FOOT_COLUMNS = 92;
    private static final int NODE_X = 420;
    private static final int ROLE_X = 462;
    private static final int TERM_X = 556;
    private static final int VOTE_X = 600;
    private static final int LOG_X = 660;
    private static final int ENTRY_WIDTH = 28;

    private static final String LEGEND =
            "A box is a log entry, with its term. It is filled if the node knows it as committed.";

    /** Of a message, the fields that tell its role in a story. */
    private static final Pattern TELLING =
            Pattern.compile("^\\w+|\\b(term|vote_granted|success|leader_commit|value)=(?!0)\\w+");

    private final Svg svg = new Svg();
    private int top = LINE_HEIGHT + PADDING;

    private record Line(String time, String style, String text) {}

    private LogPanels() {
        svg.text("dim", PADDING, 20, "time/s");
        svg.text("dim", TEXT_X, 20, "what happens");
        new TreeMap<>(Map.of(NODE_X, "node", ROLE_X, "role", TERM_X, "term", VOTE_X, "vote", LOG_X, "log"))
                .forEach((x, heading) -> svg.text("dim", x, 20, heading));
    }

    /** A period ends before each disturbance, unless the states are still those of the panel before. */
    static String draw(Explanation failure) {
        Trace trace = failure.trace();
        LogPanels panels = new LogPanels();
        List<Line> lines = new ArrayList<>(List.of(new Line("", "dim", "the nodes start")));
        RaftTable drawn = trace.raft().getFirst();
        Set<Long> terms = new HashSet<>(); // that have a leader
        for (int i = 1; i < trace.steps().size(); i++) {
            Trace.Step step = trace.steps().get(i);
            RaftTable before = trace.raft().get(i - 1);
            if (beginsPeriod(step) && !before.equals(drawn) && !isOutage(before)) {
                panels.drawPanel(lines, before, drawn);
                drawn = before;
                lines.clear();
            }
            lines.addAll(linesOf(step));
            for (RaftTable.Row row : trace.raft().get(i).rows()) {
                if (row.role().equals("leader") && step.role() != Trace.Role.FAILURE && terms.add(row.term())) {
                    lines.add(new Line(Times.exact(step.place().nanos()), "", row.node() + " wins term " + row.term()));
                }
            }
        }
        panels.drawPanel(lines, trace.raft().getLast(), drawn);
        panels.drawFoot("bad", "✗ " + failure.text().getFirst().replaceFirst("^.*? s: ", ""));
        panels.drawFoot("dim", LEGEND);
        return panels.svg.finish(panels.top + 2 * PADDING);
    }

    private void drawFoot(String style, String text) {
        for (String line : Svg.wrap(text, FOOT_COLUMNS)) {
            svg.text(style, PADDING, baseline(0), line);
            top += LINE_HEIGHT;
        }
    }

    private static boolean beginsPeriod(Trace.Step step) {
        return step.kind() == Trace.Kind.FAULT || step.flow().orElseThrow().fate() == Flow.Fate.LATE;
    }

    private static boolean isOutage(RaftTable table) {
        return table.rows().stream().anyMatch(row -> row.role().equals("down"));
    }

    /** Faults, requests of clients, and the failing step. */
    private static List<Line> linesOf(Trace.Step step) {
        Flow flow = step.flow().orElseThrow();
        boolean fails = step.role() == Trace.Role.FAILURE;
        String message =
                TELLING.matcher(step.wording().text().replaceFirst("^\\w+: ", "").replaceFirst("entries=\\[.*]", ""))
                        .results()
                        .map(MatchResult::group)
                        .collect(Collectors.joining(" "));
        long entries = Pattern.compile("\\{\"term\"").matcher(step.wording().text()).results().count();
        message += entries == 0 ? "" : ", with " + entries + (entries == 1 ? " entry" : " entries");
        String text;
        if (step.kind() == Trace.Kind.FAULT) {
            text = (step.wording().actors() + " " + step.wording().text()).strip();
        } else if (fails || flow.fate() == Flow.Fate.LATE) {
            text = (fails ? "✗ " : "late: ") + step.wording().actors() + " " + message;
        } else if (step.kind() == Trace.Kind.MESSAGE && !flow.from().getFirst().startsWith("n")) {
            text = flow.to().getFirst() + " gets a " + message;
        } else {
            return List.of();
        }
        List<Line> lines = new ArrayList<>();
        for (String line : Svg.wrap(text, TEXT_COLUMNS)) {
            lines.add(
                    new Line(lines.isEmpty() ? Times.exact(step.place().nanos()) : "", fails ? "bad bold" : "", line));
        }
        return lines;
    }

    private void drawPanel(List<Line> lines, RaftTable table, RaftTable earlier) {
        int height = Math.max(lines.size(), table.rows().size()) * LINE_HEIGHT + 2 * PADDING;
        svg.path("grid", "M0 %dH%d", top, Svg.WIDTH);
        svg.box("dim faint", NODE_X - PADDING, top + 4, Svg.WIDTH - NODE_X + 4, height - PADDING);
        for (int i = 0; i < lines.size(); i++) {
            svg.text("dim", PADDING, baseline(i), lines.get(i).time);
            svg.text(lines.get(i).style, TEXT_X, baseline(i), lines.get(i).text);
        }
        for (int i = 0; i < table.rows().size(); i++) {
            drawRow(table.rows().get(i), earlier.rows().get(i), baseline(i));
        }
        top += height;
    }

    private int baseline(int line) {
        return top + PADDING + line * LINE_HEIGHT + 15;
    }

    /** What has not changed since the panel before is dim. */
    private void drawRow(RaftTable.Row row, RaftTable.Row earlier, int y) {
        svg.text("bold", NODE_X, y, row.node());
        svg.text(
                row.role().equals("leader") ? "bold" : row.role().equals(earlier.role()) ? "dim" : "",
                ROLE_X,
                y,
                row.role());
        svg.text(row.term() == earlier.term() ? "dim" : "", TERM_X, y, Long.toString(row.term()));
        svg.text(row.vote().equals(earlier.vote()) && row.term() == earlier.term() ? "dim" : "", VOTE_X, y, row.vote());
        for (int i = 0; i < row.terms().size(); i++) {
            int x = LOG_X + i * ENTRY_WIDTH;
            if (i < row.committed()) {
                svg.box("accent", x, y - 14, ENTRY_WIDTH - 4, 18);
            }
            svg.path("accent", "M%d %dh%dv18h-%<dz", x, y - 14, ENTRY_WIDTH - 4);
            svg.text(
                    i < row.committed() ? "paper bold middle" : "middle",
                    x + ENTRY_WIDTH / 2 - 2,
                    y,
                    row.terms().get(i));
        }
    }
}
