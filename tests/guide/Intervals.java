import module java.base;
import bench.history.Event;
import bench.net.Service;
import tools.jackson.databind.JsonNode;

/**
 * Draws the calls on one key of a store as intervals from request to reply, above the value that a single copy would
 * have. The axis has the order of the events, not their distances.
 */
final class Intervals {

    private static final int LEFT = 100;
    private static final int RIGHT = Svg.WIDTH - 16;
    private static final int ROW_HEIGHT = 64;
    private static final String NO_VALUE = "nothing";

    private final Svg svg = new Svg();

    /** The requests to the store, their arrivals, and the arrivals of the replies. */
    private final List<Event> axis = new ArrayList<>();

    private final Map<Long, Event.Send> replies = new HashMap<>(); // by their requests
    private final List<Event.Send> requests = new ArrayList<>();

    private Intervals(List<Event> journal) {
        for (Event event : journal) {
            if (event instanceof Event.Send send && Service.NAMES.contains(send.dest())) {
                requests.add(send);
                axis.add(send);
            } else if (event instanceof Event.Send send && Service.NAMES.contains(send.src())) {
                replies.put(send.request().orElseThrow(), send);
            } else if (event instanceof Event.Recv(_, String src, String dest)
                    && (Service.NAMES.contains(src) || Service.NAMES.contains(dest))) {
                axis.add(event);
            }
        }
    }

    static String draw(List<Event> journal) {
        return new Intervals(journal).draw();
    }

    private String draw() {
        List<String> nodes = requests.stream().map(Event.Send::src).distinct().sorted().toList();
        nodes.forEach(node -> svg.text("bold", 12, (nodes.indexOf(node) + 1) * ROW_HEIGHT + 4, node));
        int copyY = (nodes.size() + 1) * ROW_HEIGHT;
        String value = NO_VALUE;
        int valueX = LEFT;
        for (Event.Send request : requests.stream().sorted(Comparator.comparingInt(this::arrivalX)).toList()) {
            int y = (nodes.indexOf(request.src()) + 1) * ROW_HEIGHT;
            JsonNode body = request.body().json();
            JsonNode reply = replies.get(request.id()).body().json();
            if (body.get("type").asString().equals("read")) {
                String found = reply.path("value").asString(NO_VALUE);
                drawCall(request, y, "reads " + found, found.equals(value) ? "" : "bad");
            } else if (!reply.has("code")) {
                drawValue(value, valueX, arrivalX(request), copyY);
                value = body.get(body.has("to") ? "to" : "value").asString();
                valueX = arrivalX(request);
                drawCall(request, y, "stores " + value, "accent");
                svg.path("accent dashed", "M%d %dV%d", valueX, y, copyY - 14);
            } else {
                drawCall(request, y, "is refused", "");
            }
        }
        drawValue(value, valueX, RIGHT, copyY);
        svg.text("bold", 12, copyY + 4, "the value");
        svg.text("dim", 12, 22, "A line runs from a request to its reply. At the dot, the call takes effect.");
        svg.arrow("dim", LEFT, copyY + 34, RIGHT, copyY + 34);
        svg.text("dim end", RIGHT, copyY + 54, "real time, not to scale");
        return svg.finish(copyY + 66);
    }

    private void drawCall(Event.Send request, int y, String text, String style) {
        int begin = xOf(request);
        int end = arrivalX(replies.get(request.id()));
        svg.path(style, "M%d %dv14m0-7H%dm0-7v14", begin, y - 7, end);
        svg.text(style + " middle", (begin + end) / 2, y - 14, text);
        if (style.equals("bad")) {
            svg.text("bad bold middle", (begin + end) / 2, y + 24, "✗ no instant fits");
        } else {
            svg.dot(style, arrivalX(request), y);
        }
    }

    private void drawValue(String value, int begin, int end, int y) {
        svg.box(value.equals(NO_VALUE) ? "dim shade" : "accent shade", begin, y - 14, end - begin, 28);
        svg.text("bold middle", (begin + end) / 2, y + 4, value);
    }

    private int arrivalX(Event.Send send) {
        return xOf(new Event.Recv(send.id(), send.src(), send.dest()));
    }

    private int xOf(Event event) {
        return LEFT + (RIGHT - LEFT) * (2 * axis.indexOf(event) + 1) / (2 * axis.size());
    }
}
