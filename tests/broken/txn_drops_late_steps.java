///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Registers.java

// level: 6a
//
// The bug: a transaction stores only the writes of its first 16 steps, and acknowledges all.

void main() {
    Maelstrom.serve(node -> new Registers(node) {
        @Override
        List<List<Object>> perform(List<List<Object>> txn) {
            List<List<Object>> done = new ArrayList<>();
            for (List<Object> step : txn) {
                done.add(done.size() < 16 || isRead(step) ? performStep(step) : step);
            }
            return done;
        }
    });
}
