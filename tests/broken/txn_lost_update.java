///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Registers.java

// test: -w txn-rw-register --node-count 1 --concurrency 4n --rate 200 --time-limit 5 --consistency-models
// test: snapshot-isolation
// convicted of: lost-update
//
// The bug: two transactions read the same version, and both replace it without checking for a change.

void main() {
    Maelstrom.serve(node -> new Registers(node) {
        @Override
        List<List<Object>> perform(List<List<Object>> txn) {
            Map<Object, Object> before = Map.copyOf(database);
            List<List<Object>> done = super.perform(txn);
            database.keySet().retainAll(before.keySet());
            database.putAll(before); // as if nothing had happened: the writes come later
            node.sleep(10);
            database.putAll(writes(txn));
            return done;
        }
    });
}
