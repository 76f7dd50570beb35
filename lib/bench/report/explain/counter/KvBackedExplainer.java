package bench.report.explain.counter;

import module java.base;
import bench.base.text.Times;
import bench.check.Phrases;
import bench.history.Event;
import bench.history.Journal;
import bench.history.Op;
import bench.history.format.Json;
import bench.net.Service;
import bench.report.explain.RootCause;
import bench.report.explain.Run;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Finds how a counter lost an addition that nodes keep in a store: another write replaced it, the store refused it and
 * nobody tried again, or the node that was read had an old answer.
 */
final class KvBackedExplainer implements Journal {

    /** What is longer is no sum, but has several in it. */
    private static final int LONGEST_SUM = 20;

    /** So much the clocks of Maelstrom's journal and of its history may differ. */
    private static final long CLOCKS_DIFFER_NANOS = 20_000_000;

    /** The stores that may answer with an old value, and the advice for each. */
    private static final Map<String, String> STALE_STORES = Map.of("seq-kv", "stale", "lww-kv", "two-replicas");

    private final Run run;
    private final Op read;
    private final String reader;
    private final boolean onlyGrows;
    /** Requests without an answer yet, by node, store and msg_id. */
    private final Map<List<String>, Request> open = new HashMap<>();
    private final Map<Place, Change> newest = new HashMap<>();
    /** What each node has last seen of a place, by both. */
    private final Map<List<Object>, JsonNode> seen = new HashMap<>();
    /** The places that nodes take something from. What is only written may be there to refresh the store. */
    private final Set<Place> used = new HashSet<>();
    private final List<Replacement> replacements = new ArrayList<>();
    /** By node and time, how its requests for a change ended. */
    private final Map<String, NavigableMap<Long, Attempt>> attempts = new HashMap<>();
    /** By place and time, what the reader was answered. */
    private final Map<Place, NavigableMap<Long, Answer>> answers = new LinkedHashMap<>();

    private record Place(String store, JsonNode key) {
    }

    private record Request(long id, String node, String type, JsonNode body) {
    }

    private record Change(long nanos, String node, long id, JsonNode value) {
    }

    /** A write that did away with a change: one that its node had not seen, or a larger sum. */
    private record Replacement(Place place, Change old, Change young, boolean isUnseen) {
    }

    private record Attempt(long id, String store, String type, int error) {
    }

    private record Answer(long nanos, long id, JsonNode value) {
    }

    /** @param read the wrong one */
    KvBackedExplainer(Run run, Op read) {
        this.run = run;
        this.read = read;
        this.reader = run.nodeOf(read);
        this.onlyGrows = run.history.invocations().noneMatch(op -> op.f().equals("add")
                && op.value() instanceof Number delta && delta.longValue() < 0);
    }

    @Override
    public void record(long nanos, Event event) {
        if (event instanceof Event.Send(long id, String src, String dest, String text, _) 
                && nanos <= read.time() + CLOCKS_DIFFER_NANOS) {
            if (Service.NAMES.contains(dest)) {
                JsonNode body = JsonMapper.shared().readTree(text);
                open.put(List.of(src, dest, body.path("msg_id").toString()),
                        new Request(id, src, body.path("type").asString(""), body));
            } else if (Service.NAMES.contains(src)) {
                JsonNode body = JsonMapper.shared().readTree(text);
                Request request = open.remove(List.of(dest, src, body.path("in_reply_to").toString()));
                if (request != null && request.body.has("key")) {
                    end(nanos, id, new Place(src, request.body.get("key")), request, body);
                }
            }
        }
    }

    private void end(long nanos, long id, Place place, Request request, JsonNode reply) {
        int error = reply.path("code").asInt(0);
        if (request.type.equals("read")) {
            JsonNode value = reply.path("value"); // missing if there is no such key
            used.add(place);
            seen.put(List.of(request.node, place), value);
            if (request.node.equals(reader)) {
                answers.computeIfAbsent(place, _ -> new TreeMap<>()).put(nanos, new Answer(nanos, id, value));
            }
            return;
        }
        attempts.computeIfAbsent(request.node, _ -> new TreeMap<>())
                .put(nanos, new Attempt(request.id, place.store, request.type, error));
        boolean isCas = request.type.equals("cas");
        if (error == 0 && !(isCas && request.body.path("from").equals(request.body.path("to")))) {
            change(place, isCas, new Change(nanos, request.node, request.id,
                    request.body.path(isCas ? "to" : "value")));
        }
    }

