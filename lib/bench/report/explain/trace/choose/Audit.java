package bench.report.explain.trace.choose;

import module java.base;
import bench.check.ErrorSignature;
import bench.history.format.Json;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.MessageEntry;
import bench.report.explain.trace.timeline.Timeline;

/**
 * Chooses which requests of a run's audit a trace shows. The audit is the last phase of a run: after all operations,
 * the bench sends requests of its own to check the nodes' final state.
 *
 * <p>Some failures show only there: replicas that disagree about a key, or a cluster that never recovers. An audit can
 * have many requests, and the trace keeps only the few that prove the finding.
 */
final class Audit {

    /** For how long a trace shows what the nodes do once the faults have ended. Enough for a few usual timeouts. */
    private static final long SETTLING_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** The chosen requests and their replies, in order. */
    final List<MessageEntry> messages;

    /** If one request stands for many that the bench has repeated, its label, such as {@code try 2 of 60}. */
    final Map<Entry, String> tryLabels;

    private final Timeline timeline;

    private Audit(Timeline timeline, Collection<MessageEntry> chosenRequests, Map<Entry, String> tryLabels) {
        this.timeline = timeline;
        this.messages = withReplies(chosenRequests);
        this.tryLabels = tryLabels;
    }

    /** Returns an empty selection, which leaves nothing out of a trace. */
    static Audit none(Timeline timeline) {
        return new Audit(timeline, List.of(), Map.of());
    }

    /**
     * Chooses the last successful read of each of these keys on each node. A finding without keys is about a cluster
     * that is stuck, and gets one typical try of the request that the bench has repeated.
     */
    static Audit chooseFor(Timeline timeline, List<Object> keys) {
        List<MessageEntry> requests =
                MessageEntry.messagesIn(timeline.entries)
                        .filter(message -> isSentDuringAudit(message, timeline) && message.isClientRequest())
                        .toList();
        if (requests.isEmpty()) {
            return none(timeline);
        }
        if (!keys.isEmpty()) {
            return new Audit(timeline, new HashSet<>(lastReadsOf(keys, requests)), Map.of());
        }

        String client = requests.getLast().src;
        List<MessageEntry> tries = requests.stream().filter(request -> request.src.equals(client)).toList();
        MessageEntry typical = typicalTryAmong(tries);
        String label = "try %d of %d".formatted(tries.indexOf(typical) + 1, tries.size());
        return new Audit(timeline, List.of(typical), Map.of(typical, label));
    }

    private static List<MessageEntry> withReplies(Collection<MessageEntry> requests) {
        return requests.stream()
                .flatMap(request -> Stream.concat(Stream.of(request), request.reply().stream()))
                .sorted(Entry.IN_ORDER)
                .toList();
    }

    private static Collection<MessageEntry> lastReadsOf(List<Object> keys, List<MessageEntry> requests) {
        record KeyOnNode(Object key, String node) {}

        Map<KeyOnNode, MessageEntry> lastReads = new HashMap<>();
        for (MessageEntry request : requests) {
            boolean hasSucceeded = request.reply().isPresent() && !request.reply().get().isError();
            if (hasSucceeded) {
                keysOf(request)
                        .filter(keys::contains)
                        .forEach(key -> lastReads.put(new KeyOnNode(key, request.dest), request));
            }
        }
        return lastReads.values();
    }

    /** Returns the keys of a transaction, each step of which has the form {@code ["r", key, value]}. */
    private static Stream<Object> keysOf(MessageEntry request) {
        return request.body().path("txn").valueStream().map(step -> Json.read(step.path(1)));
    }

    /**
     * Returns an early try that has got the same answer as the last one. The trace can then end at that try. Later
     * tries would only add steps, because each of them may change the nodes.
     */
    private static MessageEntry typicalTryAmong(List<MessageEntry> tries) {
        MessageEntry last = tries.getLast();
        long settledNanos = tries.getFirst().nanos() + SETTLING_NANOS;
        return tries.stream()
                .filter(request -> request.nanos() >= settledNanos && request.dest.equals(last.dest))
                .filter(request -> answerTo(request).equals(answerTo(last)))
                .findFirst()
                .orElse(last);
    }

    /** Returns the error code and the text of the reply, without the values that differ from try to try. */
    private static Optional<String> answerTo(MessageEntry request) {
        return request.reply().map(reply -> reply.linked.header().code() + ErrorSignature.of(reply.bodyText));
    }

    /** Whether an event serves an audit request that was not chosen. Always false if no request was chosen. */
    boolean servesUnchosenRequest(Entry entry) {
        if (messages.isEmpty()) {
            return false;
        }
        Optional<MessageEntry> request = timeline.clientRequestOf(entry);
        return request.isPresent() && isSentDuringAudit(request.get(), timeline) && !messages.contains(request.get());
    }

    private static boolean isSentDuringAudit(MessageEntry message, Timeline timeline) {
        return message.begin.position() > timeline.auditPosition();
    }

    /**
     * Returns the position in the journal at which the trace ends. That is the last chosen reply. If the last request
     * got no reply, the trace goes on until its client sends the next one.
     */
    long endPosition() {
        if (messages.isEmpty()) {
            return timeline.auditPosition();
        }
        MessageEntry last = messages.getLast();
        if (!last.isClientRequest()) {
            return last.position();
        }

        Optional<MessageEntry> nextRequest =
                MessageEntry.messagesIn(timeline.entries)
                        .filter(message -> message.src.equals(last.src) && message.position() > last.position())
                        .findFirst();
        return nextRequest.isPresent() ? nextRequest.get().begin.position() - 1 : last.position();
    }
}
