package bench.testkit;

import module java.base;
import bench.history.Partition;
import bench.net.Service;
import bench.node.NodeFactory;
import bench.run.simulation.SteppedRun;
import bench.workload.Bodies;
import tools.jackson.databind.JsonNode;

/**
 * A simulated cluster of nodes {@code n0}, {@code n1}, … that a JUnit test controls step by step. For example:
 *
 * <pre>{@code
 * try (Cluster cluster = Cluster.of("my_broadcast.java").nodes(3).start()) {
 *     cluster.nodes().forEach(node -> cluster.request(node, topology));
 *     cluster.isolate("n2");
 *     cluster.request("n0", new Broadcast(7));
 *     cluster.heal();
 *     cluster.advance(Duration.ofSeconds(5));
 *     assertEquals(Set.of(7L), cluster.request("n2", new Read(), ReadOk.class).messages());
 * }
 * }</pre>
 *
 * <p>Time is virtual, and passes only in {@link #request}, {@link PendingRequest#await} and {@link #advance}. Only one
 * thread at a time may use a cluster. See lib/docs/junit.md.
 */
public final class Cluster implements AutoCloseable {

    private final ClusterRun run;
    private boolean isClosed;

    Cluster(ClusterRun run) {
        this.run = run;
        try {
            useSimulation().start();
        } catch (RuntimeException e) {
            run.steps().close();
            throw e;
        }
    }

    /**
     * Returns a builder for a cluster whose nodes run this program.
     *
     * @param program a script such as {@code my_broadcast.java}, relative to the working directory
     */
    public static ClusterBuilder of(String program) {
        return new ClusterBuilder(program, Optional.empty());
    }

    /** Returns a builder for a script whose classes the caller has loaded itself, as a mutation tester does. */
    public static ClusterBuilder of(Path source, NodeFactory loaded) {
        return new ClusterBuilder(source.toString(), Optional.of(loaded));
    }

    /** Returns the ids of all nodes, including those that are killed. */
    public List<String> nodes() {
        return run.nodes();
    }

    /**
     * Sends a record to a node as a client, and waits for the reply. {@code new Read()} must get a {@code read_ok}.
     *
     * @throws RequestFailedException if the node replies with an error, or not within 5 s
     */
    public JsonNode request(String node, Record request) {
        return send(node, request).await();
    }

    /** Sends a request like {@link #request(String, Record)}, and returns the reply as a record. */
    public <R extends Record> R request(String node, Record request, Class<R> replyType) {
        return send(node, request).await(replyType);
    }

    /** Starts a request, and returns before any time passes. Requests that overlap come from different clients. */
    public PendingRequest send(String node, Record request) {
        String type = Bodies.typeOf(request.getClass());
        var answer = useSimulation().send(requireNode(node), Bodies.encode(request), PendingRequest.TIMEOUT);
        return new PendingRequest(this, node, type, answer);
    }

    /** Lets virtual time pass: timers fire, and messages arrive. */
    public void advance(Duration time) {
        if (time.isNegative()) {
            throw new IllegalArgumentException("time cannot go back: advance(" + time + ")");
        }
        useSimulation().advance(time);
    }

    /** Separates these nodes from all others until {@link #heal}. They still reach each other, clients and services. */
    public void isolate(String... nodes) {
        List<String> isolated = Stream.of(nodes).map(this::requireNode).toList();
        List<String> others = nodes().stream().filter(node -> !isolated.contains(node)).toList();
        separate(isolated, others);
    }

    /** Drops the messages between two nodes, in both directions, until {@link #heal}. */
    public void partition(String one, String other) {
        separate(List.of(requireNode(one)), List.of(requireNode(other)));
    }

    /** Drops the messages from one node to another until {@link #heal}. Those in the other direction still arrive. */
    public void partitionOneWay(String from, String to) {
        block(Map.of(requireNode(to), Set.of(requireNode(from))));
    }

    private void separate(List<String> left, List<String> right) {
        Map<String, Set<String>> blockedSenders = new TreeMap<>();
        left.forEach(node -> blockedSenders.put(node, new TreeSet<>(right)));
        right.forEach(node -> blockedSenders.put(node, new TreeSet<>(left)));
        block(blockedSenders);
    }

    /** Begins a partition. The map has for each node the senders whose messages no longer reach it. */
    private void block(Map<String, Set<String>> blockedSenders) {
        useSimulation().partition(new Partition("cut", blockedSenders));
    }

    /** Drops the messages of this record's type that nodes and services send to each other, until {@link #heal}. */
    public void drop(Class<? extends Record> type) {
        drop(Bodies.typeOf(type));
    }

    /** Drops messages like {@link #drop(Class)}, by the name of their type, such as {@code cas_ok}. */
    public void drop(String type) {
        useSimulation().drop(Objects.requireNonNull(type));
    }

    /** Holds back what one node or service sends to another from now on, until {@link #release}. */
    public void hold(String from, String to) {
        useSimulation().hold(requireNodeOrService(from), requireNodeOrService(to));
    }

    /** Ends a {@link #hold}. The messages go on in their order, as if they were sent now. */
    public void release(String from, String to) {
        useSimulation().release(requireNodeOrService(from), requireNodeOrService(to));
    }

    /** Ends all partitions and drops. Dropped messages stay lost, and held ones stay held. */
    public void heal() {
        useSimulation().stopDropping();
        useSimulation().heal();
    }

    /** Stops a node without warning. It loses its memory, and keeps its disk. */
    public void kill(String node) {
        useSimulation().kill(requireNode(node));
    }

    /** Starts a node again, and sends it {@code init}. If it is running, it is killed first. */
    public void restart(String node) {
        useSimulation().restart(requireNode(node));
    }

    /** Returns what nodes and services have sent to each other so far, in order, including lost messages. */
    public List<SentMessage> messages() {
        return run.serverMessages();
    }

    /** Returns the bodies of those {@link #messages} that have this record's type. */
    public <R extends Record> List<R> messages(Class<R> type) {
        String name = Bodies.typeOf(type);
        return messages().stream().filter(sent -> sent.type().equals(name)).map(sent -> sent.as(type)).toList();
    }

    /** Stops the nodes, and prints a warning for each node error. A failed {@code assert} in a node fails the test. */
    @Override
    public void close() {
        if (!isClosed) {
            isClosed = true;
            run.steps().close();
            run.checkNodes();
        }
    }

    /** Returns the simulation, and marks this cluster as the one to report if the current test fails. */
    SteppedRun useSimulation() {
        if (isClosed) {
            throw new IllegalStateException("the cluster is closed");
        }
        ReportOnFailure.noteUse(run);
        return run.steps();
    }

    private String requireNodeOrService(String name) {
        if (!nodes().contains(name) && !Service.NAMES.contains(name)) {
            throw new IllegalArgumentException(
                    "there is no node or service %s; the nodes are %s, and the services %s"
                            .formatted(name, nodes(), new TreeSet<>(Service.NAMES)));
        }
        return name;
    }

    private String requireNode(String node) {
        if (!nodes().contains(node)) {
            throw new IllegalArgumentException("there is no node " + node + "; the nodes are " + nodes());
        }
        return node;
    }
}
