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
 * Finds the client that sent each operation of a run of upstream Maelstrom. Its history names only processes, its
 * journal of the network names only clients, and each of the two has a clock of its own.
 *
 * <p>A session is the operations that share a client: those of a thread if the workload reuses its clients, otherwise
 * those of a process. Clients of one node overtake each other, so the order of their first requests proves nothing.
 * A session gets the client whose requests agree best with all its operations, by content and then by time.
 */
final class ClientMatcher {

    /** What clients send that does not begin an operation: the set-up, and the second request of a poll. */
    private static final Set<String> NO_BEGINNING = Set.of("init", "topology", "commit_offsets");

    private final History history;
    private final Settings settings;
    private final Workload workload;
    private final Map<Integer, Match> matches = new HashMap<>();

    /** An estimate of {@link #historyNanos} that needs no matches. It is never too early. */
    private final long estimateNanos;

    /** A message with which a client began an operation, at a time of the network's clock. */
    record Request(long nanos, String client, String node, JsonNode body) {

        static Optional<Request> of(long nanos, Event.Send message) {
            if (!Message.isClient(message.src())) {
                return Optional.empty();
            }
            JsonNode body = Json.tree(message.body());
            return NO_BEGINNING.contains(body.path("type").asString(""))
                    ? Optional.empty()
                    : Optional.of(new Request(nanos, message.src(), message.dest(), body));
        }
    }

    /** An operation, and the body that the bench's own client would send for it. */
    private record Call(Op invocation, JsonNode body) {}

    /**
     * How well a client fits a session.
     *
     * @param unpaired the number of operations without a request, and of requests without an operation
     * @param offsets  for each pair, the time of the request minus that of the invocation
     */
    private record Match(String client, int unpaired, List<Long> offsets) {}

    ClientMatcher(History history, List<Request> requests, Settings settings, Workload workload) {
        this.history = history;
        this.settings = settings;
        this.workload = workload;
        List<Call> calls = history.invocations().flatMap(op -> callOf(op).stream()).toList();
        this.estimateNanos = estimate(calls, requests);
        Map<String, List<Request>> unmatched = grouped(requests, Request::client);
        grouped(calls, call -> sessionOf(call.invocation))
                .forEach((session, ofSession) ->
                        bestMatch(ofSession, unmatched.values())
                                .ifPresent(match -> {
                                    matches.put(session, match);
                                    unmatched.remove(match.client);
                                }));
    }

    /** The name of an operation's client in the network; empty if that client never sent anything. */
    String clientOf(Op op) {
        Match match = matches.get(sessionOf(op));
        return match == null ? "" : match.client;
    }

    /** When the history's clock began. Each request follows its invocation, and the quickest almost at once. */
    long historyNanos() {
        return matches.values().stream().flatMap(match -> match.offsets.stream()).reduce(estimateNanos, Math::min);
    }

    private static long estimate(List<Call> calls, List<Request> requests) {
        long[] begun = calls.stream().mapToLong(call -> call.invocation.time()).sorted().toArray();
        long[] sent = requests.stream().mapToLong(Request::nanos).sorted().toArray();
        return IntStream.range(0, Math.min(begun.length, sent.length))
                .mapToLong(i -> sent[i] - begun[i])
                .min()
                .orElse(0);
    }

    /** Some operations send nothing, such as a client's crash. */
    private Optional<Call> callOf(Op op) {
        ClientStep first = workload.client().invoke(new Invocation(op.f(), op.value(), op.flags()));
        return first instanceof ClientStep.Ask ask ? Optional.of(new Call(op, ask.request())) : Optional.empty();
    }

    private int sessionOf(Op op) {
        return workload.reusesClients() ? op.process() % settings.concurrency() : op.process();
    }

    /** @param clients the requests of each client, in the order of their first ones */
    private Optional<Match> bestMatch(List<Call> session, Collection<List<Request>> clients) {
        String node = settings.nodeOf(session.getFirst().invocation.process());
        return clients.stream()
                .takeWhile(requests -> isBeforeEnd(requests.getFirst(), session.getLast()))
                .filter(requests -> requests.getFirst().node.equals(node))
                .map(requests -> match(session, requests))
                .filter(match -> !match.offsets.isEmpty())
                .min(Comparator.comparingInt(Match::unpaired).thenComparingLong(this::distanceNanos));
    }

    private Match match(List<Call> session, List<Request> requests) {
        List<Long> offsets = new ArrayList<>();
        Queue<Request> rest = new ArrayDeque<>(requests);
        for (Call call : session) {
            if (!rest.isEmpty() && isBeforeEnd(rest.peek(), call) && agrees(rest.peek(), call)) {
                offsets.add(rest.remove().nanos - call.invocation.time());
            }
        }
        return new Match(requests.getFirst().client, session.size() - offsets.size() + rest.size(), offsets);
    }

    private boolean isBeforeEnd(Request request, Call call) {
        Op end = history.completionOf(call.invocation);
        return end.isInvoke() || request.nanos <= end.time() + estimateNanos;
    }

    /** Compares the fields that both have, except for the offsets of a poll, which depend on earlier replies. */
    private static boolean agrees(Request request, Call call) {
        return call.body.propertyNames().stream()
                .filter(name -> request.body.has(name) && !name.equals("offsets"))
                .allMatch(name -> Objects.equals(Json.read(request.body.get(name)), Json.read(call.body.get(name))));
    }

    private long distanceNanos(Match match) {
        return match.offsets.stream().mapToLong(offset -> Math.abs(offset - estimateNanos)).sum();
    }

    private static <K, T> Map<K, List<T>> grouped(List<T> items, Function<T, K> key) {
        return items.stream().collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
    }
}
