package bench.report.explain;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Times;
import bench.check.Phrases;
import bench.history.Header;
import bench.history.Op;
import bench.report.index.LinkedMessage;

/**
 * A request that a node has sent again and again without success, until the client's operation timed out.
 *
 * <p>A typical case is a compare-and-set that keeps losing against other nodes. Only messages that the journal
 * attributes to the operation count.
 *
 * @param first  the first failed attempt
 * @param last   the last failed attempt
 * @param count  how many attempts have failed in the same way
 * @param error  the error code with which they were refused; empty if they got no reply
 * @param rivals how many other operations kept failing meanwhile, at the same receiver and in the same way
 */
public record Retries(LinkedMessage first, LinkedMessage last, int count, String error, int rivals) {

    /** Fewer attempts need no sentence, because the reader sees them in the trace. */
    private static final int MIN_ATTEMPTS = 5;

    /**
     * What all failed attempts of one request have in common.
     *
     * @param operation the index of the invocation that the request serves
     * @param subject   the hash of the body, or only the key of a compare-and-set, whose attempts may have other values
     */
    private record FailedRequest(int operation, String src, String dest, String type, Object subject, String error) {}

    /** Returns the request that was retried most often for an operation, if that operation has timed out. */
    static Optional<Retries> findForTimedOut(Op end, Run run) {
        if (!Run.wasGivenUp(end)) {
            return Optional.empty();
        }
        Op invocation = run.history.invocationOf(end);
        Map<FailedRequest, List<LinkedMessage>> attempts = failedAttemptsBetween(invocation.time(), end.time(), run);

        // Retries that ended in the first half of the operation do not explain its timeout.
        long halfwayNanos = (invocation.time() + end.time()) / 2;
        attempts.values().removeIf(sent -> sent.size() < MIN_ATTEMPTS || sent.getLast().nanos() < halfwayNanos);

        return attempts.keySet().stream()
                .filter(request -> request.operation == invocation.index())
                .max(Comparator.comparingInt(request -> attempts.get(request).size()))
                .map(mostRetried -> of(mostRetried, attempts));
    }

    /** Returns the failed requests of all operations in this period, each with its attempts in the order of time. */
    private static Map<FailedRequest, List<LinkedMessage>> failedAttemptsBetween(
            long beginNanos, long endNanos, Run run) {
        Map<FailedRequest, List<LinkedMessage>> attempts = new LinkedHashMap<>();
        for (LinkedMessage message : run.index.messages()) {
            if (beginNanos <= message.nanos() && message.nanos() <= endNanos) {
                Optional<FailedRequest> request = asFailedRequest(message);
                if (request.isPresent()) {
                    attempts.computeIfAbsent(request.get(), _ -> new ArrayList<>()).add(message);
                }
            }
        }
        return attempts;
    }

    /** Returns empty unless a message is a request between servers that serves an operation, and has failed. */
    private static Optional<FailedRequest> asFailedRequest(LinkedMessage message) {
        Header header = message.header();
        boolean isServerRequest = !header.isReply() && !header.msgId().isEmpty() && message.isBetweenServers();

        Optional<Header> reply = message.reply().map(LinkedMessage::header);
        boolean hasSucceeded = reply.isPresent() && !reply.get().isError();
        if (!isServerRequest || message.operation().isEmpty() || hasSucceeded) {
            return Optional.empty();
        }

        int operation = message.operation().get().index();
        Object subject = header.type().equals("cas") ? header.key() : message.contentHash();
        String error = reply.map(Header::code).orElse("");
        return Optional.of(new FailedRequest(operation, message.src(), message.dest(), header.type(), subject, error));
    }

    private static Retries of(FailedRequest request, Map<FailedRequest, List<LinkedMessage>> attempts) {
        Set<Integer> rivalOperations = new HashSet<>();
        for (FailedRequest other : attempts.keySet()) {
            boolean failsAlike = other.dest.equals(request.dest) && other.error.equals(request.error);
            if (failsAlike && other.operation != request.operation) {
                rivalOperations.add(other.operation);
            }
        }
        List<LinkedMessage> sent = attempts.get(request);
        return new Retries(sent.getFirst(), sent.getLast(), sent.size(), request.error, rivalOperations.size());
    }

    String describe() {
        String type = Phrases.plain(first.type());
        String key = first.header().key();
        String forKey = key.isEmpty() ? "" : " for key \"" + Phrases.plain(key) + "\"";
        String outcome = error.isEmpty() ? "no reply" : "error " + Phrases.plain(error);
        String lastTime = Times.seconds(last.nanos());
        return "It timed out while %s was retrying: its \"%s\"%s got %s from %s %s, last at %s."
                .formatted(first.src(), type, forKey, outcome, first.dest(), Nouns.times(count), lastTime);
    }
}
