package bench.run;

import module java.base;
import bench.base.text.Printable;
import bench.finding.NodeError;
import bench.finding.NodeError.Type;
import bench.history.Event;
import bench.history.Header;
import bench.history.Journal;
import bench.history.OpError;
import bench.history.Thrown;
import bench.net.Cluster;
import bench.net.EventLoop;
import bench.net.Message;
import bench.net.Network;
import bench.net.Node;
import bench.run.client.Conduct;
import bench.run.client.RpcClient;
import bench.workload.Workload;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tells nodes what they must know before clients come: who they are ({@code init}), and what the workload sets up. A
 * node that does not answer as it should ends the test.
 */
final class Introduction implements Journal {

    private static final long INIT_TIMEOUT_MILLIS = 10_000;
    /** On a busy machine, a node that is still at work on init gets further seconds, up to a minute in all. */
    private static final long EXTENSION_MILLIS = 1_000;
    private static final int MAX_EXTENSIONS = 50;
    private static final Set<String> SETUP_REPLY_FIELDS = Set.of("type", "in_reply_to", "msg_id");
    private static final JsonMapper JSON = JsonMapper.shared();

    private final EventLoop loop;
    private final List<String> nodes;
    private final Cluster cluster;
    private final Network network;
    private final Supplier<RpcClient> clients;
    private final Conduct conduct;
    private final BiConsumer<String, NodeError> abort;

    /** The nodes that have answered since the last {@link #awaitAnswers}. */
    private final Set<String> answeredNodes = new HashSet<>();

    private final Set<String> askedNodes = new HashSet<>();

    /**
     * The last request that each node has sent to a service or a peer while it owed an answer. If the node never
     * answers, it probably still waits for the reply to that request, so the error message names the request.
     */
    private final Map<String, Event.Send> ownRequests = new HashMap<>();

    /**
     * A request to a node that ran under this id at that time.
     *
     * @param survived an exception after which the node has still answered init
     */
    private record Question(RpcClient client, String id, Node node, String type, long timeoutMillis,
                            Optional<Thrown> survived, Consumer<ObjectNode> onReply) {
    }

    /** @param abort gets a node that does not answer as it should, and ends the test */
    Introduction(EventLoop loop, List<String> nodes, Cluster cluster, Network network, Supplier<RpcClient> clients,
                 Conduct conduct, BiConsumer<String, NodeError> abort) {
        this.loop = loop;
        this.nodes = nodes;
        this.cluster = cluster;
        this.network = network;
        this.clients = clients;
        this.conduct = conduct;
        this.abort = abort;
    }

    /** Sends init. Jepsen closes this client at once, but all others only at the end of the test. */
    void sendInit(String node) {
        ObjectNode init = JSON.createObjectNode().put("type", "init").put("node_id", node)
                .set("node_ids", JSON.valueToTree(nodes));
        RpcClient client = clients.get();
        ask(client, node, INIT_TIMEOUT_MILLIS, init, _ -> client.close());
    }

    /** Sends all nodes the workload's setup request. As in Jepsen, each node gets a client for this in any case. */
    void sendSetup(Workload workload) {
        for (String node : nodes) {
            RpcClient client = clients.get();
            Optional<ObjectNode> setup = workload.setup();
            if (setup.isPresent()) {
                ask(client, node, workload.timeoutMillis(), setup.get(), reply -> checkSetupReply(node, reply));
            } else {
                answeredNodes.add(node);
            }
        }
    }

    private void checkSetupReply(String node, ObjectNode reply) {
        if (!SETUP_REPLY_FIELDS.containsAll(reply.propertyNames())) {
            abort.accept(node, Type.EXTRA_FIELDS.with(reply));
        }
    }

    /** Runs the event loop until every node has answered its request. */
    void awaitAnswers() {
        loop.runUntil(() -> answeredNodes.size() == nodes.size());
        answeredNodes.clear();
    }

    @Override
    public void record(long nanos, Event event) {
        if (event instanceof Event.Send send && askedNodes.contains(send.src()) && !Message.isClient(send.dest())) {
            Header header = send.header();
            boolean expectsReply = !header.isReply() && !header.msgId().isEmpty();
            if (expectsReply) {
                ownRequests.put(send.src(), send);
            }
        }
    }

