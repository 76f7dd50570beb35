package bench.engine.jepsen;

import module java.base;
import bench.history.Event;
import bench.history.History;
import bench.history.Op;
import bench.history.format.Json;
import bench.net.Message;
import bench.workload.ClientStep;
import bench.workload.Settings;
import bench.workload.Workload;
import bench.workload.generator.Invocation;
import tools.jackson.databind.JsonNode;

/**
 * Finds out which client sent each operation in a run of upstream Maelstrom.
 *
 * <p>Upstream stores two files that do not refer to each other. The history lists operations by process number, such
 * as 3. The network journal lists messages by client name, such as c7. Each file also has a clock of its own.
 *
 * <p>A <em>session</em> is the list of operations that share a client: those of one worker thread if the workload
 * reuses its clients, and otherwise those of one process. Clients of the same node overtake each other, so the order
 * of their first requests proves nothing. Instead, each session gets the client whose requests agree best with all the
 * session's operations, first by content and then by time.
 */
final class ClientMatcher {

    /** The request types that begin no operation: those of the setup, and the commit that follows a Kafka poll. */
    private static final Set<String> IGNORED_TYPES = Set.of("init", "topology", "commit_offsets");

    private final History history;
    private final Settings settings;
    private final Workload workload;
    private final Map<Integer, Match> matchesBySession;

    /** An estimate of {@link #historyNanos} that needs no matches. It may be too late, but is never too early. */
    private final long estimatedOffsetNanos;

    /**
     * A message with which a client began an operation.
     *
     * @param nanos when it was sent, on the network journal's clock
     */
    record Request(long nanos, String client, String node, JsonNode body) {

        /** Returns empty if the message is not from a client, or does not begin an operation. */
        static Optional<Request> of(long nanos, Event.Send message) {
            if (!Message.isClient(message.src())) {
                return Optional.empty();
            }
            JsonNode body = message.body().json();
            if (IGNORED_TYPES.contains(body.path("type").asString(""))) {
                return Optional.empty();
            }
            return Optional.of(new Request(nanos, message.src(), message.dest(), body));
        }
    }

    /** An operation of the history, with the request body that the bench's own client would send for it. */
    private record Call(Op invocation, JsonNode body) {}

    /**
     * How well a client's requests pair up with a session's operations.
     *
     * @param unpaired the number of operations without a request, plus the number of requests without an operation
     * @param offsets  for each pair, the time of the request minus the time of the invocation, in nanoseconds
     */
    private record Match(String client, int unpaired, List<Long> offsets) {}

    /** @param requests in the order in which they were sent */
    ClientMatcher(History history, List<Request> requests, Settings settings, Workload workload) {
        this.history = history;
        this.settings = settings;
        this.workload = workload;
        List<Call> calls = history.invocations().flatMap(op -> callOf(op).stream()).toList();
        this.estimatedOffsetNanos = estimateOffset(calls, requests);
        this.matchesBySession = matchSessions(calls, requests); // uses the estimated offset
    }

    /** Returns the name of the client that sent an operation, or "" if that client never sent anything. */
    String clientOf(Op op) {
        Match match = matchesBySession.get(sessionOf(op));
        return match == null ? "" : match.client;
    }

    /**
     * Returns the time on the network journal's clock at which the history's clock was 0. Each request is sent after
     * its invocation, and the quickest almost at once, so the smallest offset between the two is the best estimate.
     */
    long historyNanos() {
        return matchesBySession.values().stream()
                .flatMap(match -> match.offsets.stream())
                .reduce(estimatedOffsetNanos, Math::min);
    }

    /** Returns the smallest offset between the n-th invocation and the n-th request, counted across all clients. */
    private static long estimateOffset(List<Call> calls, List<Request> requests) {
        long[] invoked = calls.stream().mapToLong(call -> call.invocation.time()).sorted().toArray();
        long[] sent = requests.stream().mapToLong(Request::nanos).sorted().toArray();
        return IntStream.range(0, Math.min(invoked.length, sent.length))
                .mapToLong(i -> sent[i] - invoked[i])
                .min()
                .orElse(0);
    }

