///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES LedStore.java
//SOURCES CachedStore.java

// level: 7a
// twin: registers_evicted_and_archived
// needs: 202 operations
//
// The bug: a register that leaves the cache is not archived. The 201st key makes the node forget the first.

void main() {
    Maelstrom.serve(node -> new CachedStore(node) {
        @Override
        void evict(Object key) {
            values.remove(key);
        }
    });
}
