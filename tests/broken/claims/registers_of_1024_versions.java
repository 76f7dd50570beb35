///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../../lib/Maelstrom.java
//SOURCES ../LedStore.java

// The bug: a register ignores all changes after its 1,024th.

void main() {
    Maelstrom.serve(node -> new LedStore(node) {
        final Map<Object, Integer> versions = new HashMap<>();

        @Override
        void set(Object key, Object value) {
            if (versions.merge(key, 1, Integer::sum) <= 1_024) {
                super.set(key, value);
            }
        }
    });
}
