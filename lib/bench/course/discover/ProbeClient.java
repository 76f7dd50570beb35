package bench.course.discover;

import module java.base;
import bench.base.os.ProcessTimeout;
import bench.net.Service;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A minimal Maelstrom client, which talks to a single node over the stdin and stdout of its process. It also runs
 * Maelstrom's services, such as {@code lin-kv}, because the node may need them before it can reply.
 */
final class ProbeClient {

    private static final String CLIENT_ID = "c1";
    private static final String NODE_ID = "n0";
    private static final JsonMapper JSON = JsonMapper.shared();

    private final Process node;
    private final ProcessTimeout timeout;
    private final Map<String, Service> services;

    /** The {@code msg_id} of the latest request. */
    private int lastMessageId;

    /** @param maxProcessorTime how much processor time the node may use in total */
    ProbeClient(Process node, Duration maxProcessorTime) {
        boolean seqKvLags = false;
        this.services = Service.all(new SplittableRandom(0), seqKvLags);
        this.node = node;
        this.timeout = new ProcessTimeout(node, maxProcessorTime);
    }

    /**
     * Sends a request, and returns the body of the reply if it has the matching type, such as {@code echo_ok} for
     * {@code echo}. Returns empty for an error reply, after a timeout, and if the node exits.
     *
     * @param json    the body of the request, without {@code msg_id}
     * @param maxIdle how long the node may be idle without replying
     */
    Optional<JsonNode> request(String json, Duration maxIdle) throws InterruptedException {
        lastMessageId++;
        ObjectNode request = (ObjectNode) JSON.readTree(json);
        request.put("msg_id", lastMessageId);

        Optional<JsonNode> reply = timeout.await(() -> sendAndAwaitReply(request), maxIdle);
        return reply.filter(body -> acknowledges(request, body));
    }

    /** Returns the body of the reply, or a missing JSON node if the process closes its stdout first. */
    private JsonNode sendAndAwaitReply(ObjectNode request) throws IOException {
        sendToNode(CLIENT_ID, request);

        BufferedReader stdout = node.inputReader();
        for (String line = stdout.readLine(); line != null; line = stdout.readLine()) {
            JsonNode message = parseLeniently(line);
            String destination = message.path("dest").asString("");
            JsonNode body = message.path("body");
            if (destination.equals(CLIENT_ID) && isReplyTo(request, body)) {
                return body;
            }
            if (body instanceof ObjectNode object) {
                deliver(destination, object);
            }
        }
        return JSON.missingNode();
    }

    /** Delivers a message from the node to a service, or to the node itself. Any other message is dropped. */
    private void deliver(String destination, ObjectNode body) throws IOException {
        if (services.containsKey(destination)) {
            ObjectNode reply = services.get(destination).handle(NODE_ID, body);
            if (reply != null) {
                reply.set("in_reply_to", body.get("msg_id"));
                sendToNode(destination, reply);
            }
        } else if (destination.equals(NODE_ID)) {
            sendToNode(NODE_ID, body); // the node may forward requests to its leader, which is itself
        }
    }

    /**
     * Whether a message has the request's id or the matching reply type. The type alone is enough to identify the
     * workload; a wrong id is left for the real test to report.
     */
    private boolean isReplyTo(ObjectNode request, JsonNode body) {
        return body.path("in_reply_to").asInt(0) == lastMessageId || acknowledges(request, body);
    }

    private static boolean acknowledges(ObjectNode request, JsonNode reply) {
        String expectedType = request.get("type").asString() + "_ok";
        return reply.path("type").asString("").equals(expectedType);
    }

    /** Returns a missing JSON node for a line that is not JSON. Reporting such a line is left to the real test. */
    private static JsonNode parseLeniently(String line) {
        try {
            return JSON.readTree(line);
        } catch (JacksonException e) {
            return JSON.missingNode();
        }
    }

    private void sendToNode(String source, ObjectNode body) throws IOException {
        ObjectNode message = JSON.createObjectNode();
        message.put("id", lastMessageId);
        message.put("src", source);
        message.put("dest", NODE_ID);
        message.set("body", body);

        BufferedWriter stdin = node.outputWriter();
        stdin.write(message + "\n");
        stdin.flush();
    }
}
