package bench.report;

import module java.base;
import bench.base.Lazy;
import bench.finding.Finding;
import bench.history.Cause;
import bench.history.Op;
import bench.report.explain.Run;
import bench.run.log.Occurrence.Effect;

/**
 * Guesses which write a wrong answer has missed, and finds the nodes that could have passed that write on.
 *
 * <p>For example, n1 acknowledges a broadcast of 7 and gossips it to n3, but the final read on n2 lacks 7. Then n2 is
 * the <em>reader</em>, the broadcast is the missed write, and n1 and n3 are its <em>holders</em>.
 */
final class MissedWrite {

    /** The nodes that may have known of the missed write. The map gives the earliest such time for each node. */
    record Holders(Map<String, Long> sinceNanos) {

        static final Holders NONE = new Holders(Map.of());

        boolean mayHaveKnownAt(String node, long nanos) {
            // A node that is not in the map never knew of the write, so its time is MAX_VALUE.
            return sinceNanos.getOrDefault(node, Long.MAX_VALUE) <= nanos;
        }

        /** Whether this node is the only holder, so that the write has never left it. */
        boolean isSoleHolder(String node) {
            return sinceNanos.keySet().equals(Set.of(node));
        }
    }

    private final Run run;
    private final Finding violation;

    /** The time of the violation's latest operation. */
    private final long violationNanos;

    private final Supplier<Optional<Op>> invocation = new Lazy<>(this::findInvocation);

    /** @param violation a wrong answer, which must have operations before any method is called */
    MissedWrite(Run run, Finding violation) {
        this.run = run;
        this.violation = violation;
        this.violationNanos = violation.nanos().orElse(0);
    }

    /** Returns the invocation of the write; empty if no other node than the reader got a write in time. */
    Optional<Op> invocation() {
        return invocation.get();
    }

    /**
     * Returns the nodes that may have known of the write. This reads the whole journal. A message does not pass the
     * write on if the incident has ended its handler.
     *
     * <p>Returns {@link Holders#NONE} if no write was found. It also does so if the write may have reached the reader,
     * because the bug then lies elsewhere.
     */
    Holders findHolders(Incident incident) {
        Optional<Op> write = invocation();
        if (write.isEmpty()) {
            return Holders.NONE;
        }
        Set<Cause> unhandledMessages =
                incident.occurrencesUntil(violationNanos)
                        .filter(occurrence -> occurrence.effect() == Effect.ENDED_HANDLER)
                        .map(occurrence -> occurrence.attribution().cause())
                        .collect(Collectors.toSet());
        Map<String, Long> reached = run.reach(write.get(), violationNanos, unhandledMessages);
        return reached.containsKey(readerNode()) ? Holders.NONE : new Holders(reached);
    }

    /** Returns the last write to a node other than the reader: among the violation's operations, or else in the run. */
    private Optional<Op> findInvocation() {
        Optional<Op> inProof = lastWriteAmong(violation.operations().stream().map(run.history.ops()::get));
        return inProof.isPresent() ? inProof : lastWriteAmong(run.history.clientOps().filter(Op::isOk));
    }

    /** Returns the last invocation before the violation that has brought a value to a node other than the reader. */
    private Optional<Op> lastWriteAmong(Stream<Op> operations) {
        String reader = readerNode();
        return operations
                .map(run.history::invocationOf)
                .filter(op -> op.value() != null && !op.isFinal() && op.time() <= violationNanos)
                .filter(op -> !Objects.equals(run.nodeOf(op), reader))
                .max(Comparator.comparingInt(Op::index));
    }

    /** Returns the node of the violation's last operation, or null if the journal does not say. */
    private String readerNode() {
        return run.nodeOf(run.history.ops().get(violation.operations().getLast()));
    }
}
