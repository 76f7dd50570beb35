package bench.report.explain;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Times;
import bench.check.Phrases;
import bench.history.Event;
import bench.history.Op;
import bench.history.OpError;
import bench.history.format.Json;
import bench.net.Message;
import bench.report.graph.LinkedMessage;
import tools.jackson.databind.node.ObjectNode;

/**
 * A request that a node has sent again and again without success, for an operation that then timed out. Only
 * messages that the journal attributes to that operation count.
 *
 * @param count  how many tries have failed in the same way
 * @param error  the code with which they were refused; empty if no reply was sent
 * @param rivals how many other operations kept failing meanwhile, at the same receiver and in the same way
 */
public record Retries(LinkedMessage first, LinkedMessage last, int count, String error, int rivals) {

    /** A reader sees fewer tries in the trace. */
    private static final int MIN_TRIES = 5;

    /** What the tries of one request have in common. */
    private record Attempt(int operation, String src, String dest, String type, String subject, String error) {}

    /** An operation times out if its client gives up, or if its node replies with error 0, as the helper does. */
    static Optional<Retries> before(Op end, Run run) {
        if (!Run.timedOut(end) && !(end.error() instanceof OpError.Reply(int code, _) && code == 0)) {
            return Optional.empty();
        }
        Op begin = run.history.invocationOf(end);
        Map<Attempt, List<LinkedMessage>> tries = new LinkedHashMap<>();
        run.replay((nanos, event) -> {
            if (begin.time() <= nanos && nanos <= end.time() && event instanceof Event.Send send) {
                failedAttempt(send, run)
                        .ifPresent(attempt ->
                                tries.computeIfAbsent(attempt, _ -> new ArrayList<>()).add(run.graph.get(send.id())));
            }
        });
        long halfway = (begin.time() + end.time()) / 2; // retries that ended earlier do not explain the timeout
        tries.values().removeIf(all -> all.size() < MIN_TRIES || all.getLast().nanos() < halfway);
        return tries.keySet().stream()
                .filter(attempt -> attempt.operation == begin.index())
                .max(Comparator.comparingInt(attempt -> tries.get(attempt).size()))
                .map(most -> of(most, tries));
    }

    private static Retries of(Attempt own, Map<Attempt, List<LinkedMessage>> tries) {
        long rivals =
                tries.keySet().stream()
                        .filter(it ->
                                it.operation != own.operation && it.dest.equals(own.dest) && it.error.equals(own.error))
                        .map(Attempt::operation)
                        .distinct()
                        .count();
        List<LinkedMessage> all = tries.get(own);
        return new Retries(all.getFirst(), all.getLast(), all.size(), own.error, (int) rivals);
    }

    private static Optional<Attempt> failedAttempt(Event.Send send, Run run) {
        LinkedMessage message = run.graph.get(send.id());
        Optional<LinkedMessage> reply = run.graph.replyTo(send.id());
        boolean isRequest =
                Message.isBetweenServers(send.src(), send.dest())
                        && !message.header().isReply()
                        && !message.header().msgId().isEmpty();
        if (!isRequest || message.operation().isEmpty() || reply.isPresent() && !reply.get().header().isError()) {
            return Optional.empty();
        }
        // Each try of a compare-and-set may have other values.
        String subject =
                message.type().equals("cas")
                        ? message.header().key()
                        : ((ObjectNode) Json.tree(send.body())).without("msg_id").toString();
        return Optional.of(
                new Attempt(
                        message.operation().get().index(),
                        send.src(),
                        send.dest(),
                        message.type(),
                        subject,
                        reply.map(it -> it.header().code()).orElse("")));
    }

    List<String> sentences() {
        String key = first.header().key().isEmpty() ? "" : " for key \"" + Phrases.plain(first.header().key()) + "\"";
        String fact =
                "It timed out while %s was retrying: its \"%s\"%s got %s from %s %s, last at %s."
                        .formatted(
                                first.src(),
                                Phrases.plain(first.type()),
                                key,
                                error.isEmpty() ? "no reply" : "error " + Phrases.plain(error),
                                first.dest(),
                                Nouns.times(count),
                                Times.seconds(last.nanos()));
        if (rivals == 0 || error.isEmpty()) {
            return List.of(fact);
        }
        return List.of(
                fact,
                Nouns.count(rivals, "other operation")
                        + " kept getting that error, too. If they block "
                        + "each other, wait a random time before each retry (backoff with jitter).");
    }
}
