///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../../lib/Maelstrom.java
//SOURCES ../LedLists.java

// The bug: a node that has once waited for the leader in vain never asks it again.

void main() {
    Maelstrom.serve(node -> new LedLists(node) {
        boolean hasLeader = true;

        @Override
        TxnOk answer(Txn request) {
            if (!hasLeader) {
                throw new Maelstrom.RpcError(Maelstrom.Code.CRASH, "the leader is gone");
            }
            try {
                return super.answer(request);
            } catch (Maelstrom.RpcError e) {
                hasLeader = false;
                throw e;
            }
        }
    });
}
