///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../../lib/Maelstrom.java

// level: 9
//
// The bug: each transaction begins with an empty store.

record Txn(List<List<Object>> txn) {}
record TxnOk(List<List<Object>> txn) {}

void main() {
    Maelstrom.serve(node -> node.on(Txn.class, request -> {
        Map<Object, List<Object>> own = new HashMap<>();
        for (List<Object> step : request.txn()) {
            if (step.get(0).equals("r")) {
                step.set(2, own.containsKey(step.get(1)) ? List.copyOf(own.get(step.get(1))) : null);
            } else {
                own.computeIfAbsent(step.get(1), _ -> new ArrayList<>()).add(step.get(2));
            }
        }
        return new TxnOk(request.txn());
    }));
}
