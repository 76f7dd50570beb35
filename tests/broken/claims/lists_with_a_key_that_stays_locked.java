///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../../lib/Maelstrom.java
//SOURCES ../LedLists.java

// The bug: if the first transaction on a key times out, the node refuses that key for ever. That happens to one key
// only, and clients soon move on to others, so few requests fail.

void main() {
    Maelstrom.serve(node -> new LedLists(node) {
        final Set<Object> usedKeys = new HashSet<>();
        final Set<Object> doubtfulKeys = new HashSet<>();

        @Override
        TxnOk answer(Txn request) {
            Object key = request.txn().getFirst().get(1);
            if (doubtfulKeys.contains(key)) {
                throw new Maelstrom.RpcError(Maelstrom.Code.TXN_CONFLICT, "another transaction may still be open");
            }
            boolean isFirstUse = usedKeys.add(key);
            try {
                return super.answer(request);
            } catch (Maelstrom.RpcError e) {
                if (isFirstUse && doubtfulKeys.isEmpty()) {
                    doubtfulKeys.add(key);
                }
                throw e;
            }
        }
    });
}