    /** Gives each session, in the order of their first operations, the best of the clients that are still free. */
    private Map<Integer, Match> matchSessions(List<Call> calls, List<Request> requests) {
        Map<Integer, Match> matches = new HashMap<>();
        Map<String, List<Request>> freeClients = groupInOrder(requests, Request::client);
        Map<Integer, List<Call>> sessions = groupInOrder(calls, call -> sessionOf(call.invocation));
        for (Map.Entry<Integer, List<Call>> session : sessions.entrySet()) {
            Optional<Match> best = bestMatch(session.getValue(), freeClients.values());
            if (best.isPresent()) {
                matches.put(session.getKey(), best.get());
                freeClients.remove(best.get().client);
            }
        }
        return matches;
    }

    /** Returns empty for an operation that sends nothing, such as the crash of a client. */
    private Optional<Call> callOf(Op op) {
        ClientStep first = workload.client().invoke(new Invocation(op.f(), op.value(), op.flags()));
        return first instanceof ClientStep.Ask ask ? Optional.of(new Call(op, ask.request())) : Optional.empty();
    }

    private int sessionOf(Op op) {
        return workload.reusesClients() ? op.process() % settings.concurrency() : op.process();
    }

    /**
     * Returns the client that fits a session best, or empty if no client has a request for any of its operations.
     *
     * @param clients the requests of each client. The clients are in the order of their first requests
     */
    private Optional<Match> bestMatch(List<Call> session, Collection<List<Request>> clients) {
        String node = settings.nodeOf(session.getFirst().invocation.process());
        return clients.stream()
                .takeWhile(requests -> isBeforeCompletion(requests.getFirst(), session.getLast()))
                .filter(requests -> requests.getFirst().node.equals(node))
                .map(requests -> pairUp(session, requests))
                .filter(match -> !match.offsets.isEmpty())
                .min(Comparator.comparingInt(Match::unpaired).thenComparingLong(this::timingErrorNanos));
    }

    /** Pairs each operation of a session with the client's next request, if that request can belong to it. */
    private Match pairUp(List<Call> session, List<Request> requests) {
        List<Long> offsets = new ArrayList<>();
        Queue<Request> remaining = new ArrayDeque<>(requests);
        for (Call call : session) {
            Request next = remaining.peek();
            if (next != null && isBeforeCompletion(next, call) && haveSameContent(next, call)) {
                remaining.remove();
                offsets.add(next.nanos - call.invocation.time());
            }
        }
        int unpairedCalls = session.size() - offsets.size();
        return new Match(requests.getFirst().client, unpairedCalls + remaining.size(), offsets);
    }

    /** Whether a request may have been sent before an operation completed. */
    private boolean isBeforeCompletion(Request request, Call call) {
        Op completion = history.completionOf(call.invocation);
        boolean neverCompleted = completion.isInvoke();
        return neverCompleted || request.nanos <= completion.time() + estimatedOffsetNanos;
    }

    /**
     * Whether the fields that both bodies have are equal. The field "offsets" of a Kafka poll is skipped, because its
     * value depends on earlier replies.
     */
    private static boolean haveSameContent(Request request, Call call) {
        return call.body.propertyNames().stream()
                .filter(name -> request.body.has(name) && !name.equals("offsets"))
                .allMatch(name -> Objects.equals(Json.read(request.body.get(name)), Json.read(call.body.get(name))));
    }

    /** Returns how far a match's offsets are from the estimated offset between the clocks, in total. */
    private long timingErrorNanos(Match match) {
        return match.offsets.stream().mapToLong(offset -> Math.abs(offset - estimatedOffsetNanos)).sum();
    }

    private static <K, T> Map<K, List<T>> groupInOrder(List<T> items, Function<T, K> key) {
        return items.stream().collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
    }
}
