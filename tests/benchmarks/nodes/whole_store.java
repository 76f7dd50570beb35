///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../../lib/Maelstrom.java

// A naive solution of 6b: a node sends all its registers to every peer, ten times a second. The last writer wins.

record Txn(List<List<Object>> txn) {}
record TxnOk(List<List<Object>> txn) {}
record Write(Object value, long lamportTime, String writer) {}
record State(Map<String, Write> registers) {}

static final long INTERVAL_MILLIS = 100;
static final Comparator<Write> WRITE_ORDER = Comparator.comparingLong(Write::lamportTime).thenComparing(Write::writer);

final Map<String, Write> registers = new HashMap<>();
long lamportTime;

void main() {
    Maelstrom.serve(node -> {
        node.on(Txn.class, request -> execute(request, node.id()));
        node.hear(State.class, (state, _) -> state.registers().forEach(this::merge));
        node.every(INTERVAL_MILLIS, () -> node.peers().forEach(peer -> node.send(peer, new State(registers))));
    });
}

TxnOk execute(Txn request, String writer) {
    lamportTime++;
    List<List<Object>> results = new ArrayList<>();
    for (List<Object> operation : request.txn()) {
        Object kind = operation.get(0);
        Object key = operation.get(1);
        if (kind.equals("w")) {
            registers.put(key.toString(), new Write(operation.get(2), lamportTime, writer));
        }
        Write latest = registers.get(key.toString());
        results.add(Arrays.asList(kind, key, latest == null ? null : latest.value()));
    }
    return new TxnOk(results);
}

void merge(String key, Write received) {
    lamportTime = Math.max(lamportTime, received.lamportTime());
    registers.merge(key, received, BinaryOperator.maxBy(WRITE_ORDER));
}
