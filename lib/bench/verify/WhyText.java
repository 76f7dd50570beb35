package bench.verify;

import module java.base;
import bench.base.Version;
import bench.base.text.Times;
import bench.history.Event;
import bench.history.Op;
import bench.history.format.Json;
import bench.history.format.ValueText;
import bench.net.Header;
import bench.net.Message;
import bench.scenario.Steps;
import bench.search.why.NoReturn;
import bench.search.why.NoReturn.Chance;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Names the step after which a run is bound to fail, in a sentence and in a file for the report. */
public final class WhyText {

    private static final int LONGEST_BODY = 100;

    private WhyText() {
    }

    /** The answer in a sentence, which may have two lines. */
    public static String sentence(NoReturn.Answer answer, Steps steps) {
        Chance after = answer.after();
        if (answer.isCertainFromTheStart()) {
            return "Every continuation fails: no fault is needed, and no message has to be late.";
        } else if (after.failures() == answer.before().failures()) {
            return "No single step decides it: there is no moment after which the run fails more often.";
        }
        String step = steps.at(after.nanos()).isEmpty() ? "the run began"
                : describe(telling(steps.at(after.nanos())), steps);
        return "At %s s, when %s,\n%d of %d continuations fail; a moment before, %d.".formatted(
                Times.exact(after.nanos()), step, after.failures(), after.futures(), answer.before().failures());
    }

    /**
     * Writes {@code why.json} for the report: the sentence that the console shows, and the chance of failure over time.
     * A chance is a moment in nanoseconds, like in the history, and how many of the futures from there fail.
     */
    public static void write(Path folder, NoReturn.Answer answer, Steps steps) throws IOException {
        ObjectNode json = JsonMapper.shared().createObjectNode().put(Version.FIELD, Version.FILES);
        json.put("futures", answer.after().futures());
        var chances = json.putArray("chances");
        answer.chances().forEach(chance -> put(chances.addObject(), chance));
        put(json.putObject("before"), answer.before());
        put(json.putObject("after"), answer.after());
        json.put("sentence", sentence(answer, steps).replace('\n', ' '));
        Files.writeString(folder.resolve("why.json"), json.toPrettyString() + "\n");
    }

    private static void put(ObjectNode json, Chance chance) {
        json.put("nanos", chance.nanos()).put("failures", chance.failures());
    }

    // ---- a step in words ----

    /** The most telling of the events of one moment. */
    static Event telling(List<Event> events) {
        return events.stream().min(Comparator.comparingInt(WhyText::rank)).orElseThrow();
    }

    /** Faults come before what nodes and clients do. */
    private static int rank(Event event) {
        return switch (event) {
            case Event.Lost _, Event.Late _ -> 0;
            case Event.NodeChange _, Event.PowerLoss _ -> 1;
            case Event.Fault _ -> 2;
            case Event.Recv(_, String src, String dest) -> Message.isBetweenServers(src, dest) ? 3 : 5;
            case Event.Operation _ -> 4;
            case Event.Send _ -> 6;
            case Event.Log _ -> 7;
        };
    }

    /** The event as a clause to follow "when". */
    static String describe(Event event, Steps steps) {
        return switch (event) {
            case Event.Lost(long id, String src, String dest, Event.Loss why) ->
                    "the message from %s to %s was lost%s: %s".formatted(src, dest, cause(why, dest), body(id, steps));
            case Event.Late(long id, String src, String dest, _) ->
                    "the message from %s to %s was late: %s".formatted(src, dest, body(id, steps));
            case Event.NodeChange(String node, Event.State state, _) -> switch (state) {
                case STARTED -> node + " started";
                case KILLED -> node + " was killed";
                case PAUSED -> node + " was paused";
                case RESUMED -> node + " resumed";
                case DEAF -> node + " went deaf";
                case CRASHED -> node + " crashed";
            };
            case Event.PowerLoss loss -> "%s lost the end of its file %s".formatted(loss.node(), loss.file());
            case Event.Fault(_, String fault, boolean begins, _) ->
                    "the fault \"" + fault + "\" " + (begins ? "began" : "ended");
            case Event.Recv(long id, String src, String dest) -> "%s received from %s: %s".formatted(dest, src,
                    body(id, steps));
            case Event.Send(long id, String src, String dest, _, _, _, _) -> "%s sent %s: %s".formatted(src, dest,
                    body(id, steps));
            case Event.Operation(Op op, String node, _) -> "a client of %s %s %s %s".formatted(node,
                    op.isInvoke() ? "asked for" : "learned the outcome of", op.f(), Json.write(op.value()));
            case Event.Log(String node, String line, _, _) -> node + " logged " + line;
        };
    }

    private static String cause(Event.Loss why, String dest) {
        return switch (why) {
            case CUT -> " in the partition";
            case LOSS -> "";
            case DEAD -> ", because " + dest + " was dead";
        };
    }

    private static String body(long id, Steps steps) {
        String body = steps.body(id);
        if (body.length() <= LONGEST_BODY) {
            return body;
        }
        List<Object> mustStayVisible = List.of(Header.of(body).type());
        return new ValueText(mustStayVisible).shorten(Json.tree(body), LONGEST_BODY);
    }
}
