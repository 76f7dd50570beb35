///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../../lib/Maelstrom.java
//SOURCES ../LedStore.java

// The bug: the leader writes each value to lin-kv.

void main() {
    Maelstrom.serve(node -> new LedStore(node) {
        @Override
        void set(Object key, Object value) {
            super.set(key, value);
            node.linKv().write(key, value);
        }
    });
}
