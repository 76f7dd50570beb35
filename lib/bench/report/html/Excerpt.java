package bench.report.html;

import module java.base;
import bench.base.text.Nouns;
import bench.history.Body;
import bench.history.Event;
import bench.history.Header;
import bench.history.Journal;
import bench.history.Op;
import bench.history.format.Json;
import bench.history.format.Keyword;
import bench.history.format.ValueText;
import bench.net.Message;
import bench.report.explain.Explanations;
import bench.report.explain.Run;
import bench.report.index.LinkedMessage;
import bench.report.index.RunIndex;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Selects what the page shows of a journal that is too large. Log lines get a tenth of the page, and long values of
 * operations are cut. To make the messages fit, it leaves out long replies to clients, then all long bodies, and then
 * messages between nodes. Of these it keeps a sample, all lost messages, the hops of slow values, and all messages
 * around the operations of a story. It counts what it leaves out, so that the page's totals stay right.
 */
final class Excerpt {

    private static final int LONG_BODY = 300;
    private static final int MOST_CHARACTERS = 300;
    private static final long AROUND_NANOS = 1_000_000_000;
    private static final long SECOND_NANOS = 1_000_000_000;
    /** The approximate size of an event's lines without its text. */
    private static final int EVENT_BYTES = 150;
    private static final int SHARE_OF_LOGS = 10;
    private static final JsonMapper JSON = JsonMapper.shared();

    private final RunIndex index;
    private final long mostLogBytes;
    private final Set<Integer> marks = new HashSet<>();
    private final List<Long> markedNanos = new ArrayList<>();
    /** The messages that are lost, that a story or the profile names, or that the cluster view needs. */
    private final Set<Long> kept = new HashSet<>();
    private final Map<Kind, Integer> left = new TreeMap<>(
            Comparator.comparing(Kind::second).thenComparing(Kind::type).thenComparing(Kind::src));
    private long toClients;
    private long longBodies;
    private long messages;
    private long logLines;
    private long logBytes;
    /** Of all messages if long replies to clients are short, if all long bodies are, and of those between servers. */
    private long bytesWithShortAnswers;
    private long bytesWithShortBodies;
    private long serverBytes;
    private long operationBytes;
    private boolean shortensAll;
    private long keepsOneIn = 1;

    /** The key by which omitted messages are counted. */
    private record Kind(long second, String type, String src) {}

    /** Decides what to leave out. */
    Excerpt(Run run, Explanations findings, JsonNode profile, long maxBytes) {
        this.index = run.index;
        this.mostLogBytes = maxBytes / SHARE_OF_LOGS;
        kept.addAll(hops(profile));
        kept.addAll(run.propagation().firstArrivalMessageIds());
        findings.problems().forEach(story -> {
            marks.addAll(story.finding().operations());
            kept.addAll(story.finding().messages());
            kept.addAll(story.trace().messages());
        });
        index.messages().forEach(this::measure);
        index.operations().forEach(this::measure);
        long forMessages = maxBytes - operationBytes - Math.min(index.logSize(EVENT_BYTES), mostLogBytes);
        shortensAll = bytesWithShortAnswers > forMessages;
        if (shortensAll && bytesWithShortBodies > forMessages) {
            long forServers = Math.max(maxBytes / 10, forMessages - (bytesWithShortBodies - serverBytes));
            keepsOneIn = Math.ceilDiv(serverBytes, forServers);
        }
    }

    /** The messages that have carried the slow values of a profile. */
    private static List<Long> hops(JsonNode profile) {
        return Stream.concat(Stream.of(profile.path("median-value")), profile.path("slowest-values").valueStream())
                .flatMap(route -> route.path("hops").valueStream()).map(hop -> hop.path("message").asLong()).toList();
    }

    private void measure(LinkedMessage message) {
        int whole = EVENT_BYTES + message.bytes();
        int shortened = EVENT_BYTES + Math.min(LONG_BODY, message.bytes());
        bytesWithShortAnswers += Message.isClient(message.dest()) ? shortened : whole;
        bytesWithShortBodies += shortened;
        serverBytes += message.isBetweenServers() ? shortened : 0;
        if (message.fate() instanceof LinkedMessage.Lost) {
            kept.add(message.id());
        }
    }

    private void measure(RunIndex.Timed<Event.Operation> operation) {
        operationBytes += EVENT_BYTES + Json.write(shorten(operation.event()).op().value()).length();
        if (marks.contains(operation.event().op().index())) {
            markedNanos.add(operation.moment().nanos());
        }
    }

