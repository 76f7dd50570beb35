package bench.workload.model;

import module java.base;
import bench.check.RequestExpectation;
import bench.check.liveness.Coordination;
import bench.check.liveness.LivenessChecker;
import bench.history.Op;
import bench.workload.Workload.Invocation;

/** The one client of a quiet run. It sends a model's requests, and compares each reply with the one that is due. */
public final class QuietClient {

    /** Three times what the official tests allow for an election, or for a value to spread. */
    public static final long MAX_WAIT_NANOS = 3 * LivenessChecker.RECOVERY_NANOS;
    /** The pause before a request is repeated doubles, so that a quick node costs little time. */
    private static final Duration FIRST_RETRY = Duration.ofMillis(20);
    public static final Duration MAX_RETRY = Duration.ofSeconds(1);
    /** A node may still hold a lock for a moment after its reply. */
    private static final Duration SETTLING_TIME = Duration.ofMillis(100);
    /** A node that fails every tenth request of a kind shows it within this many. */
    private static final int MIN_TURNS = 12;
    private static final Due UNAVAILABLE = Due.error(11);

    final List<Mismatch> tolerated = new ArrayList<>();
    private final List<String> nodes;
    private final Coordination coordination;
    private final QuietRun.Transport transport;
    private final List<Exchange> changes = new ArrayList<>();
    private Duration pause = Duration.ZERO;
    private boolean hasBeenServed;

    /** Ends a model's requests: after a mismatch, or because the run has ended. */
    static final class StopException extends RuntimeException {
        final Optional<Mismatch> mismatch;

        private StopException(Optional<Mismatch> mismatch) {
            this.mismatch = mismatch;
        }
    }

    QuietClient(List<String> nodes, Coordination coordination, QuietRun.Transport transport) {
        this.nodes = nodes;
        this.coordination = coordination;
        this.transport = transport;
        if (coordination != Coordination.NONE) { // the nodes may elect a leader
            pause(Duration.ofNanos(LivenessChecker.RECOVERY_NANOS));
        }
    }

    /** The body of a message. Names and values of its fields alternate. */
    public static Map<String, Object> body(String type, Object... fields) {
        Map<String, Object> body = new LinkedHashMap<>(Map.of("type", type));
        for (int i = 0; i < fields.length; i += 2) {
            body.put((String) fields[i], fields[i + 1]);
        }
        return body;
    }

    List<String> nodes() {
        return nodes;
    }

    /** The node whose turn this is. */
    String node(int turn) {
        return nodes.get(turn % nodes.size());
    }

    /** All nodes in order, and again if they are few. */
    public List<String> turns() {
        return IntStream.range(0, Math.max(MIN_TURNS, nodes.size())).mapToObj(this::node).toList();
    }

    /** Lets time pass before the next request. */
    void pause(Duration time) {
        pause = pause.plus(time);
    }

    /** Says that the changes so far explain no later reply: that is about other keys, or all nodes have them. */
    void forgetChanges() {
        changes.clear();
    }

    /** Sends a request that changes the model. Returns the due field of its reply. */
    Object change(String node, Map<String, Object> request, Due due) {
        changes.add(expect(node, request, due, 0));
        if (coordination != Coordination.NONE) {
            pause(SETTLING_TIME);
        }
        return changes.getLast().reply().get(due.field());
    }

    /** Sends a request whose first reply must be right. */
    public void ask(String node, Map<String, Object> request, Due due) {
        expect(node, request, due, 0);
    }

    /** Repeats a request while the reply may lag behind. Returns the due field of the right one. */
    Object await(String node, Map<String, Object> request, Due due) {
        return expect(node, request, due, MAX_WAIT_NANOS).reply().get(due.field());
    }

    private Exchange expect(String node, Map<String, Object> request, Due due, long maxLagNanos) {
        Exchange exchange = sendToLeader(node, request);
        long firstNanos = exchange.end().time();
        for (Duration retry = FIRST_RETRY; !due.isMetBy(exchange); retry = doubled(retry)) {
            long waitedNanos = exchange.end().time() - firstNanos;
            Mismatch mismatch = new Mismatch(List.copyOf(changes), exchange, due, waitedNanos);
            if (due.tolerates().test(exchange.reply())) {
                tolerated.add(mismatch);
                break;
            }
            boolean mayLag = exchange.end().isOk() && waitedNanos < maxLagNanos;
            boolean mayElect = coordination != Coordination.NONE && UNAVAILABLE.isMetBy(exchange) && !hasBeenServed
                    && waitedNanos < MAX_WAIT_NANOS;
            if (!mayLag && !mayElect) {
                throw new StopException(Optional.of(mismatch));
            }
            pause(retry);
            exchange = sendToLeader(node, request);
        }
        hasBeenServed = true;
        return exchange;
    }

    private static Duration doubled(Duration retry) {
        return Collections.min(List.of(retry.multipliedBy(2), MAX_RETRY));
    }

    /** If a follower refuses the request, the other nodes get it in turn. */
    private Exchange sendToLeader(String node, Map<String, Object> request) {
        Exchange exchange = send(node, request);
        for (int i = 1; i < nodes.size() && isFromFollower(exchange); i++) {
            exchange = send(node(nodes.indexOf(node) + i), request);
        }
        return exchange;
    }

    private boolean isFromFollower(Exchange exchange) {
        return coordination == Coordination.CONSENSUS && UNAVAILABLE.isMetBy(exchange);
    }

    private Exchange send(String node, Map<String, Object> request) {
        Invocation invocation = new Invocation(RequestExpectation.REQUEST,
                new RequestExpectation(request, List.of(), false).value());
        Op end = transport.perform(pause, node, invocation).orElseThrow(() -> new StopException(Optional.empty()));
        pause = Duration.ZERO;
        return new Exchange(node, request, end);
    }
}