    /** Sends a node a request. {@code onReply} gets a correct answer, and anything else ends the test. */
    private void ask(RpcClient client, String id, long timeoutMillis, ObjectNode request,
                     Consumer<ObjectNode> onReply) {
        String type = request.path("type").asString();
        Node node = cluster.node(id);
        Question question = new Question(client, id, node, type, timeoutMillis,
                type.equals("init") ? Optional.empty() : node.lastFatalException(), onReply);
        askedNodes.add(id);
        ownRequests.remove(id);
        long sinceNanos = network.unheldNanos(id);
        client.send(id, request, timeoutMillis, answer -> judge(question, answer, sinceNanos, 0));
        client.giveUpOnceDeaf(id, false);
    }

    /** @param sinceNanos when the timeout began, as {@link Network#unheldNanos} counts */
    private void judge(Question asked, RpcClient.Answer answer, long sinceNanos, int extensions) {
        String type = asked.type;
        long nowNanos = network.unheldNanos(asked.id);
        long leftMillis = asked.timeoutMillis - TimeUnit.NANOSECONDS.toMillis(nowNanos - sinceNanos);
        switch (answer) {
            case RpcClient.Reply(ObjectNode body) when body.path("type").asString("").equals(type + "_ok") -> {
                if (cluster.node(asked.id) == asked.node) { // or it has restarted since, and owes another answer
                    askedNodes.remove(asked.id);
                }
                answeredNodes.add(asked.id);
                asked.onReply.accept(body);
            }
            case RpcClient.Reply(ObjectNode body) -> abort.accept(asked.id, Type.WRONG_TYPE.with(type, body));
            case RpcClient.Failure failure -> abort.accept(asked.id,
                    (failure.code() == OpError.NOT_SUPPORTED ? Type.NOT_SUPPORTED : Type.ERROR_REPLY)
                            .with(type, failure.describe(JSON::writeValueAsString)));
            case RpcClient.Silence _ when cluster.node(asked.id) != asked.node -> { } // it was killed in the meantime
            case RpcClient.Silence _ when asked.node.exit().isPresent() -> { } // which will end the test
            case RpcClient.Silence(boolean isExcused, _) when isExcused && !cluster.isDeaf(asked.id) -> // it was paused
                    await(asked, asked.timeoutMillis, nowNanos, extensions);
            case RpcClient.Silence _ when cluster.isDeaf(asked.id) -> abort.accept(asked.id,
                    Type.DEAF_BEFORE_ANSWER.with(type));
            // Its messages were held. That is no excuse for a node that has asked nobody.
            case RpcClient.Silence _ when leftMillis > 0 && ownRequests.containsKey(asked.id) ->
                    await(asked, leftMillis, sinceNanos, extensions);
            case RpcClient.Silence _ when type.equals("init") && extensions < MAX_EXTENSIONS
                    && asked.node.isStarved(Duration.ofMillis(INIT_TIMEOUT_MILLIS)) ->
                    await(asked, EXTENSION_MILLIS, sinceNanos, extensions + 1);
            case RpcClient.Silence _ -> abort.accept(asked.id, heardFrom(asked));
        }
    }

    private void await(Question asked, long millis, long sinceNanos, int extensions) {
        asked.client.await(asked.id, millis, answer -> judge(asked, answer, sinceNanos, extensions));
    }

    /** What a silent node has printed so far. Output that stays in a buffer is the classic mistake. */
    private NodeError heardFrom(Question asked) {
        long seconds = asked.timeoutMillis / 1000;
        if (conduct.isHeardOf(asked.id)) {
            return Type.UNUSABLE_ANSWER.with(asked.type, seconds);
        }
        String unfinished = asked.node.unfinishedLine();
        if (!unfinished.isEmpty()) {
            return Type.UNFINISHED_ANSWER.with(asked.type, seconds, unfinished);
        }
        Optional<Thrown> fatal = asked.node.lastFatalException();
        if (fatal.isPresent() && !fatal.equals(asked.survived)) {
            return Type.THREW_BEFORE_ANSWER.with(new Thrown.Origin(fatal.get().stack()), asked.type,
                    Printable.text(fatal.get().text()));
        }
        String topic = asked.type.equals("init") ? "protocol" : "broadcast";
        Event.Send own = ownRequests.get(asked.id);
        if (own != null) {
            String type = Printable.text(own.header().type());
            return Type.NO_ANSWER_AFTER_REQUEST.with(asked.type, seconds, type, own.dest(), topic);
        }
        return Type.NO_ANSWER.with(asked.type, seconds, topic);
    }
}
