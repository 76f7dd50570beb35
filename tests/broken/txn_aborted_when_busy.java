///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Registers.java
//SOURCES VersionedRegisters.java
//SOURCES ConfirmedRegisters.java

// level: 6c
//
// The bug: a node aborts a transaction if two others are under way, but has already stored its writes (G1a). That takes
// the clients of a larger run, in which a node may refuse requests.

void main() {
    Maelstrom.serve(node -> new ConfirmedRegisters(node) {
        int underWay;

        @Override
        List<List<Object>> perform(List<List<Object>> txn) {
            List<List<Object>> done = super.perform(txn);
            if (underWay == 2) {
                throw new Maelstrom.RpcError(Maelstrom.Code.TXN_CONFLICT, "too busy");
            }
            underWay++;
            node.sleep(2);
            underWay--;
            return done;
        }
    });
}
