///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Retry.java
//SOURCES Sums.java

// level: 4
//
// The bug: an addition is sent to a peer again until it answers. If only the answer is lost in a cut, the peer adds it
// twice.

void main() {
    Maelstrom.serve(node -> new Sums(node) {
        record Also(long delta) {}
        record AlsoOk() {}

        long sum;

        {
            node.on(Also.class, also -> {
                sum += also.delta();
                return new AlsoOk();
            });
        }

        @Override
        void add(long delta) {
            sum += delta;
            node.peers().forEach(peer -> node.after(0, () -> Retry.forever(() ->
                    node.rpc(peer, new Also(delta), AlsoOk.class, 1_000))));
        }

        @Override
        long sum() {
            return sum;
        }
    });
}
