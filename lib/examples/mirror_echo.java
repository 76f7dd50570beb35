///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Echo (level 1) with a bug: the request is its own reply
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../Maelstrom.java

// maelstrom test --bin lib/examples/mirror_echo.java
// test: -w echo --node-count 1 --time-limit 10
// level: 1
//
// What it does. The node sends each request back as it came.
//
// Buggy: the reply has the type "echo", but the client expects "echo_ok". The fixed version is echo.java.

record Echo(Object echo) {}

void main() {
    Maelstrom.serve(node -> node.on(Echo.class, request -> request));
}
