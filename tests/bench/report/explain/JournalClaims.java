import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import module java.base;
import bench.base.text.Times;
import bench.history.Event;
import bench.history.Op;
import bench.history.Partition;
import bench.report.explain.Explanation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Checks an explanation against the raw events of its run, and uses none of the explainers' code. Every time in it must
 * be that of an event, the sentences listed here must be true, and its advice must have a premise here that holds.
 */
final class JournalClaims {

    private static final Pattern TIME = Pattern.compile("\\b[Aa]t ([\\d.]+ s)\\b");
    private static final Pattern NODE = Pattern.compile("n\\d+");

    private final List<Specimen.Timed> events;
    private final Set<String> times = new HashSet<>();
    private final Map<Long, Message> messages = new LinkedHashMap<>();
    private final Map<Integer, Event.Operation> operations = new TreeMap<>();

    /** A message and its fate. */
    private static final class Message {
        private final long nanos;
        private final Event.Send send;
        private final List<Long> arrivals = new ArrayList<>();
        private Event.Cause loss;

        private Message(long nanos, Event.Send send) {
            this.nanos = nanos;
            this.send = send;
        }

        private JsonNode body() {
            return JsonMapper.shared().readTree(send.body());
        }

        private boolean mentions(String value) {
            return send.body().contains(value)
                    && Pattern.compile("(?<![\\w.\"])" + Pattern.quote(value) + "(?![\\w.\"])")
                            .matcher(send.body().replaceAll("\"(msg_id|in_reply_to)\":\\d+", "")).find();
        }
    }

    JournalClaims(List<Specimen.Timed> events) {
        this.events = events;
        for (Specimen.Timed each : events) {
            switch (each.event()) {
                case Event.Send send -> messages.put(send.id(), new Message(each.nanos(), send));
                case Event.Recv recv -> messages.get(recv.id()).arrivals.add(each.nanos());
                case Event.Lost lost -> messages.get(lost.id()).loss = lost.why();
                case Event.Operation operation -> operations.put(operation.op().index(), operation);
                default -> { }
            }
        }
        events.stream().mapToLong(Specimen.Timed::nanos).distinct().forEach(nanos -> times.add(Times.seconds(nanos)));
    }

    void check(Explanation story) {
        assertTrue(messages.keySet().containsAll(story.finding().messages()), story::toString);
        Map<String, Predicate<Matcher>> sentences = sentences(story);
        for (String line : story.text()) {
            TIME.matcher(line).results().forEach(time -> assertTrue(times.contains(time.group(1)), line));
            sentences.forEach((sentence, isTrue) -> {
                Matcher claim = Pattern.compile(sentence).matcher(line);
                assertTrue(!claim.find() || isTrue.test(claim), () -> line + " in " + story);
            });
        }
        story.advice().name().ifPresent(name -> assertTrue(premiseHolds(name, story), () -> name + " in " + story));
    }

    private Map<String, Predicate<Matcher>> sentences(Explanation story) {
        String value = story.value();
        Map<String, Predicate<Matcher>> claims = new HashMap<>();
        claims.put("never sent each other a message", _ -> between("n\\d+", "n\\d+").findAny().isEmpty());
        claims.put("No node sent (.*) a message with (.*) in it", said -> nodes(said.group(1)).allMatch(node ->
                between("[^c].*", node).noneMatch(message -> message.mentions(said.group(2)))));
        claims.put("At the end (.*) ha(?:s|ve) it; (.*?)(?:, which .*,)? do(?:es)? not", said ->
                nodes(said.group(1)).allMatch(node -> hasAtTheEnd(node, value))
                        && nodes(said.group(2)).noneMatch(node -> hasAtTheEnd(node, value)));
        claims.put("(n\\d+), which was partitioned from (n\\d+) \\(\\S+ to (.* s)\\)", said ->
                wasPartitioned(said.group(2), said.group(1)) && partitionEndedAt(said.group(3)));
        claims.put("the partition ended at (.* s)", said -> partitionEndedAt(said.group(1)));
        claims.put("dropped by the partition", _ -> clues(story).anyMatch(each -> each.loss == Event.Cause.CUT));
        claims.put("(n\\d+) was killed at ([\\d.]+ s)", said -> events.stream().anyMatch(each ->
                isKill(each.event(), said.group(1)) && Times.seconds(each.nanos()).equals(said.group(2))));
        claims.put("(n\\d+) got a message with (.*) in it from (n\\d+) at ([\\d.]+ s)", said ->
                between(said.group(3), said.group(1)).filter(message -> message.mentions(said.group(2)))
                        .flatMap(message -> message.arrivals.stream()).map(Times::seconds)
                        .anyMatch(said.group(4)::equals));
        claims.put("After (.* s), (n\\d+) sent (other nodes|n\\d+) nothing except replies", said ->
                between(said.group(2), said.group(3).replace("other nodes", "n\\d+"))
                        .filter(message -> !message.body().has("in_reply_to")).reduce((_, last) -> last)
                        .filter(last -> Times.seconds(last.nanos).equals(said.group(1))).isPresent());
        claims.put("^(?:At the end|In that quiet period) (n\\d+ read .*)\\.", said ->
                Stream.of(said.group(1).split(", | and ")).allMatch(finalReadsBeside(story)::contains));
        claims.put("every node read (\\S+)\\.", said -> operations.values().stream().map(Event.Operation::node)
                .filter(Objects::nonNull).distinct().map(node -> node + " read " + said.group(1))
                .allMatch(finalReadsBeside(story)::contains));
        claims.put("^The counter is .*: at the end", _ -> operations.values().stream().noneMatch(each ->
                each.op().f().equals("add") && each.op().index() > story.finding().operations().getFirst()));
        claims.put("(n\\d+) logged at [\\d.]+ s .possibly unrelated.: ", said -> events.stream().anyMatch(each ->
                each.event() instanceof Event.Log log && log.node().equals(said.group(1))));
        return claims;
    }

