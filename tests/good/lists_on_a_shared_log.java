///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java

// level: 9
//
// Follows the last hint of its level literally: one log entry in lin-kv for each transaction, without batching.

record Txn(List<List<Object>> txn) {}
record TxnOk(List<List<Object>> txn) {}
record Entry(long id, Txn request) {}

final Map<Object, List<Object>> lists = new HashMap<>();
int applied;

void main() {
    Maelstrom.serve(node -> node.on(Txn.class, request -> node.withLock("log", () -> commit(node, request))));
}

TxnOk commit(Maelstrom.Node node, Txn request) {
    Entry entry = new Entry(node.random().nextLong(), request);
    try {
        while (!create(node, entry)) {
            apply(node.linKv().read(applied, Entry.class));
        }
    } catch (Maelstrom.RpcError e) {
        throw new Maelstrom.RpcError(Maelstrom.Code.TIMEOUT, "lin-kv did not answer");
    }
    return apply(entry);
}

boolean create(Maelstrom.Node node, Entry entry) {
    try {
        node.linKv().casOrCreate(applied, entry, entry);
        return true;
    } catch (Maelstrom.RpcError e) {
        if (e.code() != Maelstrom.Code.PRECONDITION_FAILED) {
            throw e;
        }
        return false;
    }
}

TxnOk apply(Entry entry) {
    for (List<Object> step : entry.request().txn()) {
        List<Object> list = lists.computeIfAbsent(step.get(1), _ -> new ArrayList<>());
        if (step.get(0).equals("append")) {
            list.add(step.get(2));
        } else {
            step.set(2, List.copyOf(list));
        }
    }
    applied++;
    return new TxnOk(entry.request().txn());
}
