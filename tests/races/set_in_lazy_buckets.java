//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES Server.java
// level: 3a
// Two threads can both find a bucket missing, and each creates it.

final Server server = new Server();
final Map<Long, Set<Long>> buckets = new ConcurrentHashMap<>();

void main() {
    server.acknowledge("broadcast", body -> add(body.get("message").asLong()));
    server.answer("read", _ -> Map.of("messages", buckets.values().stream().flatMap(Set::stream).toList()));
    server.serve(Executors.newVirtualThreadPerTaskExecutor());
}

void add(long value) {
    long key = value / 4;
    if (!buckets.containsKey(key)) {
        Set<Long> bucket = ConcurrentHashMap.newKeySet();
        buckets.put(key, bucket); // fix: buckets.putIfAbsent(key, bucket);
    }
    buckets.get(key).add(value);
}
