///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java
//SOURCES Registers.java

// level: 6c
//
// The bug: two writes of one millisecond get the same timestamp. If the timer sends the first between them, the peer
// keeps it.

record Version(Object key, Object value, long millis, String node) {}
record Gossip(Collection<Version> versions) {}

final Comparator<Version> order = Comparator.comparingLong(Version::millis).thenComparing(Version::node);
final Map<Object, Version> versions = new HashMap<>();

void main() {
    Maelstrom.serve(node -> {
        node.hear(Gossip.class, (gossip, _) ->
                gossip.versions().forEach(each -> versions.merge(each.key(), each, BinaryOperator.maxBy(order))));
        node.every(900, () -> node.peers().forEach(peer -> node.send(peer, new Gossip(versions.values()))));
        new Registers(node) {
            @Override
            Object read(Object key) {
                return versions.containsKey(key) ? versions.get(key).value() : null;
            }

            @Override
            void write(Object key, Object value) {
                versions.put(key, new Version(key, value, System.currentTimeMillis(), node.id()));
            }
        };
    });
}
