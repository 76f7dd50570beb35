//JAVA 25+

import module java.base;
import bench.spec.WorkloadSpec;

/** A claim hides a job for a second. An ack with the claim's receipt deletes the job, and otherwise it comes back. */
class QueueWorkload implements WorkloadSpec {
    record Enqueue(long job) {}
    record EnqueueOk() {}
    record Claim() {}
    record ClaimOk(Long job, String receipt) {}
    record Ack(long job, String receipt) {}
    record AckOk(boolean deleted) {}

    public void session(Client client) {
        if (client.random().nextBoolean()) {
            client.call(new Enqueue(client.number()));
            return;
        }
        ClaimOk claim = client.call(new Claim()).reply(ClaimOk.class);
        if (claim.job() != null) {
            client.sleep(client.oneOf(List.of(0, 0, 1_500))); // a slow worker loses its claim
            Call ack = client.call(client.oneOf(client.nodes()), new Ack(claim.job(), claim.receipt()));
            sometimes(ack.reply(AckOk.class).deleted(), "an ack deletes its job");
        }
    }

    /** A job that was deleted never comes back. */
    public void check(List<Call> calls, List<Call> finals) {
        Map<Long, Call> deletions = new HashMap<>();
        for (Call call : calls) {
            if (call.request() instanceof Ack(long job, _) && new AckOk(true).equals(call.reply())) {
                deletions.putIfAbsent(job, call);
            }
            if (call.reply() instanceof ClaimOk(Long job, _) && deletions.get(job) instanceof Call ack) {
                require(call.began() <= ack.ended(), "Job " + job + " came back after its ack", List.of(ack, call));
            }
        }
    }

    /** Every other job does come back: this waits until all claims have expired, and drains the queue. */
    public void finish(Client client, List<Call> calls) {
        Set<Long> found = new HashSet<>();
        client.sleep(2_000);
        ClaimOk claim = client.call(new Claim()).reply(ClaimOk.class);
        while (claim.job() != null) {
            found.add(claim.job());
            client.call(new Ack(claim.job(), claim.receipt()));
            claim = client.call(new Claim()).reply(ClaimOk.class);
        }
        for (Call call : calls) {
            if (call.request() instanceof Ack(long job, _) && !new AckOk(false).equals(call.reply())) {
                found.add(job); // it was deleted, or may have been
            }
        }
        for (Call call : calls) {
            if (call.request() instanceof Enqueue(long job) && call.outcome() == Outcome.OK) {
                require(found.contains(job), "Job " + job + " is lost", List.of(call));
            }
        }
    }
}