    /** Returns what the page will show, and what is left out. Call it only once, because it counts as it copies. */
    EmbeddedJournal embed() throws IOException {
        byte[] gzip = EmbeddedJournal.compress(this::copy);
        List<Map<Keyword, Object>> omitted = new ArrayList<>();
        left.forEach((kind, count) -> omitted.add(
                Keyword.map("second", kind.second(), "type", kind.type(), "src", kind.src(), "count", count)));
        return new EmbeddedJournal(gzip, describeLeftOut(), omitted);
    }

    private void copy(Journal page) {
        Set<Long> leftOut = new HashSet<>();
        index.replay((nanos, event) -> {
            switch (event) {
                case Event.Send send when leavesOut(send, nanos) -> {
                    leftOut.add(send.id());
                    messages++;
                    left.merge(new Kind(nanos / SECOND_NANOS, type(send), send.src()), 1, Integer::sum);
                }
                case Event.Send send -> page.record(nanos, shorten(send));
                case Event.Recv recv when leftOut.contains(recv.id()) -> { }
                case Event.Lost lost when leftOut.contains(lost.id()) -> { } // another copy of it has arrived
                case Event.Operation operation -> page.record(nanos, shorten(operation));
                case Event.Log log when leavesOut(log) -> logLines++;
                default -> page.record(nanos, event);
            }
        });
    }

    private List<String> describeLeftOut() {
        List<String> words = new ArrayList<>();
        if (toClients > 0) {
            words.add("the content of " + Nouns.count(toClients, "long message") + " to clients");
        }
        if (longBodies > 0) {
            words.add("the content of " + Nouns.count(longBodies, "other long message"));
        }
        if (messages > 0) {
            words.add(Nouns.count(messages, "message") + (" between servers (it shows one in %d, all lost ones, and "
                    + "all within 1 s of an operation that an explanation refers to; the sums count all)")
                    .formatted(keepsOneIn));
        }
        if (logLines > 0) {
            words.add(Nouns.count(logLines, "line") + " that nodes logged");
        }
        return words;
    }

    private boolean leavesOut(Event.Send send, long nanos) {
        return isBetweenServers(send) && send.id() % keepsOneIn != 0 && !kept.contains(send.id())
                && markedNanos.stream().noneMatch(marked -> Math.abs(marked - nanos) <= AROUND_NANOS);
    }

    private boolean leavesOut(Event.Log log) {
        logBytes += EVENT_BYTES + log.line().length();
        return logBytes > mostLogBytes;
    }

    private static boolean isBetweenServers(Event.Send send) {
        return Message.isBetweenServers(send.src(), send.dest());
    }

    private Event.Send shorten(Event.Send send) {
        boolean toClient = Message.isClient(send.dest());
        if (send.body().length() <= LONG_BODY || !toClient && !shortensAll) {
            return send;
        }
        if (toClient) {
            toClients++;
        } else {
            longBodies++;
        }
        return send.withBody(outlineOf(send));
    }

    /** Returns a body with only the type of a message, its length, and the numbers and booleans that fit. */
    private Body outlineOf(Event.Send send) {
        ObjectNode outline = JSON.createObjectNode().put("type", type(send))
                .put("left out", "%,d characters".formatted(send.body().length()));
        for (Map.Entry<String, JsonNode> field : send.body().json().properties()) {
            String name = field.getKey();
            boolean isReservedName = Header.NAMES.contains(name) || outline.has(name);
            if (isReservedName || !ValueText.isNumberOrBoolean(field.getValue())) {
                continue;
            }
            outline.set(name, field.getValue());
            if (outline.toString().length() > LONG_BODY) {
                outline.remove(name);
                break;
            }
        }
        return Body.of(outline.toString());
    }

    private String type(Event.Send send) {
        return index.message(send.id()).type();
    }

    /** The operation with the first items of its value, as many as fit. A set stays a list, as the page needs it. */
    private static Event.Operation shorten(Event.Operation operation) {
        Op op = operation.op();
        List<?> items = op.value() instanceof List<?> list ? list : Arrays.asList(op.value());
        int shown = 0;
        for (int characters = 0; shown < items.size(); shown++) {
            characters += Json.write(items.get(shown)).length();
            if (characters > MOST_CHARACTERS) {
                break;
            }
        }
        if (shown == items.size()) {
            return operation;
        }
        List<Object> first = new ArrayList<>(items.subList(0, shown));
        first.add("… and %,d more".formatted(items.size() - shown));
        return new Event.Operation(new Op(op.index(), op.time(), op.type(), op.process(), op.f(), first, op.error(),
                op.flags()), operation.node(), operation.client());
    }
}
