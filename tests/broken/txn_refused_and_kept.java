///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES LedLists.java

// level: 9
//
// The bug: if the leader does not answer, the client hears that its transaction has not happened.

void main() {
    Maelstrom.serve(node -> new LedLists(node) {
        @Override
        TxnOk answer(Txn request) {
            try {
                return super.answer(request);
            } catch (Maelstrom.RpcError e) {
                throw new Maelstrom.RpcError(Maelstrom.Code.TXN_CONFLICT, "try again");
            }
        }
    });
}
