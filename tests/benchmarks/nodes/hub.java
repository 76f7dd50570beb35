//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../../lib/Maelstrom.java HubState.java

// The algorithm of hub_with_threads.java, on the helper.

record Topology() {}
record TopologyOk() {}
record Broadcast(long message) {}
record BroadcastOk() {}
record Read() {}
record ReadOk(List<Long> messages) {}
record Batch(List<Long> values) {}
record BatchOk() {}
record Send(String key, long msg) {}
record SendOk(int offset) {}
record Poll(Map<String, Integer> offsets) {}
record PollOk(Map<String, List<List<Long>>> msgs) {}
record CommitOffsets(Map<String, Integer> offsets) {}
record CommitOffsetsOk() {}
record ListCommittedOffsets(List<String> keys) {}
record ListCommittedOffsetsOk(Map<String, Integer> offsets) {}

final HubState state = new HubState();
Maelstrom.Node node;

void deliver(String peer, List<Long> batch) {
    try {
        node.rpc(peer, new Batch(batch), BatchOk.class, HubState.TIMEOUT_MILLIS);
    } catch (Maelstrom.RpcError e) {
        state.queue(peer, batch);
    }
}

<M, R> void atHub(Class<M> type, Class<R> reply, Function<M, R> handler) {
    node.on(type, it -> node.id().equals(HubState.HUB) ? handler.apply(it) : node.forward(HubState.HUB, it, reply));
}

void main() {
    Maelstrom.serve(node -> {
        this.node = node;
        state.init(node.id(), node.nodes());
        node.every(HubState.FLUSH_MILLIS,
                () -> state.takeBatches().forEach((peer, batch) -> node.after(0, () -> deliver(peer, batch))));
        node.on(Topology.class, _ -> new TopologyOk());
        node.on(Read.class, _ -> new ReadOk(state.values()));
        node.on(Broadcast.class, (request, from) -> {
            state.add(List.of(request.message()), from);
            return new BroadcastOk();
        });
        node.on(Batch.class, (batch, from) -> {
            state.add(batch.values(), from);
            return new BatchOk();
        });
        atHub(Send.class, SendOk.class, send -> new SendOk(state.append(send.key(), send.msg())));
        atHub(Poll.class, PollOk.class, poll -> new PollOk(state.poll(poll.offsets())));
        atHub(CommitOffsets.class, CommitOffsetsOk.class, commit -> {
            state.commit(commit.offsets());
            return new CommitOffsetsOk();
        });
        atHub(ListCommittedOffsets.class, ListCommittedOffsetsOk.class,
                list -> new ListCommittedOffsetsOk(state.committed(list.keys())));
    });
}
