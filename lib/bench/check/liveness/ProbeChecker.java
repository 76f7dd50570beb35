package bench.check.liveness;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Times;
import bench.check.Checker;
import bench.check.Phrases;
import bench.check.Verdict;
import bench.check.Violation;
import bench.check.linear.RegisterCall;
import bench.history.Event;
import bench.history.FaultType;
import bench.history.History;
import bench.history.Op;
import bench.history.Partition;

/**
 * Finds a probe that was never served. A <i>probe</i> is a read or a write that the bench repeats while nothing else
 * happens; see {@code bench.run.probe}. A run ends with a probe that fails, so only the last one must be checked.
 *
 * @param nodeOf returns the node that an operation was sent to
 */
public record ProbeChecker(List<String> nodes, Function<Op, String> nodeOf) implements Checker {

    /** The anomaly of a probe that reads. That of one which writes is {@link MajorityChecker#STALLED_MAJORITY}. */
    public static final String STALLED_WHEN_IDLE = "stalled-when-idle";

    /** How long a cluster gets to serve a probe: twice a lease or a backoff of one minute. */
    public static final long LIMIT_NANOS = TimeUnit.SECONDS.toNanos(120);

    /** After this time, a few usual elections, a cluster that is stuck mostly repeats itself. */
    private static final long SETTLING_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** Whether a try has got an answer. "No such key" is an answer to a read. */
    public static boolean isServed(Op end) {
        return end.isOk() || RegisterCall.isNegativeAnswer(end);
    }

    /** Whether a violation comes from this checker. {@link MajorityChecker} reports the same anomaly, but no probe. */
    public static boolean isProbeViolation(Violation violation) {
        boolean hasAnomaly = Set.of(MajorityChecker.STALLED_MAJORITY, STALLED_WHEN_IDLE).contains(violation.anomaly());
        return hasAnomaly && violation.operations().getLast().isProbe();
    }

    @Override
    public Verdict check(History history) {
        List<Op> tries = triesOfLastProbe(history);
        boolean hasFailed = !tries.isEmpty() && !isServed(tries.getLast());
        return Verdict.of(Map.of(), hasFailed ? List.of(violation(history, tries)) : List.of());
    }

    /** Returns the completions of the last probe's tries, in order. */
    private static List<Op> triesOfLastProbe(History history) {
        List<Op> tries = new ArrayList<>();
        for (Op end : history.clientOps().filter(op -> op.isProbe() && !op.isInvoke()).toList()) {
            if (!end.isRetry()) {
                tries.clear();
            }
            tries.add(end);
        }
        return tries;
    }

    private Violation violation(History history, List<Op> tries) {
        Op first = tries.getFirst();
        Op begin = history.invocationOf(first);
        String probedNode = nodeOf.apply(first);
        List<Op> ownTries = tries.stream().filter(end -> nodeOf.apply(end).equals(probedNode)).toList();
        Op last = ownTries.getLast();

        boolean isWrite = first.f().equals("write");
        boolean mayAnyNodeServe = isWrite || last.error().isUnavailable();
        String side = describeSide(partitionAt(history, begin).sideOf(probedNode, nodes));
        String failure = mayAnyNodeServe ? "none of them served a" : probedNode + " served no";
        String claim = "%s, but %s %s for %s.".formatted(side, failure, first.f(), Times.seconds(LIMIT_NANOS));
        String repetition =
                "The bench tried %d times from %s on, and sent no other request."
                        .formatted(tries.size(), Times.seconds(begin.time()));

        Violation.Proof proof =
                clients ->
                        List.of(
                                claim,
                                repetition,
                                "One of the last came from %s%s.".formatted(clients.at(last), Phrases.because(last)));
        String anomaly = isWrite ? MajorityChecker.STALLED_MAJORITY : STALLED_WHEN_IDLE;
        return new Violation(anomaly, List.of(), List.of(first, typicalTry(ownTries)), proof);
    }

    /** Returns the try with which the trace ends. The later ones would only repeat what the nodes do until then. */
    private static Op typicalTry(List<Op> tries) {
        long settledNanos = tries.getFirst().time() + SETTLING_NANOS;
        return tries.stream().filter(end -> end.time() >= settledNanos).findFirst().orElse(tries.getLast());
    }

    private String describeSide(List<String> side) {
        if (side.size() == nodes.size()) {
            return "All nodes could reach each other";
        }
        return Nouns.list(side) + " could reach each other and were a majority";
    }

    /** Returns the partition that was active when an operation began. */
    private static Partition partitionAt(History history, Op invocation) {
        for (Op earlier : history.ops().subList(0, invocation.index()).reversed()) {
            Optional<Event.Fault> change = earlier.fault().filter(fault -> fault.type() == FaultType.PARTITION);
            if (change.isPresent()) {
                return change.get().begins() ? Partition.of(earlier.value()) : Partition.NONE;
            }
        }
        return Partition.NONE;
    }
}
