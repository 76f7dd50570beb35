package bench.run;

import module java.base;
import bench.net.Cluster;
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
record Introduction(List<String> nodes, Workload workload, Cluster cluster, Supplier<RpcClient> clients,
                    Conduct conduct, BiConsumer<String, String> abort) {

    private static final long INIT_TIMEOUT_MILLIS = 10_000;
    private static final String NO_ANSWER = ": what it printed was not an answer";
    private static final int NOT_SUPPORTED = 10;
    private static final String MUST_ANSWER = ". It must answer %1$s with %1$s_ok, even if it does not use it";
    private static final Set<String> SETUP_REPLY_FIELDS = Set.of("type", "in_reply_to", "msg_id");
    private static final JsonMapper JSON = JsonMapper.shared();

    /** A request to a node that ran under this id at that time. */
    private record Question(RpcClient client, String id, Node node, String type, long timeoutMillis,
                            Consumer<ObjectNode> next) {
    }

    /**
     * Introduces all nodes, and continues when all have answered.
     *
     * @param beforeSetup may wait before it runs the workload's setup
     */
    void ofAll(Executor beforeSetup, Runnable next) {
        Runnable answered = afterAll(() -> beforeSetup.execute(() -> setUp(next)));
        nodes.forEach(node -> init(node, answered));
    }

    /** Introduces a node that was started again. */
    void of(String node) {
        init(node, () -> { });
    }

    /** What each node's answer calls, so that the last one goes on. */
    private Runnable afterAll(Runnable next) {
        int[] left = {nodes.size()};
        return () -> {
            if (--left[0] == 0) {
                next.run();
            }
        };
    }

    /** Sends init. Jepsen closes this client at once, but all others only at the end of the test. */
    private void init(String node, Runnable next) {
        ObjectNode init = JSON.createObjectNode().put("type", "init").put("node_id", node)
                .set("node_ids", JSON.valueToTree(nodes));
        RpcClient client = clients.get();
        ask(client, node, INIT_TIMEOUT_MILLIS, init, _ -> {
            client.close();
            next.run();
        });
    }

    /** Sends the workload's setup request. As in Jepsen, each node gets a client for this in any case. */
    private void setUp(Runnable next) {
        Runnable answered = afterAll(next);
        for (String node : nodes) {
            RpcClient client = clients.get();
            if (workload.setup() == null) {
                answered.run();
            } else {
                ask(client, node, workload.timeoutMillis(), workload.setup(), reply -> {
                    if (!SETUP_REPLY_FIELDS.containsAll(reply.propertyNames())) {
                        abort.accept(node, "answered with fields that are not in the protocol: " + reply);
                    }
                    answered.run();
                });
            }
        }
    }

    /** Sends a node a request, and continues when it has answered correctly. Otherwise the test ends. */
    private void ask(RpcClient client, String id, long timeoutMillis, ObjectNode request, Consumer<ObjectNode> next) {
        Question question = new Question(client, id, cluster.node(id), request.path("type").asString(), timeoutMillis,
                next);
        client.call(id, request, timeoutMillis, answer -> judge(question, answer));
        client.giveUpOnceDeaf(id, false);
    }

    private void judge(Question asked, RpcClient.Answer answer) {
        String type = asked.type;
        switch (answer) {
            case RpcClient.Reply(ObjectNode body) when body.path("type").asString("").equals(type + "_ok") ->
                    asked.next.accept(body);
            case RpcClient.Reply(ObjectNode body) -> abort.accept(asked.id,
                    "answered %s with %s, whose type is not \"%s_ok\"".formatted(type, body, type));
            case RpcClient.Failure(int code, String text) -> abort.accept(asked.id,
                    "answered %s with error %d: %s".formatted(type, code, JSON.writeValueAsString(text))
                            + (code == NOT_SUPPORTED ? MUST_ANSWER.formatted(type) : ""));
            case RpcClient.Silence _ when cluster.node(asked.id) != asked.node -> { } // it was killed in the meantime
            case RpcClient.Silence _ when asked.node.exit().isPresent() -> { } // which will end the test
            case RpcClient.Silence(boolean isExcused, _) when isExcused && !cluster.isDeaf(asked.id) -> // it was paused
                    asked.client.await(asked.id, asked.timeoutMillis, later -> judge(asked, later));
            case RpcClient.Silence _ when cluster.isDeaf(asked.id) -> abort.accept(asked.id,
                    "did not answer " + type + NO_ANSWER);
            case RpcClient.Silence _ -> abort.accept(asked.id, "did not answer %s within %d s%s".formatted(type,
                    asked.timeoutMillis / 1000, heardFrom(asked)));
        }
    }

    /** What a silent node has printed so far. Output that stays in a buffer is the classic mistake. */
    private String heardFrom(Question asked) {
        if (conduct.isHeardOf(asked.id)) {
            return NO_ANSWER;
        }
        String unfinished = asked.node.unfinishedLine();
        if (!unfinished.isEmpty()) {
            return ". It printed this without a line end: " + unfinished;
        }
        return ". If it printed an answer, is its output flushed after each line? What to answer: maelstrom help "
                + (asked.type.equals("init") ? "protocol" : "broadcast");
    }
}
