///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Challenge 1, Echo: the simplest script
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.2.4
//SOURCES lib/Maelstrom.java

// Challenge 1, Echo: the smallest node. Guide: lib/docs/guide/echo.md
//
//     maelstrom test -w echo --bin echo.java --node-count 1 --time-limit 10
//
// Maelstrom writes a request to the script's input, as a line of JSON, and the script prints its reply:
//
//     {"src": "c1", "dest": "n0", "body": {"type": "echo", "echo": "hi", "msg_id": 7}}
//     {"src": "n0", "dest": "c1", "body": {"type": "echo_ok", "echo": "hi", "in_reply_to": 7}}
//
// All scripts begin with their messages, as records: EchoOk is sent as "echo_ok". Then comes a handler for each type of
// request, which returns the reply. The helper, lib/Maelstrom.java, does the rest.

record Echo(Object echo) {}
record EchoOk(Object echo) {}

void main() {
    Maelstrom.serve(node -> node.on(Echo.class, request -> new EchoOk(request.echo())));
}
