//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES Server.java
// level: 5a
// Two first sends to a key can each go on with a log of their own, because the result of putIfAbsent is ignored.

import tools.jackson.databind.JsonNode;

final Server server = new Server();
final Map<String, List<List<Long>>> logs = new ConcurrentHashMap<>();
final Map<String, Long> committed = new ConcurrentHashMap<>();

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

long append(String key, long message) {
    List<List<Long>> log = logs.getOrDefault(key, new CopyOnWriteArrayList<>());
    logs.putIfAbsent(key, log); // fix: log = logs.merge(key, log, (first, _) -> first);
    synchronized (log) {
        log.add(List.of((long) log.size(), message));
        return log.size() - 1;
    }
}

Map<String, List<List<Long>>> poll(JsonNode offsets) {
    return offsets.propertyNames().stream().filter(logs::containsKey).collect(Collectors.toMap(key -> key,
            key -> logs.get(key).stream().skip(offsets.get(key).asLong()).toList()));
}
