///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Retry.java
//SOURCES Sums.java

// level: 4
//
// The bug: a node recognizes a repeated addition for only 8 s. If a longer partition begins between the addition and
// its answer, the node adds it twice.

void main() {
    Maelstrom.serve(node -> new Sums(node) {
        record Also(String origin, long number, long delta) {}
        record AlsoOk() {}

        final Set<Also> recent = new HashSet<>();
        long additions;
        long sum;

        {
            node.on(Also.class, also -> {
                if (recent.add(also)) {
                    sum += also.delta();
                    node.after(8_000, () -> recent.remove(also));
                }
                return new AlsoOk();
            });
        }

        @Override
        void add(long delta) {
            sum += delta;
            Also also = new Also(node.id(), ++additions, delta);
            node.peers().forEach(peer -> node.after(0, () -> Retry.forever(() ->
                    node.rpc(peer, also, AlsoOk.class, 1_000))));
        }

        @Override
        long sum() {
            return sum;
        }
    });
}
