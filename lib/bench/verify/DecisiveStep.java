package bench.verify;

import module java.base;
import bench.base.Version;
import bench.base.text.Times;
import bench.history.Body;
import bench.history.Event;
import bench.history.Op;
import bench.history.format.Json;
import bench.history.format.ValueText;
import bench.net.Message;
import bench.report.explain.ExplanationFile;
import bench.scenario.Steps;
import bench.search.why.NoReturn;
import bench.search.why.NoReturn.Chance;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The step after which a run is bound to fail, if there is one. This is the answer of {@code maelstrom why}, as a
 * sentence and as a file for the report.
 *
 * @param answer when that step happens, and how many continuations of the run fail before and after it
 * @param steps  the events of the run, in which that moment can be looked up
 */
public record DecisiveStep(NoReturn.Answer answer, Steps steps) {

    /** The most characters of a message's body in the sentence. */
    private static final int MAX_BODY_LENGTH = 100;

    /** Whether some step makes the failure more likely than it was before. */
    public boolean isFound() {
        return !answer.isCertainFromTheStart() && answer.after().failures() > answer.before().failures();
    }

    /** Returns the answer, which has two lines if it names a step, and otherwise one. */
    public List<String> lines() {
        if (answer.isCertainFromTheStart()) {
            return List.of("No single step decides it. Every continuation fails: no fault or late message is needed.");
        }
        if (!isFound()) {
            return List.of("No single step decides it: there is no moment after which the run fails more often.");
        }
        Chance after = answer.after();
        Optional<Event> event = steps.at(after.nanos()).stream().min(Comparator.comparingInt(DecisiveStep::rank));
        String step = event.map(this::describe).orElse("the run began");
        String chance = "%d of %d continuations fail; a moment before, %d.".formatted(
                after.failures(), after.futures(), answer.before().failures());
        return List.of("At %s s, when %s,".formatted(Times.exact(after.nanos()), step), chance);
    }

    /**
     * Writes {@code why.json} for the report: the sentence that the console shows, and the chance of failure over time.
     * A chance is a moment in nanoseconds, like in the history, and how many of the continuations from there fail.
     */
    public void write(Path folder) throws IOException {
        ObjectNode json = JsonMapper.shared().createObjectNode().put(Version.FIELD, Version.FILES);
        json.put("futures", answer.after().futures());
        var chances = json.putArray("chances");
        answer.chances().forEach(chance -> put(chances.addObject(), chance));
        put(json.putObject("before"), answer.before());
        put(json.putObject("after"), answer.after());
        json.put("sentence", String.join(" ", lines()));
        Files.writeString(folder.resolve(ExplanationFile.WHY_FILE), json.toPrettyString() + "\n");
    }

    private static void put(ObjectNode json, Chance chance) {
        json.put("nanos", chance.nanos()).put("failures", chance.failures());
    }

    /** Ranks the events of one moment. The lowest is named: a fault comes before what nodes and clients do. */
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

    /** Returns the event as a clause that follows "when". */
    private String describe(Event event) {
        return switch (event) {
            case Event.Lost(long id, String src, String dest, Event.Loss why) ->
                    "the message from %s to %s was lost%s: %s".formatted(src, dest, cause(why, dest), body(id));
            case Event.Late(long id, String src, String dest, _) ->
                    "the message from %s to %s was late: %s".formatted(src, dest, body(id));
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
                    body(id));
            case Event.Send(long id, String src, String dest, _, _, _, _) -> "%s sent %s: %s".formatted(src, dest,
                    body(id));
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

    private String body(long id) {
        Body body = steps.body(id);
        if (body.length() <= MAX_BODY_LENGTH) {
            return body.text();
        }
        List<Object> mustStayVisible = List.of(body.type());
        return new ValueText(mustStayVisible).shorten(body.json(), MAX_BODY_LENGTH);
    }
}
