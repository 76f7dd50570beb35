package bench.testkit;

import module java.base;
import bench.history.Partition;
import bench.node.NodeFactory;
import bench.run.SteppedRun;
import bench.run.client.RpcClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Simulated nodes {@code n0}, {@code n1}, … that a test controls step by step. Time is virtual, and passes only in
 * {@link #request} and {@link #advance}. Only one thread at a time may use a cluster. See lib/docs/junit.md.
 */
public final class Cluster implements AutoCloseable {

    /** As long as Maelstrom's clients wait. */
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);

    private final ClusterRun run;
    /** For each node, the nodes whose messages do not reach it. */
    private final Map<String, Set<String>> drops = new TreeMap<>();
    private boolean isClosed;

    Cluster(ClusterRun run) {
        this.run = run;
        try {
            steps().start();
        } catch (RuntimeException e) {
            run.steps().close();
            throw e;
        }
    }

    /** @param program a script such as {@code my_broadcast.java}, relative to the working directory */
    public static ClusterBuilder of(String program) {
        return new ClusterBuilder(program, Optional.empty());
    }

    /** For tools that load a script's classes themselves, such as a mutation tester. */
    public static ClusterBuilder of(Path source, NodeFactory loaded) {
        return new ClusterBuilder(source.toString(), Optional.of(loaded));
    }

    public List<String> nodes() {
        return run.nodes();
    }

    /**
     * Sends a record to a node as a client, and waits for the reply. {@code new Read()} must get a {@code read_ok}.
     *
     * @throws RequestFailedException if the node replies with an error, or not within 5 s
     */
    public JsonNode request(String node, Record request) {
        ObjectNode body = Bodies.encode(request);
        String type = Bodies.typeOf(request.getClass());
        ObjectNode reply = switch (steps().request(known(node), body, REQUEST_TIMEOUT)) {
            case RpcClient.Reply answer -> answer.body();
            case RpcClient.Failure(int code, String text) -> throw new RequestFailedException(code,
                    "%s answered %s with error %d: %s".formatted(node, type, code, text));
            case RpcClient.Silence _ -> throw new RequestFailedException(RequestFailedException.TIMEOUT,
                    "%s did not answer %s within %d s".formatted(node, type, REQUEST_TIMEOUT.toSeconds()));
        };
        if (!reply.path("type").asString("").equals(type + "_ok")) {
            throw new AssertionError("%s answered with %s, whose type is not \"%s_ok\"".formatted(node, reply, type));
        }
        return reply;
    }

    /** Sends a request like {@link #request(String, Record)}, and returns the reply as a record. */
    public <R extends Record> R request(String node, Record request, Class<R> replyType) {
        return Bodies.decode(request(node, request), replyType);
    }

    /** Lets virtual time pass: timers fire, and messages arrive. */
    public void advance(Duration time) {
        if (time.isNegative()) {
            throw new IllegalArgumentException("time cannot go back: advance(" + time + ")");
        }
        steps().advance(time);
    }

    /** Separates these nodes from all others until {@link #heal}. They still reach each other, clients and services. */
    public void isolate(String... nodes) {
        List<String> side = Stream.of(nodes).map(this::known).toList();
        separate(side, nodes().stream().filter(node -> !side.contains(node)).toList());
    }

    /** Drops the messages between two nodes, in both directions, until {@link #heal}. */
    public void partition(String one, String other) {
        separate(List.of(known(one)), List.of(known(other)));
    }

    private void separate(List<String> left, List<String> right) {
        left.forEach(node -> drop(node, right));
        right.forEach(node -> drop(node, left));
        applyDrops();
    }

    /** Makes a new set, because the journal keeps the old one. */
    private void drop(String receiver, List<String> senders) {
        Set<String> all = new TreeSet<>(drops.getOrDefault(receiver, Set.of()));
        all.addAll(senders);
        drops.put(receiver, all);
    }

    /** Ends all partitions. The messages that they have dropped stay lost. */
    public void heal() {
        drops.clear();
        applyDrops();
    }

    private void applyDrops() {
        steps().partition(new Partition("cut", new TreeMap<>(drops)));
    }

    /** Stops a node without warning. It loses its memory, and keeps its disk. */
    public void kill(String node) {
        steps().kill(known(node));
    }

    /** Starts a node again, and sends it {@code init}. If it is running, it is killed first. */
    public void restart(String node) {
        steps().restart(known(node));
    }

    /** What nodes and services have sent to each other so far, in order, including messages that were lost. */
    public List<SentMessage> messages() {
        return run.serverMessages();
    }

    /** The bodies of those {@link #messages} that have this record's type. */
    public <R extends Record> List<R> messages(Class<R> type) {
        String name = Bodies.typeOf(type);
        return messages().stream().filter(sent -> sent.type().equals(name)).map(sent -> sent.as(type)).toList();
    }

    /** Stops the nodes, and warns of their mistakes. A failed {@code assert} in a node fails the test. */
    @Override
    public void close() {
        if (!isClosed) {
            isClosed = true;
            run.steps().close();
            run.checkNodes();
        }
    }

    private SteppedRun steps() {
        if (isClosed) {
            throw new IllegalStateException("the cluster is closed");
        }
        ReportOnFailure.noteUse(run);
        return run.steps();
    }

    private String known(String node) {
        if (!nodes().contains(node)) {
            throw new IllegalArgumentException("there is no node " + node + "; the nodes are " + nodes());
        }
        return node;
    }
}
