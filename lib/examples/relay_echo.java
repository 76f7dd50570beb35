///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Echo (level 1) through a second node, to show what a timeout means
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../Maelstrom.java

// maelstrom test --bin lib/examples/relay_echo.java
// test: -w echo --node-count 2 --time-limit 10
// level: 1
//
// What it does. The first node answers as echo.java does. Any other node asks the first one, and passes on its reply.
// If the request or the reply is lost between the two, the client gets error 0, a timeout.

record Echo(Object echo) {}
record EchoOk(Object echo) {}

void main() {
    Maelstrom.serve(node -> node.on(Echo.class, request -> {
        String first = node.nodes().getFirst();
        if (node.id().equals(first)) {
            return new EchoOk(request.echo());
        }
        return node.forward(first, request, EchoOk.class);
    }));
}
