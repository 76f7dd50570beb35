///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../../lib/Maelstrom.java

// level: 6a
//
// The bug: a key that has had its value for more than a second takes no other.

record Txn(List<List<Object>> txn) {}
record TxnOk(List<List<Object>> txn) {}

final Map<Object, Object> values = new HashMap<>();
final Map<Object, Long> writtenAt = new HashMap<>();

void main() {
    Maelstrom.serve(node -> node.on(Txn.class, request -> {
        Map<Object, Object> own = new HashMap<>();
        for (List<Object> step : request.txn()) {
            if (step.get(0).equals("r")) {
                step.set(2, own.getOrDefault(step.get(1), values.get(step.get(1))));
            } else {
                own.put(step.get(1), step.get(2));
            }
        }
        own.keySet().removeIf(key -> node.now() - writtenAt.getOrDefault(key, node.now()) > 1_000);
        own.keySet().forEach(key -> writtenAt.put(key, node.now()));
        values.putAll(own);
        return new TxnOk(request.txn());
    }));
}
