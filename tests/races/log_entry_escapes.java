//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES Server.java
// level: 5a
// The constructor of the superclass adds an entry to its log before the entry has its message.

import tools.jackson.databind.JsonNode;

final Server server = new Server();
final Map<String, List<Slot>> logs = new ConcurrentHashMap<>();
final Map<String, Long> committed = new ConcurrentHashMap<>();

abstract static class Slot {
    final long offset;

    Slot(List<Slot> log) {
        offset = log.size();
        log.add(this);
    }

    abstract List<Long> pair();
}

static final class Sent extends Slot {
    private final long message;

    Sent(List<Slot> log, long message) {
        super(log); // fix: this.message = message;
        this.message = message; // fix: super(log);
    }

    @Override
    List<Long> pair() {
        return List.of(offset, message);
    }
}

void main() {
    server.answer("send", body -> Map.of("offset", append(body.get("key").asString(), body.get("msg").asLong())));
    server.answer("poll", body -> Map.of("msgs", poll(body.get("offsets"))));
    server.acknowledge("commit_offsets", body -> body.get("offsets")
            .forEachEntry((key, offset) -> committed.merge(key, offset.asLong(), Math::max)));
    server.answer("list_committed_offsets", body -> Map.of("offsets", body.get("keys").valueStream()
            .map(JsonNode::asString).filter(committed::containsKey)
            .collect(Collectors.toMap(key -> key, committed::get))));
    server.serve(Executors.newCachedThreadPool());
}

synchronized long append(String key, long message) {
    return new Sent(logs.computeIfAbsent(key, _ -> new CopyOnWriteArrayList<>()), message).offset;
}

Map<String, List<List<Long>>> poll(JsonNode offsets) {
    return offsets.propertyNames().stream().filter(logs::containsKey).collect(Collectors.toMap(key -> key,
            key -> logs.get(key).stream().skip(offsets.get(key).asLong()).map(Slot::pair).toList()));
}
