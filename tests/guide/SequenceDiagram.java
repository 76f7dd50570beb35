import module java.base;
import bench.base.text.Times;
import bench.history.Cause;
import bench.history.Event;
import bench.history.Partition;
import bench.net.Service;
import bench.report.explain.trace.Flow;
import bench.report.explain.trace.Trace;

/** Draws a trace with a lane for each party on the left, and the text of each step on the right. */
final class SequenceDiagram {

    private static final int FIRST_LANE_X = 116;
    private static final int MAX_LANE_WIDTH = 64;

    /** Of all lanes together, so that the text has room for 43 characters. */
    private static final int MAX_LANES_WIDTH = 290;

    private static final int HEADER_HEIGHT = 32;
    private static final int LINE_HEIGHT = 17;
    private static final int PADDING = 7;
    private static final int REPLY_OFFSET = 11;
    private static final int SHADE_WIDTH = 20;

    private final Svg svg = new Svg();
    private final List<Event> journal;
    private final Focus focus;
    private final List<String> lanes;
    private final int laneWidth;
    private final List<Row> rows = new ArrayList<>();
    private int bottom = HEADER_HEIGHT;

    private record Line(String style, String text) {}

    /** @param number that of its step in the terminal, where no step is hidden */
    private record Row(int number, Trace.Step step, List<Line> lines, int top) {

        Flow flow() {
            return step.flow().orElseThrow();
        }

        int height() {
            return Math.max(
                            lines.size() * LINE_HEIGHT,
                            step.wording().reply().isEmpty() ? 0 : LINE_HEIGHT + REPLY_OFFSET)
                    + 2 * PADDING;
        }

        /** Where its message arrives. */
        int y() {
            return top + PADDING + 9;
        }
    }

    private SequenceDiagram(Trace trace, List<Event> journal, Focus focus) {
        this.journal = journal;
        this.focus = focus;
        SortedMap<Integer, Trace.Step> shown = new TreeMap<>();
        trace.steps().forEach(step -> shown.put(shown.size() + 1, step));
        shown.entrySet().removeIf(step -> !focus.shows(step.getKey(), step.getValue()));
        this.lanes =
                lanesOf(
                        shown.values().stream().map(step -> step.flow().orElseThrow()).toList(),
                        trace.steps().getFirst().flow().orElseThrow().to());
        this.laneWidth = Math.min(MAX_LANE_WIDTH, MAX_LANES_WIDTH / Math.max(1, lanes.size() - 1));
        shown.forEach((number, step) -> {
            rows.add(new Row(number, step, linesOf(step), bottom));
            bottom += rows.getLast().height();
        });
    }

    /** Few arrows pass other lanes if a service follows the first node, and only that node's clients are left of it. */
    private static List<String> lanesOf(List<Flow> flows, List<String> nodes) {
        ToIntFunction<String> place =
                name -> {
                    if (nodes.contains(name)) {
                        return name.equals(nodes.getFirst()) ? 2 : 4;
                    } else if (Service.NAMES.contains(name)) {
                        return 3;
                    } else if (name.equals("bench")) {
                        return 0;
                    }
                    return flows.stream()
                                    .anyMatch(
                                            flow -> flow.from().contains(name) && flow.to().contains(nodes.getFirst()))
                            ? 1
                            : 5;
                };
        return Stream.concat(
                        nodes.stream(),
                        flows.stream().flatMap(flow -> Stream.concat(flow.from().stream(), flow.to().stream())))
                .distinct()
                .sorted(Comparator.comparingInt(place).thenComparing(name -> name))
                .toList();
    }

    static String draw(Trace trace, List<Event> journal, Focus focus) {
        return new SequenceDiagram(trace, journal, focus).draw();
    }

    private String draw() {
        svg.text("dim end", 84, 20, "time/s");
        for (String lane : lanes) {
            svg.text("bold middle", xOf(lane), 20, lane);
            svg.path("grid", "M%d %dV%d", xOf(lane), HEADER_HEIGHT - PADDING, bottom);
        }
        for (Row row : rows) {
            drawText(row);
            if (row.step.kind() == Trace.Kind.FAULT && eventOf(row) instanceof Event.Fault fault) {
                shade(row, fault);
            } else if (row.flow().to().isEmpty()) {
                row.flow().from().forEach(node -> svg.dot(row.flow().isFault() ? "bad" : "", xOf(node), row.y()));
            } else {
                row.flow().to().forEach(to -> drawMessage(row, xOf(row.flow().from().getFirst()), xOf(to)));
            }
        }
        if (focus.note().isEmpty()) {
            return svg.finish(bottom + PADDING);
        }
        svg.text("bold", PADDING, bottom + PADDING + LINE_HEIGHT, focus.note());
        return svg.finish(bottom + 3 * PADDING + LINE_HEIGHT);
    }

    private void drawText(Row row) {
        boolean fails = row.step.role() == Trace.Role.FAILURE;
        if (fails || focus.marks(row.number)) {
            svg.box(fails ? "bad faint" : "accent faint", 0, row.top, Svg.WIDTH, row.height());
        }
        svg.text(fails ? "bad bold end" : "bold end", 26, row.y() + 4, Integer.toString(row.number));
        svg.text("dim end", 84, row.y() + 4, Times.exact(row.step.place().nanos()));
        for (int i = 0; i < row.lines.size(); i++) {
            svg.text(row.lines.get(i).style, textX(), row.y() + 4 + i * LINE_HEIGHT, row.lines.get(i).text);
        }
    }

