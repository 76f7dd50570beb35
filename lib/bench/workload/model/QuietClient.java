package bench.workload.model;

import module java.base;
import bench.check.RequestExpectation;
import bench.check.liveness.Coordination;
import bench.check.liveness.LivenessChecker;
import bench.workload.generator.Invocation;

/**
 * The only client of the quiet run (a test without faults that sends one request at a time). {@link Model#exercise},
 * the <em>script</em>, sends its requests through this client. The client passes each reply to an
 * {@link ExchangeChecker}, and repeats a request for as long as the node may only lag, or may wait for an election.
 */
public final class QuietClient {

    /**
     * For how long a request is repeated: three times what the official tests allow for an election, or for a value to
     * spread.
     */
    public static final long MAX_WAIT_NANOS = 3 * LivenessChecker.RECOVERY_NANOS;

    /** The pause before the first retry. It is short, so that a quick node costs little time, and then doubles. */
    private static final Duration FIRST_RETRY = Duration.ofMillis(20);

    /** The longest pause between two tries. */
    public static final Duration MAX_RETRY = Duration.ofSeconds(1);

    /** The pause after a change, because a node may still hold a lock for a moment after its reply. */
    private static final Duration SETTLING_TIME = Duration.ofMillis(100);

    /** The minimum length of {@link #roundRobinNodes}. This many requests expose a node that fails every tenth one. */
    private static final int MIN_TURNS = 12;

    private final List<String> nodes;
    private final Coordination coordination;
    private final QuietRun.Transport transport;
    private final ExchangeChecker checker;

    /** The types of request that are not sent, although the script asks for them. */
    private final Set<String> skippedTypes;

    /** How long to wait before the next request. */
    private Duration pendingPause = Duration.ZERO;

    /** Ends a script early: after a mismatch, or because the run has ended. */
    static final class StopException extends RuntimeException {}

    QuietClient(
            List<String> nodes,
            Coordination coordination,
            QuietRun.Transport transport,
            ExchangeChecker checker,
            Set<String> skippedTypes) {
        this.nodes = nodes;
        this.coordination = coordination;
        this.transport = transport;
        this.checker = checker;
        this.skippedTypes = skippedTypes;
        if (coordination != Coordination.NONE) { // the nodes may first elect a leader
            delayNextRequest(Duration.ofNanos(LivenessChecker.RECOVERY_NANOS));
        }
    }

    /** Returns the body of a message. For example, {@code body("add", "delta", 3)} is an add whose delta is 3. */
    static Map<String, Object> body(String type, Object... namesAndValues) {
        Map<String, Object> body = new LinkedHashMap<>(Map.of("type", type));
        for (int i = 0; i < namesAndValues.length; i += 2) {
            body.put((String) namesAndValues[i], namesAndValues[i + 1]);
        }
        return body;
    }

    /** Returns the pause after a change. Nodes that need not coordinate have no reason for locks, and get none. */
    static Duration settlingTime(Coordination coordination) {
        return coordination == Coordination.NONE ? Duration.ZERO : SETTLING_TIME;
    }

    List<String> nodes() {
        return nodes;
    }

    /** Returns the node whose turn this is, round-robin. */
    String nodeForTurn(int turn) {
        return nodes.get(turn % nodes.size());
    }

    /** Returns all nodes in order, repeated if necessary until the list has {@link #MIN_TURNS} entries. */
    List<String> roundRobinNodes() {
        return IntStream.range(0, Math.max(MIN_TURNS, nodes.size())).mapToObj(this::nodeForTurn).toList();
    }

    /** Adds to the time that passes before the next request. */
    void delayNextRequest(Duration time) {
        pendingPause = pendingPause.plus(time);
    }

    /**
     * Sends a request until it gets an acceptable reply, and returns that reply. Returns an empty map if the type of
     * the request is skipped.
     *
     * @throws StopException if the reply is a mismatch, or the run has ended
     */
    Map<?, ?> sendUntilAccepted(String node, Map<String, Object> request) {
        return exchangeUntilAccepted(node, request).<Map<?, ?>>map(Exchange::reply).orElse(Map.of());
    }

    /** Does what {@link #sendUntilAccepted} does, but returns the whole last exchange; empty if there is none. */
    Optional<Exchange> exchangeUntilAccepted(String node, Map<String, Object> request) {
        if (skippedTypes.contains(request.get("type"))) {
            return Optional.empty();
        }
        String target = node;
        Duration retryPause = FIRST_RETRY;
        while (true) {
            Exchange exchange = send(target, request);
            switch (checker.check(exchange)) {
                case CHANGED -> {
                    transport.accepted(exchange);
                    delayNextRequest(settlingTime(coordination));
                    return Optional.of(exchange);
                }
                case READ -> {
                    transport.accepted(exchange);
                    return Optional.of(exchange);
                }
                case TRY_NEXT_NODE -> target = nodeForTurn(nodes.indexOf(target) + 1);
                case TRY_LATER -> {
                    delayNextRequest(retryPause);
                    retryPause = Collections.min(List.of(retryPause.multipliedBy(2), MAX_RETRY));
                    target = node;
                }
                case STOP -> throw new StopException();
            }
        }
    }

    /** Waits for the pending pause, and sends a request once. */
    private Exchange send(String node, Map<String, Object> request) {
        RequestExpectation anyReply = RequestExpectation.withAnyAnswer(request); // the model checks the reply instead
        Invocation invocation = new Invocation(RequestExpectation.REQUEST, anyReply.value());

        Exchange exchange = transport.perform(pendingPause, node, invocation).orElseThrow(StopException::new);
        pendingPause = Duration.ZERO;
        return exchange;
    }
}
