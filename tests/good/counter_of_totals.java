///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java

// test: -w g-counter --node-count 3 --rate 20 --time-limit 8 --nemesis partition --availability total
// level: 4
//
// Each node has its own total. Totals only grow, so the larger of two totals of one node is the newer one.

record Add(long delta) {}
record AddOk() {}
record Read() {}
record ReadOk(long value) {}
record Gossip(Map<String, Long> totals) {}

final Map<String, Long> totals = new TreeMap<>();

void main() {
    Maelstrom.serve(node -> {
        node.on(Add.class, request -> {
            totals.merge(node.id(), request.delta(), Long::sum);
            return new AddOk();
        });
        node.on(Read.class, _ -> new ReadOk(totals.values().stream().mapToLong(total -> total).sum()));
        node.hear(Gossip.class, (gossip, _) ->
                gossip.totals().forEach((id, total) -> totals.merge(id, total, Math::max)));
        node.every(400, () -> node.peers().forEach(peer -> node.send(peer, new Gossip(totals))));
    });
}
