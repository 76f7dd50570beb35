//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.2.4
//SOURCES lib/Maelstrom.java

// test: -w echo --node-count 3 --time-limit 2 --rate 10
//
// One election of Raft, which n0 wins, and one heartbeat. With the argument "buggy", n0 leads without a vote.

record Echo(Object echo) {}
record EchoOk(Object echo) {}
record RequestVote(long term, int lastLogIndex, long lastLogTerm) {}
record RequestVoteOk(long term, boolean voteGranted) {}
record AppendEntries(long term, int prevLogIndex, long prevLogTerm, List<Object> entries, int leaderCommit) {}
record AppendEntriesOk(long term, boolean success) {}

void main(String... args) {
    boolean grantsVotes = !List.of(args).contains("buggy");
    Maelstrom.serve(node -> {
        node.on(Echo.class, request -> new EchoOk(request.echo()));
        node.on(RequestVote.class, request -> new RequestVoteOk(request.term(), grantsVotes));
        node.on(AppendEntries.class, request -> new AppendEntriesOk(request.term(), true));
        node.after(1000, () -> {
            if (node.id().equals("n0")) {
                node.rpc("n1", new RequestVote(1, 0, 0), RequestVoteOk.class);
                node.rpc("n1", new AppendEntries(1, 0, 0, List.of(), 0), AppendEntriesOk.class);
            }
        });
    });
}
