import module java.base;
import bench.report.explain.Explanation;
import bench.report.explain.trace.Trace;

/** Draws two transactions, and the checker's reasons why each comes before the other. */
final class CycleDiagram {

    private static final Pattern REASON = Pattern.compile("(?:But )?(.*), so (T[12]) comes before (T[12])\\.");
    private static final int MIDDLE = Svg.WIDTH / 2;

    /** From the middle of the picture to that of a box. */
    private static final int DISTANCE = 220;

    private static final int BOX_WIDTH = 200;
    private static final int BOX_TOP = 96;
    private static final int LINE_HEIGHT = 20;

    private CycleDiagram() {}

    static String draw(Explanation cycle, Focus focus) {
        List<MatchResult> reasons = cycle.lines().stream().flatMap(line -> REASON.matcher(line).results()).toList();
        if (reasons.size() != 2) {
            throw new IllegalArgumentException("This is no cycle of two transactions: " + cycle.text());
        }
        List<List<String>> boxes = Stream.of("T1", "T2").map(name -> linesOf(name, cycle.trace(), focus)).toList();
        int height = Math.max(boxes.getFirst().size(), boxes.getLast().size()) * LINE_HEIGHT + 16;
        Svg svg = new Svg();
        for (int box = 0; box < 2; box++) {
            int x = MIDDLE + (box == 0 ? -DISTANCE : DISTANCE) - BOX_WIDTH / 2;
            svg.box("accent shade", x, BOX_TOP, BOX_WIDTH, height);
            for (int i = 0; i < boxes.get(box).size(); i++) {
                svg.text(i == 0 ? "bold" : "", x + 14, BOX_TOP + 22 + i * LINE_HEIGHT, boxes.get(box).get(i));
            }
        }
        for (MatchResult reason : reasons) {
            int sign = reason.group(2).equals("T1") ? -1 : 1; // T1's arrow begins on the left, and runs above
            int edge = sign < 0 ? BOX_TOP : BOX_TOP + height;
            int y = edge + sign * 36;
            svg.path("bad", "M%d %dV%dH%d", MIDDLE + sign * DISTANCE, edge, y, MIDDLE - sign * DISTANCE);
            svg.arrow("bad", MIDDLE - sign * DISTANCE, y, MIDDLE - sign * DISTANCE, edge);
            String order = reason.group(2) + " comes before " + reason.group(3);
            svg.text("bad bold middle", MIDDLE, y + 4 + sign * 14, order);
            svg.text("middle", MIDDLE, y + 4 + sign * 34, reason.group(1));
        }
        svg.text("bad bold middle", MIDDLE, BOX_TOP + height / 2 + 4, "✗ no order fits");
        return svg.finish(2 * BOX_TOP + height);
    }

    private static List<String> linesOf(String name, Trace trace, Focus focus) {
        Trace.Step step =
                trace.steps().stream()
                        .filter(each -> each.flow().orElseThrow().from().contains(name))
                        .findFirst()
                        .orElseThrow();
        String title = name + ", on " + step.flow().orElseThrow().to().getFirst();
        return Stream.concat(Stream.of(title), focus.readsAndWritesOf(step).stream()).toList();
    }
}
