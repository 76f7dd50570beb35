package bench.report.cost;

import module java.base;
import bench.history.Header;
import bench.history.Op;
import bench.report.cost.Flows.Flow;
import bench.report.cost.Profile.Latency;
import bench.report.cost.Profile.Row;
import bench.report.cost.Profile.SourceLine;
import bench.report.index.LinkedMessage;
import bench.report.index.Moment;
import bench.report.index.RunIndex;

/**
 * Makes the {@link Profile} of a run, which says where its messages and its time went.
 *
 * <p>All counts come from the journal, and are exact. Finding the source lines needs a replay that records stacks,
 * which would be too slow for a whole run. So the messages are sorted into {@link Flows},
 * and {@link #exampleMessageIds} chooses a message of each flow. The caller replays the run up to those
 * messages, and passes what it has recorded to {@link #profile} as a {@link Sample}. The line of a sampled message
 * then stands for its whole flow.
 */
public final class Profiler {

    private static final Comparator<Row> LARGEST_FIRST =
            Comparator.comparingLong(Row::count).reversed().thenComparing(Row::isReply).thenComparing(Row::type);

    private final RunIndex index;
    private final long endPosition;
    private final ValuePropagation propagation;
    private final Flows flows;
    private final long operationCount;

    /** The clients' requests, in all phases. */
    private final List<LinkedMessage> clientRequests;

    /** The clients' requests whose latency counts. */
    private final List<LinkedMessage> measuredRequests;

    private final Optional<Latency> pollLag;

    /** The positions of the messages that repeat an earlier one from the same sender to the same receiver. */
    private final BitSet repetitions = new BitSet();

    /** The positions of the repetitions whose previous copy was lost. */
    private final BitSet repetitionsAfterLoss = new BitSet();

    /** The positions of the replies that arrived only after a timer had sent their request again. */
    private final BitSet repliesAfterRetry = new BitSet();

    /** What the flows that share a row of the profile have in common. */
    private record RowKey(String type, String service, boolean isReply, List<SourceLine> sentAt) {}

    /** What a message has in common with its repetitions. */
    private record RepetitionKey(String src, String dest, long contentHash) {}

    /** @param endPosition only the events before this position count */
    public Profiler(RunIndex index, long endPosition, ValuePropagation propagation) {
        this.index = index;
        this.endPosition = endPosition;
        this.propagation = propagation;
        this.operationCount = index.operations().stream().filter(timed -> timed.event().op().isInvoke()).count();

        List<LinkedMessage> messages = index.messages().stream().filter(message -> counts(message.sent())).toList();
        this.flows = new Flows(messages);
        this.clientRequests = messages.stream().filter(LinkedMessage::isClientRequest).toList();
        this.measuredRequests = requestsBeforeFinalReads();
        this.pollLag = PollLag.measure(index, measuredRequests);
        markRepetitions(messages);
    }

    private boolean counts(Moment moment) {
        return moment.position() < endPosition;
    }

    private Optional<LinkedMessage> countedReplyTo(LinkedMessage request) {
        return request.reply().filter(reply -> counts(reply.sent()));
    }

    private boolean isLost(LinkedMessage message) {
        return message.loss().filter(this::counts).isPresent();
    }

    private static int positionOf(LinkedMessage message) {
        return Math.toIntExact(message.sent().position());
    }

    /** Leaves out the bench's own requests, final reads, and Kafka's final polls, which read whole logs. */
    private List<LinkedMessage> requestsBeforeFinalReads() {
        int firstFinalPoll =
                index.operations().stream()
                        .map(timed -> timed.event().op())
                        .filter(Op::seeksToBeginning)
                        .mapToInt(Op::index)
                        .findFirst()
                        .orElse(Integer.MAX_VALUE);
        Predicate<Op> isMeasured = invocation -> !invocation.isFinal() && invocation.index() < firstFinalPoll;
        return clientRequests.stream().filter(request -> request.operation().filter(isMeasured).isPresent()).toList();
    }

    private void markRepetitions(List<LinkedMessage> messages) {
        Map<RepetitionKey, List<LinkedMessage>> copiesByKey = new HashMap<>();
        for (LinkedMessage message : messages) {
            if (message.isBetweenServers() && !message.header().isReply()) {
                RepetitionKey key = new RepetitionKey(message.src(), message.dest(), message.contentHash());
                List<LinkedMessage> copies = copiesByKey.computeIfAbsent(key, _ -> new ArrayList<>(1));
                if (!copies.isEmpty()) {
                    repetitions.set(positionOf(message));
                    repetitionsAfterLoss.set(positionOf(message), isLost(copies.getLast()));
                }
                copies.add(message);
            }
        }
        copiesByKey.values().forEach(this::markRepliesAfterRetry);
    }

    /** Compares the reply to each copy of a request with its retry: the first later copy that a timer has sent. */
    private void markRepliesAfterRetry(List<LinkedMessage> copies) {
        int retry = 0;
        for (LinkedMessage request : copies) {
            while (retry < copies.size() && !mayBeRetryOf(request, copies.get(retry))) {
                retry++;
            }
            Optional<Moment> answered = request.reply().flatMap(LinkedMessage::arrival).filter(this::counts);
            if (retry < copies.size() && answered.isPresent() && copies.get(retry).sent().isBefore(answered.get())) {
                repliesAfterRetry.set(positionOf(request.reply().orElseThrow()));
            }
        }
    }

    private static boolean mayBeRetryOf(LinkedMessage request, LinkedMessage copy) {
        return copy.cause().isEmpty() && copy.nanos() > request.nanos();
    }

    /**
     * Returns the ids of the messages that a replay should reach: an early one of each flow, from only a few nodes.
     * The example of the largest flow comes first.
     */
    public List<Long> exampleMessageIds() {
        return flows.exampleIds();
    }

