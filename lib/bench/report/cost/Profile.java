package bench.report.cost;

import module java.base;

/**
 * Where the messages and the time of a run went. As in Maelstrom, only messages between nodes and services count.
 *
 * @param messages      the largest row first
 * @param requests      the latencies of clients' requests, by type
 * @param pollLag       of a log: how long a poll's first missing message had been acknowledged when the poll was sent
 * @param medianValue   of a set: a value that took the median time to reach all nodes, if its hops are known
 * @param slowestValues of a set: first those that some node lacks at the end
 * @param listing       the lines that it names, with their indentation, and those next to them
 */
public record Profile(
        long operations,
        List<Row> messages,
        List<Latency> requests,
        Optional<Latency> pollLag,
        Optional<Route> medianValue,
        List<Route> slowestValues,
        List<SourceLine> listing) {

    public Profile {
        listing = Objects.requireNonNullElse(listing, List.of()); // earlier releases stored none
    }

    /**
     * The messages of one type that the same lines have sent.
     *
     * @param service    the one that has got or sent them; empty between nodes
     * @param sentAt     the lines that have sent such messages in the sample; mostly one
     * @param repeated   how many equal an earlier one between the same two, but for their ids. Replies do not count
     * @param refused    how many got an error, by its code
     * @param afterRetry how many of these replies came after a timer had sent their request again
     * @param perRequest if each followed at once from one type of client request: that type, and how many from each
     * @param useless    of a script: those that changed no field of their receiver, and asked it for nothing
     * @param timedOut   of a script: the replies for which nothing waited any more. Many of these, or of
     *                   {@code afterRetry}, suggest that the sender's timeout is shorter than a round trip
     */
    public record Row(
            String type,
            String service,
            boolean isReply,
            List<SourceLine> sentAt,
            long count,
            double perOperation,
            double bytesPerOperation,
            long lost,
            long repeated,
            Map<String, Long> refused,
            long afterRetry,
            Map<String, Double> perRequest,
            Share useless,
            Share timedOut) {}

    public record SourceLine(String file, int line, String text) {}

    /** How many messages of a sample have a property. */
    public record Share(int count, int sampled) {}

    /** @param failed the requests that got an error, or no reply. The times leave them out */
    public record Latency(String type, int count, int failed, double medianMillis, double worstMillis) {

        static Latency of(String type, long[] nanos, int failed) {
            long[] sorted = LongStream.of(nanos).sorted().toArray();
            return sorted.length == 0
                    ? new Latency(type, failed, failed, 0, 0)
                    : new Latency(
                            type,
                            sorted.length + failed,
                            failed,
                            sorted[sorted.length / 2] / 1e6,
                            sorted[sorted.length - 1] / 1e6);
        }
    }

    public long messageCount() {
        return messages.stream().mapToLong(Row::count).sum();
    }

    public double messagesPerOperation() {
        return (double) messageCount() / Math.max(1, operations);
    }

    public double bytesPerOperation() {
        return messages.stream().mapToDouble(Row::bytesPerOperation).sum();
    }
}
