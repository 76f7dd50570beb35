package bench.report.cost;

import module java.base;

/**
 * Where the messages and the time of a run went. As in upstream Maelstrom, only server messages count: those among
 * nodes and services.
 *
 * <p>The names of all components, also of the nested records, are the fields of {@code profile.json}.
 *
 * @param operations    how many operations the clients began
 * @param messages      the server messages in groups, the largest group first
 * @param requests      the latencies of the clients' requests, one entry per type
 * @param pollLag       for Kafka: how long a poll's first missing message had been acknowledged when the poll was sent
 * @param medianValue   for a set workload, such as broadcast: a value that took the median time to reach all nodes, if
 *                      its hops are known
 * @param slowestValues for a set workload: the values that some node lacks at the end, and then the slowest
 * @param listing       the source lines that the profile names, with their indentation, and the lines next to them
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
     * The server messages of one type that the same source lines have sent.
     *
     * @param service    the service that has got or sent them; empty between nodes
     * @param sentAt     the lines that have sent such messages in the {@link Sample}; usually one, and none without it
     * @param lost       how many were lost to a fault
     * @param repeated   how many have the body of an earlier message between the same sender and receiver, apart from
     *                   its {@code msg_id}. That may be a retry, or the same request of another client. Replies do not
     *                   count
     * @param afterLoss  how many of those follow a copy that was lost; 0 in the files of earlier releases
     * @param refused    how many got an error reply, by error code
     * @param afterRetry how many of these replies arrived after a timer had sent their request again
     * @param perRequest if one type of client request set off all of them, without a timer between: that type, and the
     *                   messages per such request. Otherwise empty
     * @param useless    for a script: the messages that changed no field of their receiver, and asked it for nothing
     * @param timedOut   for a script: the replies for which nothing waited any more. Many of these, or of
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
            long afterLoss,
            Map<String, Long> refused,
            long afterRetry,
            Map<String, Double> perRequest,
            Share useless,
            Share timedOut) {}

    /** A line of the user's program, with its number and its code. */
    public record SourceLine(String file, int line, String text) {}

    /** Says that {@code count} of {@code sampled} examined messages have some property. */
    public record Share(int count, int sampled) {}

    /**
     * How long the requests of one type took.
     *
     * @param count  how many there were, including the failed ones
     * @param failed how many got an error, or no reply. The times leave them out, and are 0 if all have failed
     */
    public record Latency(String type, int count, int failed, double medianMillis, double worstMillis) {

        private static final double NANOS_PER_MILLI = 1e6;

        /** @param nanos the time that each successful request took */
        static Latency of(String type, long[] nanos, int failed) {
            int count = nanos.length + failed;
            if (nanos.length == 0) {
                return new Latency(type, count, failed, 0, 0);
            }
            long[] sorted = LongStream.of(nanos).sorted().toArray();
            double medianMillis = sorted[sorted.length / 2] / NANOS_PER_MILLI;
            double worstMillis = sorted[sorted.length - 1] / NANOS_PER_MILLI;
            return new Latency(type, count, failed, medianMillis, worstMillis);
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