    private boolean premiseHolds(String advice, Explanation story) {
        List<Message> clues = clues(story).toList();
        List<Event.Operation> shown = story.finding().operations().stream().map(operations::get).toList();
        long nodesShown = shown.stream().map(Event.Operation::node).distinct().count();
        String value = story.value();
        return switch (advice) {
            case "untold" -> between("n\\d+", "[^c].*").findAny().isEmpty();
            case "not-passed-on", "not-told", "late" -> clues.stream().allMatch(each -> each.loss == null);
            case "arrived" -> shown.getFirst().op().isOk() && (!hasAtTheEnd(shown.getFirst().node(), value)
                    || clues.stream().anyMatch(each -> each.mentions(value) && !each.arrivals.isEmpty()
                            && !hasAtTheEnd(each.send.dest(), value)));
            case "kept-too-late", "forgotten", "killed-key" ->
                    events.stream().anyMatch(each -> isKill(each.event(), null));
            case "own-store" -> nodesShown == 2 && events.stream().noneMatch(each -> isKill(each.event(), null));
            case "told-once" -> clues.stream().anyMatch(each -> each.loss != null && copiesOf(each) == 1);
            case "gave-up" -> clues.stream().anyMatch(each -> each.loss != null
                    && between(each.send.src(), each.send.dest()).filter(other -> other.loss != null).count() > 1);
            case "retries-on-request" -> writesAfter(clues.getLast()) == 0 && clues.getLast().loss != null;
            case "fell-silent" -> clues.stream().anyMatch(each -> writesAfter(each) > 1);
            case "stale" -> isOutdated(clues.getFirst(), clues.getLast());
            case "not-asked" -> clues.getFirst().nanos < shown.getFirst().op().time()
                    && !clues.getFirst().body().path("value").equals(written(clues.getLast()));
            case "two-replicas" -> between("n\\d+", "lww-kv").findAny().isPresent();
            case "replaced" -> clues.getFirst().body().path("type").asString().equals("write")
                    && clues.getFirst().body().get("key").equals(clues.getLast().body().get("key"))
                    && !written(clues.getFirst()).equals(written(clues.getLast()));
            case "not-retried" -> between(clues.getFirst().send.dest(), clues.getFirst().send.src()).anyMatch(reply ->
                    reply.body().has("code")
                            && reply.body().get("in_reply_to").equals(clues.getFirst().body().get("msg_id")));
            case "counted-twice" -> clues.stream().mapToInt(each -> each.arrivals.size()).sum() > 1;
            case "merged", "apply-at-once", "passed-on" -> !clues.getFirst().arrivals.isEmpty();
            case "in-pieces" -> clues.size() == 2 && clues.getFirst().send.dest().equals(clues.getLast().send.dest());
            case "overtaken" -> clues.getFirst().send.id() < clues.getLast().send.id()
                    && clues.getFirst().arrivals.getFirst() > clues.getLast().arrivals.getFirst();
            case "string-key" -> clues.getFirst().send.body().contains("\"" + value + "\":");
            case "last-arrival-wins" -> !clues.isEmpty() && clues.stream().noneMatch(each -> each.arrivals.isEmpty());
            case "interleaved", "left-out" -> shown.size() > 1;
            case "two-counts" -> nodesShown > 1;
            case "wrong-promise" -> shown.getFirst().op().isFail();
            case "cas" -> wasRequested(shown.getLast().op());
            case "silence" -> between(shown.getFirst().node(), shown.getFirst().client())
                    .noneMatch(reply -> reply.nanos <= shown.getFirst().op().time()
                            && reply.nanos > lastRequestOf(shown.getFirst()));
            case "own-error", "exception", "unanswered" -> between("n\\d+", "c\\d+")
                    .anyMatch(reply -> reply.body().has("code")) || hasLog();
            default -> fail("No premise is checked for the advice " + advice + " in " + story);
        };
    }

