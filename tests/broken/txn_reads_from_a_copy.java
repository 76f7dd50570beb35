///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES LedLists.java

// level: 9
//
// The bug: a transaction that only reads is answered from a copy, which is up to 100 ms old.

void main() {
    Maelstrom.serve(node -> new LedLists(node) {
        record Copy(List<Object> keys, List<List<Object>> lists) {}

        {
            node.hear(Copy.class, (copy, _) -> IntStream.range(0, copy.keys().size())
                    .forEach(i -> lists.put(copy.keys().get(i), copy.lists().get(i))));
            if (leads()) {
                node.every(100, () -> node.peers().forEach(peer ->
                        node.send(peer, new Copy(List.copyOf(lists.keySet()), List.copyOf(lists.values())))));
            }
        }

        @Override
        TxnOk answer(Txn request) {
            return request.txn().stream().allMatch(step -> step.getFirst().equals("r")) ? perform(request)
                    : super.answer(request);
        }
    });
}
