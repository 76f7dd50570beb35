import module java.base;
import bench.course.Catalogue;

/** Plots messages against latency for designs of broadcast, with fly.io's limits. Both axes are logarithmic. */
final class CostPlot {

    static final List<String> LEVELS = List.of("3d", "3e");

    private static final int LEFT = 60;

    /** The designs are named to the right of the plot, where no line crosses their names. */
    private static final int RIGHT = 500;

    private static final int TOP = 40;
    private static final int BOTTOM = 520;
    private static final List<Integer> MILLIS = List.of(50, 100, 200, 500, 1_000, 2_000);
    private static final List<Integer> MESSAGES = List.of(1, 2, 5, 10, 20, 50);

    record Design(String name, double messagesPerOp, double medianMillis, double maxMillis) {}

    private CostPlot() {}

    static String draw(List<Design> designs) {
        Svg svg = new Svg();
        drawAxes(svg);
        LEVELS.forEach(level -> drawLimits(svg, level));
        for (Design design : designs) {
            int y = yOf(design.messagesPerOp);
            svg.dot("", xOf(design.medianMillis), y);
            svg.path("", "M%d %dH%dm0-5v10", xOf(design.medianMillis), y, xOf(design.maxMillis));
            svg.path("grid", "M%d %dH%d", xOf(design.maxMillis), y, RIGHT + 14);
            svg.text("", RIGHT + 20, y + 4, design.name);
        }
        svg.text("accent", 12, BOTTOM + 70, "A box has the limits of a level of the challenge. A design passes if");
        svg.text("accent", 12, BOTTOM + 88, "its maximum is in the box, and its median is left of the dashed line.");
        return svg.finish(BOTTOM + 102);
    }

    private static void drawAxes(Svg svg) {
        svg.path("dim", "M%d %dV%dH%d", LEFT, TOP, BOTTOM, RIGHT);
        for (int millis : MILLIS) {
            svg.path("dim", "M%d %dv5", xOf(millis), BOTTOM);
            svg.text("dim middle", xOf(millis), BOTTOM + 20, Integer.toString(millis));
        }
        for (int messages : MESSAGES) {
            svg.path("dim", "M%d %dh-5", LEFT, yOf(messages));
            svg.text("dim end", LEFT - 9, yOf(messages) + 4, Integer.toString(messages));
        }
        svg.text("bold", 12, 22, "server messages per operation");
        svg.text("bold middle", (LEFT + RIGHT) / 2, BOTTOM + 42, "latency in ms, from the median (dot) to the maximum");
    }

    private static void drawLimits(Svg svg, String level) {
        var limits = Catalogue.require(level).test().limits();
        int top = yOf(limits.maxMsgsPerOp());
        int right = xOf(limits.maxLatencyMillis());
        svg.box("accent faint", LEFT, top, right - LEFT, BOTTOM - top);
        svg.path("accent grid", "M%d %dH%dV%d", LEFT, top, right, BOTTOM);
        svg.path("accent dashed", "M%d %dV%d", xOf(limits.maxMedianMillis()), top, BOTTOM);
        svg.text("accent bold end", right, top - 4, "level " + level);
    }

    private static int xOf(double millis) {
        return scale(millis, MILLIS, LEFT, RIGHT);
    }

    private static int yOf(double messages) {
        return scale(messages, MESSAGES, BOTTOM, TOP);
    }

    private static int scale(double value, List<Integer> ticks, int begin, int end) {
        if (value < ticks.getFirst() || value > ticks.getLast()) {
            throw new IllegalArgumentException(value + " is outside the axis " + ticks);
        }
        double first = ticks.getFirst();
        return begin + (int) Math.round((end - begin) * Math.log(value / first) / Math.log(ticks.getLast() / first));
    }
}