    private Stream<Message> clues(Explanation story) {
        return story.finding().messages().stream().map(messages::get);
    }

    private Stream<Message> between(String src, String dest) {
        Predicate<String> isSender = Pattern.compile(src).asMatchPredicate();
        Predicate<String> isReceiver = Pattern.compile(dest).asMatchPredicate();
        return messages.values().stream()
                .filter(message -> isReceiver.test(message.send.dest()) && isSender.test(message.send.src()));
    }

    private static Stream<String> nodes(String list) {
        return NODE.matcher(list).results().map(MatchResult::group);
    }

    /** How many messages with the same content went the same way, from this one on, before any of them arrived. */
    private long copiesOf(Message lost) {
        UnaryOperator<String> content = body -> body.replaceAll(",?\"msg_id\":\\d+", "");
        return between(lost.send.src(), lost.send.dest()).filter(other -> other.send.id() >= lost.send.id())
                .filter(other -> content.apply(other.send.body()).equals(content.apply(lost.send.body())))
                .takeWhile(other -> other.loss != null).count();
    }

    private long writesAfter(Message message) {
        return between("c\\d+", message.send.src()).filter(request -> request.nanos > message.nanos)
                .filter(request -> request.send.body().matches(".*\"(broadcast|w|append|element|delta\":-?[1-9]).*"))
                .count();
    }

    private long lastRequestOf(Event.Operation end) {
        return between(end.client(), end.node()).mapToLong(request -> request.nanos)
                .filter(nanos -> nanos < end.op().time()).max().orElseThrow();
    }

    private static JsonNode written(Message change) {
        return change.body().path(change.body().has("to") ? "to" : "value");
    }

    /** Whether seq-kv answered with another value than the one that it had accepted before. */
    private static boolean isOutdated(Message answer, Message change) {
        return answer.send.src().equals("seq-kv") && change.arrivals.getFirst() <= answer.nanos
                && !answer.body().path("value").equals(written(change));
    }

    /** Whether another request wanted to write the value that this cas, [key [from to]], expected. */
    private boolean wasRequested(Op cas) {
        List<?> call = (List<?>) cas.value();
        String expected = ((List<?>) call.getLast()).getFirst().toString();
        return between("c\\d+", "n\\d+").anyMatch(request -> request.nanos < cas.time()
                && request.body().path("key").toString().equals(call.getFirst().toString())
                && written(request).toString().equals(expected));
    }

    private boolean hasAtTheEnd(String node, String value) {
        return operations.values().stream()
                .filter(each -> node.equals(each.node()) && each.op().isOk() && each.op().f().equals("read"))
                .reduce((_, last) -> last).stream().flatMap(last -> ((Collection<?>) last.op().value()).stream())
                .anyMatch(element -> element.toString().equals(value));
    }

    /** The final reads that no addition separates from the explained one, such as {@code n0 read 7}. */
    private Set<String> finalReadsBeside(Explanation story) {
        Set<String> reads = new HashSet<>();
        for (Event.Operation each : operations.values()) {
            if (each.op().f().equals("add") && each.op().isInvoke()) {
                if (each.op().index() > story.finding().operations().getFirst()) {
                    break;
                }
                reads.clear();
            } else if (each.op().isFinal() && each.op().isOk()) {
                reads.add(each.node() + " read " + each.op().value());
            }
        }
        return reads;
    }

    private boolean wasPartitioned(String src, String dest) {
        return events.stream().anyMatch(each -> each.event() instanceof Event.Fault(_, _, Partition partition)
                && partition.drops(src, dest));
    }

    private boolean partitionEndedAt(String time) {
        return events.stream().anyMatch(each -> each.event() instanceof Event.Fault(String fault, boolean begins, _)
                && fault.equals("partition") && !begins && Times.seconds(each.nanos()).equals(time));
    }

    /** @param node null for any */
    private static boolean isKill(Event event, String node) {
        return event instanceof Event.Fault fault && fault.begins() && fault.fault().equals("kill")
                && (node == null || fault.target().nodes().contains(node));
    }

    private boolean hasLog() {
        return events.stream().anyMatch(each -> each.event() instanceof Event.Log);
    }
}
