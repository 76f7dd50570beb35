package bench.engine.sim;

import module java.base;
import bench.finding.Code;
import bench.finding.Detail;
import bench.finding.Finding;
import bench.node.NodeFactory;
import bench.node.NodeFailure;
import bench.run.TestOptions;
import bench.run.result.RunResult;

/**
 * Gives processes to a run in which a Java program has reached code that this JVM cannot simulate. Each run begins in
 * this JVM, whatever has happened in others. So its history depends only on its options, and its command repeats it.
 *
 * <p>No thread can stall in such a run, so a search does not count it among its valid runs. A series of seeds and a
 * soak count it as valid, with a warning.
 */
public final class ProcessFallback {

    /** The simulator would give up on processes too, later and without a source line. */
    private static final Set<NodeFailure.Kind> BEYOND_PROCESSES =
            Set.of(NodeFailure.Kind.OVERLOAD, NodeFailure.Kind.LOOP);

    private final Supplier<Optional<NodeFactory>> processes;
    private final Set<TestOptions> repeated = ConcurrentHashMap.newKeySet();
    private final AtomicReference<Finding> firstNote = new AtomicReference<>();

    private record Reason(String clause) implements Detail {}

    /** @param processes gives none if they cannot be simulated on this machine */
    ProcessFallback(Supplier<Optional<NodeFactory>> processes) {
        this.processes = processes;
    }

    static boolean isNeededAfter(RunResult run) {
        return run.gaveUp() && !BEYOND_PROCESSES.contains(run.failure().orElseThrow().kind());
    }

    /** The nodes with which this run must be made again; empty if its result stands. */
    Optional<NodeFactory> after(RunResult run) {
        Optional<NodeFactory> nodes = isNeededAfter(run) ? processes.get() : Optional.empty();
        if (nodes.isPresent()) {
            repeated.add(run.test());
            firstNote.compareAndSet(null, noteOn(run));
        }
        return nodes;
    }

    static Finding noteOn(RunResult givenUp) {
        String clause = givenUp.failure().orElseThrow().firstClause();
        return Finding.of(Code.SOME_PROCESSES).with(new Reason(clause)).with("failure", clause);
    }

    /** What a node had done in this JVM, if {@link Player#play} has made the run again on processes. */
    public static Optional<String> reasonFor(RunResult run) {
        return run.findings().stream()
                .flatMap(each -> each.detail(Reason.class).stream())
                .map(Reason::clause)
                .findFirst();
    }

    public boolean hasRepeated(TestOptions run) {
        return repeated.contains(run);
    }

    /** Present once a run has needed processes. */
    public Optional<Finding> note() {
        return Optional.ofNullable(firstNote.get());
    }
}
