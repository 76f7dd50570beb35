///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java

// level: 2
//
// Two random numbers of 64 bits are equal in less than one run of a billion.

record Generate() {}
record GenerateOk(String id) {}

void main() {
    Maelstrom.serve(node -> node.on(Generate.class, _ -> new GenerateOk(Long.toHexString(node.random().nextLong()))));
}
