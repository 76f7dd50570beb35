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

    /** The anomaly of a failed read. A failed write is reported as {@link MajorityChecker#STALLED_MAJORITY}. */
    public static final String STALLED_WHEN_IDLE = "stalled-when-idle";

    /** How long a cluster gets to serve a probe: twice a lease or a backoff of one minute. */
    public static final long LIMIT_NANOS = TimeUnit.SECONDS.toNanos(120);

    /** The time for a few usual elections. After that, a cluster that is stuck mostly repeats itself. */
    private static final long SETTLING_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** Whether a try has got an answer. "No such key" is an answer to a read. */
    public static boolean isServed(Op end) {
        return end.isOk() || RegisterCall.isNegativeAnswer(end);
    }

    /** Whether a violation comes from this checker. The anomaly does not tell, as {@link MajorityChecker} shares it. */
    public static boolean isProbeViolation(Violation violation) {
        boolean hasAnomaly = Set.of(MajorityChecker.STALLED_MAJORITY, STALLED_WHEN_IDLE).contains(violation.anomaly());
        return hasAnomaly && violation.operations().getLast().isProbe();
    }

    @Override
    public Verdict check(History history) {
        List<Op> tries = triesOfLastProbe(history);
        boolean hasFailed = !tries.isEmpty() && !isServed(tries.getLast());
        List<Violation> violations = hasFailed ? List.of(violation(history, tries)) : List.of();
        return Verdict.of(Map.of(), violations);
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

    /** Returns the violation of a failed probe, given the completions of its tries on all nodes. */
    private Violation violation(History history, List<Op> tries) {
        Op firstTry = tries.getFirst();
        String probedNode = nodeOf.apply(firstTry);
        List<Op> triesOnProbedNode = tries.stream().filter(end -> nodeOf.apply(end).equals(probedNode)).toList();
        Op lastTry = triesOnProbedNode.getLast();

        Op start = history.invocationOf(firstTry);
        long waitedNanos = Math.min(LIMIT_NANOS, tries.getLast().time() - start.time()); // shrinking waits less
        String claim = describeFailure(lastTry, partitionAt(history, start), waitedNanos);
        String repetition =
                "The bench tried %d times from %s on, and sent no other request."
                        .formatted(tries.size(), Times.seconds(start.time()));
        Violation.Proof proof = clients -> List.of(claim, repetition, describeLastTry(lastTry, clients));

        String anomaly = isWrite(firstTry) ? MajorityChecker.STALLED_MAJORITY : STALLED_WHEN_IDLE;
        return new Violation(anomaly, List.of(), List.of(firstTry, lastTryToShow(triesOnProbedNode)), proof);
    }

    /**
     * Says which nodes have failed to serve a probe. Any node may serve a write, and also a read that the probed node
     * refuses like a follower.
     *
     * @param lastTry the last try on the probed node
     */
    private String describeFailure(Op lastTry, Partition partition, long waitedNanos) {
        String probedNode = nodeOf.apply(lastTry);
        String side = describeSide(partition.sideOf(probedNode, nodes));
        String limit = Times.seconds(waitedNanos);

        boolean mayAnyNodeServe = isWrite(lastTry) || lastTry.error().isUnavailable();
        if (mayAnyNodeServe) {
            return "%s, but none of them served a %s for %s.".formatted(side, lastTry.f(), limit);
        }
        return "%s, but %s served no %s for %s.".formatted(side, probedNode, lastTry.f(), limit);
    }

    private static String describeLastTry(Op lastTry, Violation.Clients clients) {
        return "One of the last came from %s%s.".formatted(clients.at(lastTry), Phrases.because(lastTry));
    }

    private static boolean isWrite(Op op) {
        return op.f().equals("write");
    }

    /** Returns the try with which the trace ends. The later ones would only repeat what the nodes do until then. */
    private static Op lastTryToShow(List<Op> tries) {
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
