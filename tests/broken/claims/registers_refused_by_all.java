///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../../lib/Maelstrom.java
//SOURCES ../LedStore.java

// The bug: a compare-and-set gets error 11, and no other node serves it.

void main() {
    Maelstrom.serve(node -> new LedStore(node) {
        @Override
        CasOk cas(Cas request) {
            throw new Maelstrom.RpcError(Maelstrom.Code.TEMPORARILY_UNAVAILABLE, "ask another node");
        }
    });
}
