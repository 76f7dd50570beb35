///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../../lib/Maelstrom.java
//SOURCES ../LedStore.java

// The bug: one write in twenty gets error 11, which says that nothing has happened, after it has changed the value.

void main() {
    Maelstrom.serve(node -> new LedStore(node) {
        @Override
        WriteOk write(Write request) {
            WriteOk reply = super.write(request);
            if (node.random().nextInt(20) == 0) {
                throw new Maelstrom.RpcError(Maelstrom.Code.TEMPORARILY_UNAVAILABLE, "not now");
            }
            return reply;
        }
    });
}
