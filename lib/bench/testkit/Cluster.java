package bench.testkit;

import module java.base;
import bench.history.Partition;
import bench.net.Service;
import bench.node.NodeFactory;
import bench.run.simulation.SteppedRun;
import tools.jackson.databind.JsonNode;

/**
 * Simulated nodes {@code n0}, {@code n1}, … that a test controls step by step. Time is virtual, and passes only in
 * {@link #request}, {@link PendingRequest#await} and {@link #advance}. Only one thread at a time may use a cluster.
 * See lib/docs/junit.md.
 */
public final class Cluster implements AutoCloseable {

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
        return send(node, request).await();
    }

    /** Sends a request like {@link #request(String, Record)}, and returns the reply as a record. */
    public <R extends Record> R request(String node, Record request, Class<R> replyType) {
        return send(node, request).await(replyType);
    }

    /** Starts a request, and returns before any time passes. Requests that overlap come from different clients. */
    public PendingRequest send(String node, Record request) {
        return new PendingRequest(
                this,
                node,
                Bodies.typeOf(request.getClass()),
                steps().send(known(node), Bodies.encode(request), PendingRequest.TIMEOUT));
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

    /** Drops the messages from one node to another until {@link #heal}. Those in the other direction still arrive. */
    public void partitionOneWay(String from, String to) {
        block(known(to), List.of(known(from)));
        applyDrops();
    }

    private void separate(List<String> left, List<String> right) {
        left.forEach(node -> block(node, right));
        right.forEach(node -> block(node, left));
        applyDrops();
    }

    /** Makes a new set, because the journal keeps the old one. */
    private void block(String receiver, List<String> senders) {
        Set<String> all = new TreeSet<>(drops.getOrDefault(receiver, Set.of()));
        all.addAll(senders);
        drops.put(receiver, all);
    }

    /** Drops the messages of this record's type that nodes and services send to each other, until {@link #heal}. */
    public void drop(Class<? extends Record> type) {
        drop(Bodies.typeOf(type));
    }

    /** Drops messages like {@link #drop(Class)}, by the name of their type, such as {@code cas_ok}. */
    public void drop(String type) {
        steps().drop(Objects.requireNonNull(type));
    }

    /** Holds back what one node or service sends to another from now on, until {@link #release}. */
    public void hold(String from, String to) {
        steps().hold(knownServer(from), knownServer(to));
    }

    /** Ends a {@link #hold}. The messages go on in their order, as if they were sent now. */
    public void release(String from, String to) {
        steps().release(knownServer(from), knownServer(to));
    }

    /** Ends all partitions and drops. Dropped messages stay lost, and held ones stay held. */
    public void heal() {
        steps().stopDropping();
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

    SteppedRun steps() {
        if (isClosed) {
            throw new IllegalStateException("the cluster is closed");
        }
        ReportOnFailure.noteUse(run);
        return run.steps();
    }

    private String knownServer(String name) {
        if (!nodes().contains(name) && !Service.NAMES.contains(name)) {
            throw new IllegalArgumentException(
                    "there is no node or service %s; the nodes are %s, and the services %s"
                            .formatted(name, nodes(), new TreeSet<>(Service.NAMES)));
        }
        return name;
    }

    private String known(String node) {
        if (!nodes().contains(node)) {
            throw new IllegalArgumentException("there is no node " + node + "; the nodes are " + nodes());
        }
        return node;
    }
}
