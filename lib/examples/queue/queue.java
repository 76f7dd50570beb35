///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../Maelstrom.java

// A queue of jobs. The first node holds it in its memory, and the others forward to that node.
// It has a bug: when a claim expires, its job comes back even if it was deleted.
//
// test: -w QueueWorkload.java --node-count 3 --nemesis partition

record Enqueue(long job) {}
record EnqueueOk() {}
record Claim() {}
record ClaimOk(Long job, String receipt) {}
record Ack(long job, String receipt) {}
record AckOk(boolean deleted) {}

static final long CLAIM_MILLIS = 1_000;

Maelstrom.Node node;
final Deque<Long> ready = new ArrayDeque<>();
final Map<Long, String> receiptsByJob = new HashMap<>();

EnqueueOk enqueue(Enqueue request) {
    ready.add(request.job());
    return new EnqueueOk();
}

ClaimOk claim(Claim request) {
    Long job = ready.poll();
    if (job == null) {
        return new ClaimOk(null, null);
    }
    String receipt = Long.toHexString(node.random().nextInt(1 << 24));
    receiptsByJob.put(job, receipt);
    node.after(CLAIM_MILLIS, () -> expire(job));
    return new ClaimOk(job, receipt);
}

void expire(long job) {
    receiptsByJob.remove(job);
    ready.addFirst(job);
}

AckOk ack(Ack request) {
    return new AckOk(receiptsByJob.remove(request.job(), request.receipt()));
}

<Q, R> void serveOnLeader(Class<Q> requestType, Class<R> replyType, Function<Q, R> handler) {
    String leader = node.nodes().getFirst();
    node.on(requestType, request ->
            node.id().equals(leader) ? handler.apply(request) : node.forward(leader, request, replyType));
}

void main() {
    Maelstrom.serve(node -> {
        this.node = node;
        serveOnLeader(Enqueue.class, EnqueueOk.class, this::enqueue);
        serveOnLeader(Claim.class, ClaimOk.class, this::claim);
        serveOnLeader(Ack.class, AckOk.class, this::ack);
    });
}
