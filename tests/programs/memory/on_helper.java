//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../../lib/Maelstrom.java
//SOURCES Memory.java

// Serves every workload from a Memory, as a script on the helper.

import com.fasterxml.jackson.annotation.JsonInclude;

record Echo(Object echo) {}
record EchoOk(Object echo) {}
record Generate() {}
record GenerateOk(long id) {}
record Topology() {}
record TopologyOk() {}
record Broadcast(long message) {}
record BroadcastOk() {}
record Add(Optional<Long> element, Optional<Long> delta) {}
record AddOk() {}
record Read(Optional<Object> key) {}
@JsonInclude(JsonInclude.Include.NON_NULL)
record ReadOk(Object value, List<Object> messages) {}
record Write(Object key, Object value) {}
record WriteOk() {}
record Cas(Object key, Object from, Object to) {}
record CasOk() {}
record Send(String key, long msg) {}
record SendOk(long offset) {}
record Poll(Map<String, Long> offsets) {}
record PollOk(Map<String, Object> msgs) {}
record CommitOffsets(Map<String, Long> offsets) {}
record CommitOffsetsOk() {}
record ListCommittedOffsets(List<String> keys) {}
record ListCommittedOffsetsOk(Map<String, Long> offsets) {}
record Txn(List<List<Object>> txn) {}
record TxnOk(List<List<Object>> txn) {}

final Memory memory = new Memory();
boolean isSet;

void main(String... args) {
    isSet = List.of(args).contains("g-set");
    Maelstrom.serve(this::setUp);
}

void setUp(Maelstrom.Node node) {
    node.on(Echo.class, request -> new EchoOk(request.echo()));
    node.on(Generate.class, _ -> new GenerateOk(++memory.total));
    node.on(Topology.class, _ -> {
        memory.hasTopology = true;
        return new TopologyOk();
    });
    node.on(Broadcast.class, request -> {
        memory.elements.add(request.message());
        return new BroadcastOk();
    });
    node.on(Add.class, request -> {
        request.element().ifPresent(memory.elements::add);
        memory.total += request.delta().orElse(0L);
        return new AddOk();
    });
    node.on(Read.class, this::read);
    node.on(Write.class, request -> {
        memory.values.put(request.key(), request.value());
        return new WriteOk();
    });
    node.on(Cas.class, this::cas);
    node.on(Send.class, request -> new SendOk(memory.append(request.key(), request.msg())));
    node.on(Poll.class, request -> new PollOk(memory.poll(request.offsets())));
    node.on(CommitOffsets.class, request -> {
        memory.commit(request.offsets());
        return new CommitOffsetsOk();
    });
    node.on(ListCommittedOffsets.class, request -> new ListCommittedOffsetsOk(memory.committed(request.keys())));
    node.on(Txn.class, request -> new TxnOk(memory.transact(request.txn())));
}

ReadOk read(Read request) {
    if (request.key().isPresent()) {
        return new ReadOk(valueOf(request.key().get()), null);
    } else if (memory.hasTopology) {
        return new ReadOk(null, memory.elements);
    }
    return new ReadOk(isSet ? memory.elements : memory.total, null);
}

CasOk cas(Cas request) {
    if (!valueOf(request.key()).equals(request.from())) {
        throw new Maelstrom.RpcError(Maelstrom.Code.PRECONDITION_FAILED, "another value");
    }
    memory.values.put(request.key(), request.to());
    return new CasOk();
}

Object valueOf(Object key) {
    if (!memory.values.containsKey(key)) {
        throw new Maelstrom.RpcError(Maelstrom.Code.KEY_DOES_NOT_EXIST, "no such key");
    }
    return memory.values.get(key);
}
