///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../../lib/Maelstrom.java
//SOURCES ../LedLists.java

// The bug: 99 of 100 transactions are refused for a conflict that does not exist.

void main() {
    Maelstrom.serve(node -> new LedLists(node) {
        @Override
        TxnOk answer(Txn request) {
            if (node.random().nextInt(100) > 0) {
                throw new Maelstrom.RpcError(Maelstrom.Code.TXN_CONFLICT, "try again");
            }
            return super.answer(request);
        }
    });
}
