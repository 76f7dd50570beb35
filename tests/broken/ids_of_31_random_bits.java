///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java

// level: 2
//
// The bug: a random number of 31 bits is too short. Two of the 30,000 ids of an official run are equal in one run of
// five.

record Generate() {}
record GenerateOk(long id) {}

void main() {
    Maelstrom.serve(node -> node.on(Generate.class, _ -> new GenerateOk(node.random().nextInt() & Integer.MAX_VALUE)));
}
