///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES ../broken/Registers.java

// test: -w txn-rw-register --node-count 1 --concurrency 4n --rate 100 --time-limit 5 --consistency-models serializable
//
// Only one transaction runs at a time, and takes 10 ms. Another one that comes meanwhile gets error 30, and changes
// nothing.

void main() {
    Maelstrom.serve(node -> new Registers(node) {
        boolean isBusy;

        @Override
        List<List<Object>> perform(List<List<Object>> txn) {
            if (isBusy) {
                throw new Maelstrom.RpcError(Maelstrom.Code.TXN_CONFLICT, "another transaction runs");
            }
            isBusy = true;
            node.sleep(10);
            isBusy = false;
            return super.perform(txn);
        }
    });
}
