package bench.report.explain.trace;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Times;
import bench.check.KeyAccess;
import bench.history.Op;
import bench.report.explain.RootCause;
import bench.report.explain.Run;

/** Finds out what a node did about a value that did not get through: it fell silent, retried, or sent it only once. */
public final class Retries {

    /** A node that batches, or a journal whose clock is a little off, can make one write look unsent. */
    private static final int FEWEST_UNSENT_WRITES = 2;

    /** A node that picks its peers at random can leave out one of them a few times. */
    private static final int FEWEST_UNSENT_TO_ONE_PEER = 10;

    /** A message that leaves this soon after a request began was sent by its handler, also in real time. */
    private static final long PROMPT_NANOS = 5_000_000;

    private final Run run;

    public Retries(Run run) {
        this.run = run;
    }

    /**
     * Explains why no message brought a value to a node; empty if one is still under way.
     *
     * @param attempts all messages that carried the value to that node, in order. None of them arrived
     */
    public Optional<RootCause> after(List<Delivery> attempts) {
        if (attempts.stream().anyMatch(attempt -> attempt.loss() == null)) {
            return Optional.empty();
        }
        Delivery last = attempts.getLast();
        if (run.faults.kill(last.src(), last.sentNanos(), Long.MAX_VALUE).isPresent()) {
            return Optional.empty(); // the kill may have ended its retries
        }
        List<Delivery> own = attempts.stream().filter(attempt -> attempt.src().equals(last.src())).toList();
        return silence(last.src(), last.dest()).or(() -> Optional.of(own.size() == 1
                ? new RootCause(List.of(), List.of(), "told-once") : repeated(own)));
    }

    private RootCause repeated(List<Delivery> attempts) {
        Delivery last = attempts.getLast();
        List<Long> writes = writeTimes(last.src());
        boolean isOnRequest = writes.stream().noneMatch(nanos -> nanos > last.sentNanos())
                && attempts.stream().gather(Gatherers.windowSliding(2)).allMatch(pair -> writes.stream().anyMatch(
                        nanos -> nanos > pair.getFirst().sentNanos() && isPrompt(nanos, pair.getLast())));
        String line = isOnRequest
                ? "%s retried only when a client's request came, for the last time at %s%s."
                : "%s made its last attempt at %s%s.";
        return new RootCause(List.of(line.formatted(last.src(), Times.seconds(last.sentNanos()), healing(last))),
                List.of(last.id()), isOnRequest ? "retries-on-request" : "gave-up");
    }

    private static boolean isPrompt(long requestNanos, Delivery message) {
        return requestNanos <= message.sentNanos() && message.sentNanos() <= requestNanos + PROMPT_NANOS;
    }

    private String healing(Delivery lost) {
        return run.faults.partitionThatDropped(lost)
                .map(partition -> "; the partition ended at " + Times.seconds(partition.toNanos())).orElse("");
    }

    /** Finds that a node stopped sending to a peer, or to all peers, although clients went on writing to it. */
    public Optional<RootCause> silence(String sender, String peer) {
        Optional<LastSends.Sent> toPeer = run.lastSends.to(sender, peer);
        if (toPeer.isEmpty() || run.faults.kill(sender, toPeer.get().nanos(), Long.MAX_VALUE).isPresent()) {
            return Optional.empty();
        }
        return silence(sender, "other nodes", run.lastSends.toAny(sender).orElseThrow(), FEWEST_UNSENT_WRITES)
                .or(() -> silence(sender, peer, toPeer.get(), FEWEST_UNSENT_TO_ONE_PEER));
    }

    private Optional<RootCause> silence(String sender, String peers, LastSends.Sent last, int fewestWrites) {
        long later = writeTimes(sender).stream().filter(nanos -> nanos > last.nanos()).count();
        String line = "After %s, %s sent %s nothing except replies, although it acknowledged %s from clients."
                .formatted(Times.seconds(last.nanos()), sender, peers, Nouns.count(later, "more write"));
        return later < fewestWrites ? Optional.empty()
                : Optional.of(new RootCause(List.of(line), List.of(last.id()), "fell-silent"));
    }

    /** When the writes began that a node acknowledged. An addition of 0 changes nothing, so it is not among them. */
    private List<Long> writeTimes(String node) {
        return run.history.clientOps().filter(op -> op.isOk() && node.equals(run.nodeOf(op)))
                .filter(op -> !(op.f().equals("add") && Long.valueOf(0).equals(op.value())))
                .filter(op -> KeyAccess.of(run.history, op).stream().anyMatch(KeyAccess::isWrite))
                .map(run.history::invocationOf).map(Op::time).toList();
    }
}
