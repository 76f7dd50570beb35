package bench.workload.model;

import module java.base;
import bench.check.RequestExpectation;
import bench.check.liveness.Coordination;
import bench.check.liveness.LivenessChecker;
import bench.workload.generator.Invocation;

/** The one client of a quiet run. It sends the requests of a model's script, and repeats those that may be retried. */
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

    private final List<String> nodes;
    private final Coordination coordination;
    private final QuietRun.Transport transport;
    private final ExchangeChecker checker;
    private final Set<String> skippedTypes;
    private Duration pause = Duration.ZERO;

    /** Ends a script: after a mismatch, or because the run has ended. */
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
        if (coordination != Coordination.NONE) { // the nodes may elect a leader
            pause(Duration.ofNanos(LivenessChecker.RECOVERY_NANOS));
        }
    }

    /** The body of a message. Names and values of its fields alternate. */
    static Map<String, Object> body(String type, Object... fields) {
        Map<String, Object> body = new LinkedHashMap<>(Map.of("type", type));
        for (int i = 0; i < fields.length; i += 2) {
            body.put((String) fields[i], fields[i + 1]);
        }
        return body;
    }

    /** The pause after a change. */
    static Duration settlingTime(Coordination coordination) {
        return coordination == Coordination.NONE ? Duration.ZERO : SETTLING_TIME;
    }

    List<String> nodes() {
        return nodes;
    }

    /** The node whose turn this is. */
    String node(int turn) {
        return nodes.get(turn % nodes.size());
    }

    /** All nodes in order, and again if they are few. */
    List<String> turns() {
        return IntStream.range(0, Math.max(MIN_TURNS, nodes.size())).mapToObj(this::node).toList();
    }

    /** Lets time pass before the next request. */
    void pause(Duration time) {
        pause = pause.plus(time);
    }

    /** Sends a request until it gets the expected reply, and returns that reply. */
    Map<?, ?> ask(String node, Map<String, Object> request) {
        if (skippedTypes.contains(request.get("type"))) {
            return Map.of();
        }
        String target = node;
        Duration retry = FIRST_RETRY;
        while (true) {
            Exchange exchange = send(target, request);
            switch (checker.check(exchange)) {
                case CHANGED -> {
                    transport.accepted(exchange);
                    pause(settlingTime(coordination));
                    return exchange.reply();
                }
                case READ -> {
                    transport.accepted(exchange);
                    return exchange.reply();
                }
                case TRY_NEXT_NODE -> target = node(nodes.indexOf(target) + 1);
                case TRY_LATER -> {
                    pause(retry);
                    retry = Collections.min(List.of(retry.multipliedBy(2), MAX_RETRY));
                    target = node;
                }
                case STOP -> throw new StopException();
            }
        }
    }

    private Exchange send(String node, Map<String, Object> request) {
        Invocation invocation =
                new Invocation(RequestExpectation.REQUEST, new RequestExpectation(request, List.of(), false).value());
        Exchange exchange = transport.perform(pause, node, invocation).orElseThrow(StopException::new);
        pause = Duration.ZERO;
        return exchange;
    }
}
