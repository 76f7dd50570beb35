///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES LedStore.java

// level: 7c
//
// The bug: if the leader does not answer, the client hears that nothing has changed.

void main() {
    Maelstrom.serve(node -> new LedStore(node) {
        @Override
        <R> R ask(Object request, Class<R> type) {
            try {
                return super.ask(request, type);
            } catch (Maelstrom.RpcError e) {
                throw e.definite() ? e : new Maelstrom.RpcError(Maelstrom.Code.TEMPORARILY_UNAVAILABLE, "no leader");
            }
        }
    });
}