    private void change(Place place, boolean isCas, Change young) {
        Change old = newest.put(place, young);
        JsonNode known = seen.put(List.of(young.node, place), young.value);
        if (isCas) {
            used.add(place);
        } else if (old != null && !old.value.equals(young.value)) {
            boolean isUnseen = !old.node.equals(young.node) && !old.value.equals(known);
            boolean isSmaller = onlyGrows && old.value.isNumber() && young.value.isNumber()
                    && young.value.asDouble() < old.value.asDouble();
            if (isUnseen || isSmaller) {
                replacements.add(new Replacement(place, old, young, isUnseen));
            }
        }
    }

    /**
     * Why so much is missing.
     *
     * @param isStored whether another node read the right sum, so that the store has it
     */
    Optional<RootCause> cause(long missing, boolean isStored) {
        return isStored ? oldAnswer() : replaced().or(() -> dropped(missing)).or(this::oldAnswer);
    }

    private Optional<RootCause> replaced() {
        return replacements.stream().filter(each -> used.contains(each.place)).findFirst().map(each -> {
            Change old = each.old;
            Change young = each.young;
            return new RootCause(List.of(
                    "At %s %s wrote %s to %s.".formatted(
                            Times.seconds(young.nanos), young.node, brief(young.value), each.place.store),
                    "That replaced %s, which %s had written at %s%s.".formatted(brief(old.value),
                            old.node.equals(young.node) ? "it" : old.node, Times.seconds(old.nanos),
                            each.isUnseen ? " and %s had not seen".formatted(young.node) : "")),
                    List.of(young.id, old.id), "replaced");
        });
    }

    /** Additions whose node was refused its last change before it acknowledged them, if they make what is missing. */
    private Optional<RootCause> dropped(long missing) {
        List<Op> dropped = run.history.clientOps().filter(op -> op.f().equals("add") && op.isOk()
                && op.index() < read.index() && refusal(op).isPresent()).toList();
        if (dropped.isEmpty() || dropped.stream().mapToLong(WrongTotal::delta).sum() != missing) {
            return Optional.empty();
        }
        Op first = dropped.getFirst();
        Map.Entry<Long, Attempt> end = refusal(first).orElseThrow();
        Attempt refused = end.getValue();
        return Optional.of(new RootCause(List.of(
                "At %s %s refused the %s of %s with error %d, and %4$s did not try again.".formatted(
                        Times.seconds(end.getKey()), refused.store, refused.type, run.nodeOf(first), refused.error),
                "So its addition of %d is missing, acknowledged at %s%s.".formatted(WrongTotal.delta(first),
                        Times.seconds(first.time()), dropped.size() == 1 ? ""
                                : ", and %d more like it".formatted(dropped.size() - 1))),
                List.of(refused.id), "not-retried"));
    }

    private Optional<Map.Entry<Long, Attempt>> refusal(Op addition) {
        return Optional.ofNullable(attempts.getOrDefault(run.nodeOf(addition), new TreeMap<>())
                .floorEntry(addition.time())).filter(last -> last.getValue().error != 0
                && last.getKey() >= run.history.invocationOf(addition).time());
    }

    /** The reader's answer that is not what the store had by the end of the read. */
    private Optional<RootCause> oldAnswer() {
        return answers.keySet().stream().filter(newest::containsKey)
                .filter(place -> !newest.get(place).value.equals(last(place).value))
                .max(Comparator.comparingLong(place -> last(place).nanos))
                .map(place -> oldAnswer(place, last(place), newest.get(place)));
    }

    /** The last answer before the read ended. If none came while it lasted, it may have come a little later. */
    private Answer last(Place place) {
        Map.Entry<Long, Answer> exact = answers.get(place).floorEntry(read.time());
        return exact != null && exact.getKey() >= run.history.invocationOf(read).time() ? exact.getValue()
                : answers.get(place).lastEntry().getValue();
    }

    private RootCause oldAnswer(Place place, Answer answer, Change change) {
        boolean isAsked = answer.nanos >= run.history.invocationOf(read).time() - CLOCKS_DIFFER_NANOS;
        String since = "The newest value was %s, which %s had written at %s.".formatted(brief(change.value),
                change.node, Times.seconds(change.nanos));
        List<Long> messages = List.of(answer.id, change.id);
        return isAsked && change.nanos < answer.nanos
                ? new RootCause(List.of("At %s %s answered %s with an old value, %s.".formatted(
                        Times.seconds(answer.nanos), place.store, reader, brief(answer.value)), since),
                        messages, STALE_STORES.get(place.store))
                : new RootCause(List.of("%s had last asked %s at %s, and got %s.".formatted(reader, place.store,
                        Times.seconds(answer.nanos), brief(answer.value)), since), messages,
                        isAsked ? null : "not-asked");
    }

    private static String brief(JsonNode value) {
        String text = value.isMissingNode() ? "nothing" : Phrases.brief(Json.read(value));
        return text.length() <= LONGEST_SUM ? text : "its sums";
    }
}
