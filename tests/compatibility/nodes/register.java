//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.2.4
//SOURCES lib/Maelstrom.java

// test: -w lin-kv --node-count 1 --concurrency 2n --time-limit 2 --rate 40
//
// Registers on one node. It has no cas, so it is correct only under --without cas. With the argument "buggy", a read
// returns a value that nobody has written.

static final long UNWRITTEN = 99;

record Read(long key) {}
record ReadOk(long value) {}
record Write(long key, long value) {}
record WriteOk() {}

final Map<Long, Long> registers = new HashMap<>();

void main(String... args) {
    boolean isBuggy = List.of(args).contains("buggy");
    Maelstrom.serve(node -> {
        node.on(Write.class, write -> {
            registers.put(write.key(), write.value());
            return new WriteOk();
        });
        node.on(Read.class, read -> {
            if (!registers.containsKey(read.key())) {
                throw new Maelstrom.RpcError(Maelstrom.Code.KEY_DOES_NOT_EXIST, "not written yet");
            }
            return new ReadOk(isBuggy ? UNWRITTEN : registers.get(read.key()));
        });
    });
}
