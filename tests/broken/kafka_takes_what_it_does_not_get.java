///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Logs.java

// level: 5b
//
// The bug: nodes reserve offsets by compare-and-set. One that has lost four races takes the next offset without asking.

void main() {
    Maelstrom.serve(node -> new Logs(node) {
        record Copy(String key, long offset, long msg) {}
        record CopyOk() {}

        {
            node.on(Copy.class, copy -> {
                log(copy.key()).put(copy.offset(), copy.msg());
                return new CopyOk();
            });
        }

        @Override
        long send(String key, long msg) {
            long offset = reserve(key);
            Copy copy = new Copy(key, offset, msg);
            node.peers().forEach(peer -> node.rpc(peer, copy, CopyOk.class));
            log(key).put(offset, msg);
            return offset;
        }

        long reserve(String key) {
            for (int i = 0; i < 4; i++) {
                long offset = node.linKv().readOr(key, 0L);
                try {
                    node.linKv().casOrCreate(key, offset, offset + 1);
                    return offset;
                } catch (Maelstrom.RpcError e) {
                    node.log("another node was faster");
                }
            }
            return node.linKv().readOr(key, 0L);
        }
    });
}
