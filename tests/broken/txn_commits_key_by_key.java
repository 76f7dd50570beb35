///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Registers.java

// level: 6a
//
// The bug: a commit stores one key after the other, without a lock. Of two commits at once, each can be the last on one
// of their keys (G0).

void main() {
    Maelstrom.serve(node -> new Registers(node) {
        final Map<Object, Object> uncommitted = new HashMap<>();

        @Override
        Object read(Object key) {
            return uncommitted.getOrDefault(key, database.get(key));
        }

        @Override
        void write(Object key, Object value) {
            uncommitted.put(key, value);
        }

        @Override
        List<List<Object>> perform(List<List<Object>> txn) {
            uncommitted.clear();
            List<List<Object>> done = super.perform(txn);
            writes(txn).forEach((key, value) -> {
                database.put(key, value);
                node.sleep(1);
            });
            return done;
        }
    });
}
