///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES LedStore.java

// level: 7b
//
// The bug: another request can run between the comparison of a compare-and-set and its change.

void main() {
    Maelstrom.serve(node -> new LedStore(node) {
        @Override
        void set(Object key, Object value) {
            node.sleep(2);
            super.set(key, value);
        }
    });
}