    /**
     * Returns the ids of the messages that carried a typical and a slow value, where the value had to wait at their
     * sender. The longest wait comes first.
     */
    public List<Long> slowHopMessageIds() {
        return Stream.concat(propagation.medianRoute().stream(), propagation.slowestCompleteRoute().stream())
                .flatMap(route -> route.hops().stream())
                .filter(hop -> hop.waitedNanos() > 0)
                .sorted(Comparator.comparingLong(Route.Hop::waitedNanos).reversed())
                .map(Route.Hop::message)
                .toList();
    }

    /** Returns the profile of the run. With {@link Sample#NONE}, it has all counts, but no source lines. */
    public Profile profile(Sample sample) {
        return profile(sample, _ -> true);
    }

    /**
     * Returns the profile of a run that was stopped for its traffic. A sample is from the start of a run, when the
     * nodes may still have behaved well. So here a flow gets source lines only if the sample has all of its messages.
     */
    public Profile profileOfStorm(Sample sample) {
        return profile(sample, flow -> isFullySampled(flow, sample));
    }

    private boolean isFullySampled(Flow flow, Sample sample) {
        return flows.messagesOf(flow).stream().allMatch(message -> sample.sentAt().containsKey(message.id()));
    }

    private Profile profile(Sample sample, Predicate<Flow> getsLines) {
        SampleExtrapolator sampled = new SampleExtrapolator(sample, flows, index, getsLines);
        List<Row> rows = rows(sampled);
        Optional<Route> medianValue = propagation.medianRoute().map(sampled::withSourceLines);
        List<Route> slowestValues = propagation.slowestRoutes().stream().map(sampled::withSourceLines).toList();
        return new Profile(operationCount, rows, latencies(), pollLag, medianValue, slowestValues, sampled.listing());
    }

    /** Merges the flows that look the same to the reader into rows. */
    private List<Row> rows(SampleExtrapolator sampled) {
        Map<RowKey, List<Flow>> flowsByRow = new LinkedHashMap<>();
        for (Flow flow : flows.all()) {
            RowKey key = new RowKey(flow.type(), flow.service(), flow.isReply(), sampled.linesOf(flow));
            flowsByRow.computeIfAbsent(key, _ -> new ArrayList<>()).add(flow);
        }
        return flowsByRow.entrySet().stream()
                .map(entry -> row(entry.getKey(), entry.getValue(), sampled))
                .sorted(LARGEST_FIRST)
                .toList();
    }

    private Row row(RowKey key, List<Flow> ofRow, SampleExtrapolator sampled) {
        long count = 0;
        long bytes = 0;
        long lost = 0;
        long repeated = 0;
        long afterLoss = 0;
        long afterRetry = 0;
        Map<String, Long> refusedByCode = new TreeMap<>();
        for (Flow flow : ofRow) {
            for (LinkedMessage message : flows.messagesOf(flow)) {
                count++;
                bytes += message.bytes();
                lost += isLost(message) ? 1 : 0;
                repeated += repetitions.get(positionOf(message)) ? 1 : 0;
                afterLoss += repetitionsAfterLoss.get(positionOf(message)) ? 1 : 0;
                afterRetry += repliesAfterRetry.get(positionOf(message)) ? 1 : 0;
                Optional<Header> reply = countedReplyTo(message).map(LinkedMessage::header);
                if (reply.isPresent() && reply.get().isError()) {
                    refusedByCode.merge(reply.get().code(), 1L, Long::sum);
                }
            }
        }

        double operations = Math.max(1, operationCount);
        return new Row(
                key.type(),
                key.service(),
                key.isReply(),
                key.sentAt(),
                count,
                count / operations,
                bytes / operations,
                lost,
                repeated,
                afterLoss,
                refusedByCode,
                afterRetry,
                messagesPerRequest(ofRow, count),
                sampled.uselessShare(ofRow),
                sampled.timedOutShare(ofRow));
    }

    /** If one type of client request set off all these flows, returns that type with the messages per request. */
    private Map<String, Double> messagesPerRequest(List<Flow> ofRow, long messageCount) {
        String requestType = ofRow.getFirst().originType();
        boolean hasOneOrigin = ofRow.stream().allMatch(flow -> flow.originType().equals(requestType));
        if (requestType.isEmpty() || !hasOneOrigin) {
            return Map.of();
        }
        long requestCount = clientRequests.stream().filter(request -> request.type().equals(requestType)).count();
        return Map.of(requestType, (double) messageCount / requestCount);
    }

    /** Returns the latency of each type of client request, in alphabetical order. */
    private List<Latency> latencies() {
        Map<String, List<LinkedMessage>> requestsByType = new TreeMap<>();
        for (LinkedMessage request : measuredRequests) {
            requestsByType.computeIfAbsent(request.type(), _ -> new ArrayList<>()).add(request);
        }
        List<Latency> latencies = new ArrayList<>();
        requestsByType.forEach((type, requests) -> latencies.add(latencyOf(type, requests)));
        return latencies;
    }

    /** A request lasts until its reply has arrived, as in the history. */
    private Latency latencyOf(String type, List<LinkedMessage> requests) {
        LongStream.Builder times = LongStream.builder();
        for (LinkedMessage request : requests) {
            Optional<LinkedMessage> success = countedReplyTo(request).filter(reply -> !reply.header().isError());
            success.flatMap(LinkedMessage::arrival).ifPresent(arrival -> times.add(arrival.nanos() - request.nanos()));
        }
        long[] successNanos = times.build().toArray();
        int failed = requests.size() - successNanos.length;
        return Latency.of(type, successNanos, failed);
    }
}
