//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../../lib/Maelstrom.java

// A buggy node for level 6a: it waits after each micro-operation and holds no lock, so transactions interleave.

static final int WAIT_MILLIS = 3; // long enough for the requests of the official run to overlap

record Txn(List<List<Object>> txn) {}
record TxnOk(List<List<Object>> txn) {}

final Map<Object, Object> registers = new HashMap<>();

void main() {
    Maelstrom.serve(node -> node.on(Txn.class,
            request -> new TxnOk(request.txn().stream().map(operation -> execute(node, operation)).toList())));
}

List<Object> execute(Maelstrom.Node node, List<Object> operation) {
    Object key = operation.get(1);
    if (operation.getFirst().equals("w")) {
        registers.put(key, operation.getLast());
    }
    List<Object> result = Arrays.asList(operation.getFirst(), key, registers.get(key));
    node.sleep(WAIT_MILLIS);
    return result;
}
