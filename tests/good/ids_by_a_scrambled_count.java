///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java

// level: 2
//
// Each node counts in steps of the number of nodes. The factor is odd, so a multiplication modulo 2^32 maps no two
// counts to the same id, although the ids look like short random numbers.

record Generate() {}
record GenerateOk(long id) {}

void main() {
    Maelstrom.serve(node -> {
        var count = new AtomicInteger();
        node.on(Generate.class, _ -> {
            int number = Integer.parseInt(node.id().substring(1));
            int id = count.getAndIncrement() * (node.peers().size() + 1) + number;
            return new GenerateOk(Integer.toUnsignedLong(id * 0x9E3779B1));
        });
    });
}
