//JAVA 25+
//SOURCES Memory.java
//SOURCES JsonObject.java

// Serves every workload from a Memory, without the helper. One thread reads, and another one answers.

static final int KEY_DOES_NOT_EXIST = 20;
static final int PRECONDITION_FAILED = 22;

/** Static, so nodes that wrongly shared their classes would pass where they must fail. */
static final Memory MEMORY = new Memory();
boolean isSet;

void main(String... args) {
    isSet = List.of(args).contains("g-set");
    try (ExecutorService handler = Executors.newSingleThreadExecutor()) {
        while (IO.readln() instanceof String line) {
            handler.execute(() -> answer(JsonObject.parse(line)));
        }
    }
}

void answer(JsonObject message) {
    JsonObject request = message.field("body");
    JsonObject reply = new JsonObject();
    reply.put("type", request.get("type") + "_ok");
    reply.put("in_reply_to", request.get("msg_id"));
    handle(request, reply);
    IO.println(JsonObject.format(Map.of("src", message.get("dest"), "dest", message.get("src"), "body", reply)));
}

void handle(JsonObject request, JsonObject reply) {
    switch (request.<String>field("type")) {
        case "init" -> { }
        case "echo" -> reply.put("echo", request.get("echo"));
        case "generate" -> reply.put("id", ++MEMORY.total);
        case "topology" -> MEMORY.hasTopology = true;
        case "broadcast" -> MEMORY.elements.add(request.get("message"));
        case "add" -> add(request);
        case "read" -> reply.putAll(read(request.get("key")));
        case "write" -> MEMORY.values.put(request.get("key"), request.get("value"));
        case "cas" -> reply.putAll(cas(request.get("key"), request.get("from"), request.get("to")));
        case "send" -> reply.put("offset", MEMORY.append(request.field("key"), request.get("msg")));
        case "poll" -> reply.put("msgs", MEMORY.poll(request.field("offsets")));
        case "commit_offsets" -> MEMORY.commit(request.field("offsets"));
        case "list_committed_offsets" -> reply.put("offsets", MEMORY.committed(request.field("keys")));
        case "txn" -> reply.put("txn", MEMORY.transact(request.field("txn")));
        default -> throw new IllegalArgumentException("unknown request " + request);
    }
}

void add(JsonObject request) {
    if (request.get("delta") instanceof Long delta) {
        MEMORY.total += delta;
    } else {
        MEMORY.elements.add(request.get("element"));
    }
}

Map<String, Object> read(Object key) {
    if (key != null) {
        return MEMORY.values.containsKey(key) ? Map.of("value", MEMORY.values.get(key)) : error(KEY_DOES_NOT_EXIST);
    } else if (MEMORY.hasTopology) {
        return Map.of("messages", MEMORY.elements);
    }
    return Map.of("value", isSet ? MEMORY.elements : MEMORY.total);
}

Map<String, Object> cas(Object key, Object from, Object to) {
    if (!MEMORY.values.containsKey(key)) {
        return error(KEY_DOES_NOT_EXIST);
    }
    return MEMORY.values.replace(key, from, to) ? Map.of() : error(PRECONDITION_FAILED);
}

Map<String, Object> error(int code) {
    return Map.of("type", "error", "code", code);
}
