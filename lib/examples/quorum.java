///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Registers (level 7c): any majority of the nodes decides
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../Maelstrom.java CasPaxos.java Registers.java

// maelstrom test --bin lib/examples/quorum.java
// test: -w lin-kv --node-count 3 --concurrency 2n --time-limit 20 --rate 100 --nemesis partition
//
// What it is: the registers of leader.java, without a leader. Every node has a copy of each register. A node that gets
// a request picks a number, its ballot, and then asks all nodes in two rounds. It waits for a majority each time. In
// the prepare round, they promise to refuse lower ballots, and return their copies. In the accept round, they store the
// new value. A read does the same, and stores the value that it has found.
//
// Why it is right: any two majorities have a node in common. So the next prepare meets a node that has the new value,
// and knows it by its ballot, the highest. If two nodes change a register at the same time, the prepare with the higher
// ballot either finds the other's value, or keeps a majority from accepting it. If an accept round fails, some nodes
// may still have stored the value. Then the client gets a TIMEOUT, which leaves that open.
//
// What it costs: 8 messages for each operation on three nodes. (The algorithm is CASPaxos: Rystsov, 2018.)
//
// What is wrong: two nodes that change one register again and again can stop each other. raft.java elects a leader, and
// needs far fewer messages. And a killed node forgets its values and its promises.

void main() {
    Maelstrom.serve(node -> new CasPaxos(node, List.of(), _ -> { }).serve());
}
