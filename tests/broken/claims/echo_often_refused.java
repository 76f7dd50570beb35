///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../../lib/Maelstrom.java

// The bug: every third request is refused.

record Echo(Object echo) {}
record EchoOk(Object echo) {}

int count;

void main() {
    Maelstrom.serve(node -> node.on(Echo.class, request -> {
        if (++count % 3 == 0) {
            throw new Maelstrom.RpcError(Maelstrom.Code.TEMPORARILY_UNAVAILABLE, "not now");
        }
        return new EchoOk(request.echo());
    }));
}
