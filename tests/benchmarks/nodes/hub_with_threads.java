//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES HubState.java

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

// The algorithm of hub.java in plain Java, with a pool of threads, a scheduled executor and futures. It has static
// fields, as most programs do, so each node loads its classes anew.

static final JsonMapper JSON = new JsonMapper();
static final HubState STATE = new HubState();
static final long FORWARD_TIMEOUT_MILLIS = 2_000;

final Map<Long, CompletableFuture<ObjectNode>> calls = new ConcurrentHashMap<>();
final AtomicLong lastMsgId = new AtomicLong();
volatile String id;

ObjectNode body(String type) {
    return JSON.createObjectNode().put("type", type);
}

void send(String to, ObjectNode body) {
    IO.println(JSON.writeValueAsString(JSON.createObjectNode().put("src", id).put("dest", to).set("body", body)));
}

CompletableFuture<ObjectNode> call(String to, ObjectNode body, long timeoutMillis) {
    long msgId = lastMsgId.incrementAndGet();
    CompletableFuture<ObjectNode> reply = new CompletableFuture<>();
    calls.put(msgId, reply);
    send(to, body.deepCopy().put("msg_id", msgId));
    return reply.orTimeout(timeoutMillis, TimeUnit.MILLISECONDS);
}

void deliver(String peer, List<Long> batch) {
    call(peer, body("batch").putPOJO("values", batch), HubState.TIMEOUT_MILLIS).exceptionally(_ -> {
        STATE.queue(peer, batch);
        return null;
    });
}

List<String> texts(JsonNode list) {
    return list.valueStream().map(JsonNode::asString).toList();
}

Map<String, Integer> offsets(JsonNode request) {
    return JSON.readerForMapOf(Integer.class).readValue(request.get("offsets"));
}

ObjectNode answer(String from, ObjectNode request) {
    String type = request.get("type").asString();
    ObjectNode reply = body(type + "_ok");
    if (!id.equals(HubState.HUB) && (request.has("key") || request.has("keys") || request.has("offsets"))) {
        return call(HubState.HUB, request, FORWARD_TIMEOUT_MILLIS).join();
    }
    switch (type) {
        case "broadcast" -> STATE.add(List.of(request.get("message").asLong()), from);
        case "batch" -> STATE.add(request.get("values").valueStream().map(JsonNode::asLong).toList(), from);
        case "read" -> reply.putPOJO("messages", STATE.values());
        case "send" -> reply.put("offset", STATE.append(request.get("key").asString(), request.get("msg").asLong()));
        case "poll" -> reply.putPOJO("msgs", STATE.poll(offsets(request)));
        case "commit_offsets" -> STATE.commit(offsets(request));
        case "list_committed_offsets" -> reply.putPOJO("offsets", STATE.committed(texts(request.get("keys"))));
        default -> { }
    }
    return reply;
}

void main() {
    Executor workers = Executors.newCachedThreadPool();
    Executors.newSingleThreadScheduledExecutor().scheduleWithFixedDelay(
            () -> STATE.takeBatches().forEach(this::deliver), 0, HubState.FLUSH_MILLIS, TimeUnit.MILLISECONDS);
    while (IO.readln() instanceof String line) {
        JsonNode message = JSON.readTree(line);
        String from = message.get("src").asString();
        ObjectNode body = (ObjectNode) message.get("body");
        if (body.has("node_id")) {
            id = body.get("node_id").asString();
            STATE.init(id, texts(body.get("node_ids")));
        }
        if (!body.has("in_reply_to")) {
            workers.execute(() -> send(from, answer(from, body).set("in_reply_to", body.get("msg_id"))));
        } else if (calls.remove(body.get("in_reply_to").asLong()) instanceof CompletableFuture<ObjectNode> call) {
            call.complete(body);
        }
    }
    System.exit(0);
}