    /** The slope of an arrow shows what was sent before another step, so that remark is left out. */
    private List<Line> linesOf(Trace.Step step) {
        Flow flow = step.flow().orElseThrow();
        String text = focus.textOf(step);
        List<Line> lines =
                new ArrayList<>(
                        wrap(
                                flow.isFault() || step.role() == Trace.Role.FAILURE ? "bad" : "",
                                text.length() > columns() ? text.replace(" ⇒", "\n⇒") : text));
        flow.remarks().stream()
                .filter(remark -> !remark.text().contains("sent before step"))
                .forEach(remark -> lines.addAll(wrap(remark.isFault() ? "bad" : "dim", remark.text())));
        focus.changesOf(step).forEach(change -> lines.addAll(wrap("accent", change)));
        return lines;
    }

    private List<Line> wrap(String style, String text) {
        return Svg.wrap(text, columns()).stream().map(line -> new Line(style, line)).toList();
    }

    /** A partition is a wall between the lanes that it separates. Any other fault covers the lanes that it hits. */
    private void shade(Row row, Event.Fault fault) {
        int end =
                IntStream.range((int) row.step.place().position() + 1, journal.size())
                        .filter(position -> ends(fault, journal.get(position)))
                        .mapToObj(this::yOf)
                        .findFirst()
                        .orElse(bottom);
        String previous = null;
        for (String node : lanes.stream().filter(fault.target().nodes()::contains).toList()) {
            int x = xOf(node) - SHADE_WIDTH / 2;
            if (!(fault.target() instanceof Partition partition)) {
                svg.box("bad shade", x, row.y() - PADDING, SHADE_WIDTH, end - row.y() + PADDING);
            } else if (previous != null && (partition.drops(previous, node) || partition.drops(node, previous))) {
                svg.box("bad shade", x - laneWidth / 2, row.y() - PADDING, SHADE_WIDTH, end - row.y() + PADDING);
            }
            previous = node;
        }
    }

    private static boolean ends(Event.Fault fault, Event later) {
        return later instanceof Event.NodeChange change && fault.isEndedBy(change)
                || later instanceof Event.Fault other
                        && other.name().equals(fault.name())
                        && (!other.begins() || fault.target() instanceof Partition);
    }

    private void drawMessage(Row row, int fromX, int toX) {
        boolean hitsWall = eventOf(row) instanceof Event.Lost lost && lost.why() == Event.Loss.CUT;
        int shortX = toX - Integer.signum(toX - fromX) * laneWidth / (hitsWall ? 2 : 4);
        switch (row.flow().fate()) {
            case LOST -> svg.path("bad", "M%d %dL%d %dm-5-5l10 10m0-10l-10 10", fromX, sentY(row), shortX, row.y());
            case IN_FLIGHT -> svg.arrow("", fromX, row.y(), shortX, row.y());
            default -> svg.arrow("", fromX, sentY(row), toX, row.y());
        }
        if (!row.step.wording().reply().isEmpty()) {
            svg.arrow("dashed", toX, row.y() + REPLY_OFFSET, fromX, row.y() + REPLY_OFFSET);
        }
    }

    /** A message between servers begins at the arrival that caused it, so two that cross are drawn crossing. */
    private int sentY(Row row) {
        for (int position = 0; position < row.step.place().position(); position++) {
            if (journal.get(position) instanceof Event.Send send
                    && send.id() == row.step.place().messages().getFirst()
                    && !send.src().startsWith("c")
                    && !send.dest().startsWith("c")) {
                return causeY(send, position).orElse(Math.min(yOf(position), row.y()));
            }
        }
        return row.y();
    }

    /** Empty if a timer has caused the message, or a step that is hidden. */
    private Optional<Integer> causeY(Event.Send send, int position) {
        if (send.attribution().cause() instanceof Cause.Arrival(long cause)) {
            for (Row row : rows.reversed()) {
                if (row.step.place().position() < position && row.step.place().messages().contains(cause)) {
                    boolean isReply = !row.step.wording().reply().isEmpty() && row.flow().from().contains(send.src());
                    return Optional.of(row.y() + (isReply ? REPLY_OFFSET : 0));
                }
            }
        }
        return Optional.empty();
    }

    /** An event without a row of its own is on the border between two rows. */
    private int yOf(int position) {
        return rows.stream()
                .filter(row -> row.step.place().position() >= position)
                .findFirst()
                .map(row -> row.step.place().position() == position ? row.y() : row.top)
                .orElse(bottom);
    }

    private Event eventOf(Row row) {
        return journal.get((int) row.step.place().position());
    }

    private int xOf(String lane) {
        return FIRST_LANE_X + lanes.indexOf(lane) * laneWidth;
    }

    private int textX() {
        return xOf(lanes.getLast()) + 26;
    }

    private int columns() {
        return (int) ((Svg.WIDTH - textX() - PADDING) / Svg.CHARACTER_WIDTH);
    }
}
