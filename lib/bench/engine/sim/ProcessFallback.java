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
 * Supplies separate processes for a run in which an in-process Java program has reached code that cannot be simulated
 * in-process, such as code that opens a socket. The run is then repeated with those processes.
 *
 * <p>Every run begins in-process, even if earlier runs had to fall back. So the history of a run depends only on its
 * options, and its command repeats it.
 *
 * <p>The simulator cannot stall the threads of a Java process, so a search does not count a repeated run among its
 * valid runs. A series of seeds and a soak count it as valid, with a warning.
 */
public final class ProcessFallback {

    /**
     * The failures that cause no fallback. The simulator would give up on processes too, but later, and without naming
     * a source line.
     */
    private static final Set<NodeFailure.Kind> NOT_HELPED_BY_PROCESSES =
            Set.of(NodeFailure.Kind.OVERLOAD, NodeFailure.Kind.LOOP);

    private final Supplier<Optional<NodeFactory>> processes;
    private final Set<TestOptions> repeatedRuns = ConcurrentHashMap.newKeySet();
    private final AtomicReference<Finding> firstNote = new AtomicReference<>();

    /** What the in-process node did. The clause continues a sentence that begins with the node's name. */
    private record Reason(String clause) implements Detail {}

    /** @param processes returns empty if the program's processes cannot be simulated on this machine */
    ProcessFallback(Supplier<Optional<NodeFactory>> processes) {
        this.processes = processes;
    }

    /** Whether the simulator gave up on an in-process run, for a reason that processes may not have. */
    static boolean isNeededAfter(RunResult run) {
        return run.failure().filter(ProcessFallback::mayAvoid).isPresent();
    }

    /** Whether separate processes may avoid this failure of an in-process node. */
    public static boolean mayAvoid(NodeFailure failure) {
        return failure.mayPassInRealTime() && !NOT_HELPED_BY_PROCESSES.contains(failure.kind());
    }

    /**
     * Returns the processes with which an in-process run must be repeated, and remembers that run. Returns empty if
     * the run's result stands.
     */
    Optional<NodeFactory> after(RunResult run) {
        if (!isNeededAfter(run)) {
            return Optional.empty();
        }
        Optional<NodeFactory> nodes = processes.get();
        if (nodes.isPresent()) {
            repeatedRuns.add(run.test());
            firstNote.compareAndSet(null, noteOn(run));
        }
        return nodes;
    }

    /** Returns the note that tells the user why this in-process run was given up and repeated. */
    static Finding noteOn(RunResult givenUp) {
        String clause = givenUp.failure().orElseThrow().firstClause();
        return Finding.of(Code.SOME_PROCESSES).with(new Reason(clause)).with("failure", clause);
    }

    /** If {@link Player#play} has repeated this run with processes, returns what a node had done in-process. */
    public static Optional<String> reasonFor(RunResult run) {
        return run.findings().stream()
                .flatMap(finding -> finding.detail(Reason.class).stream())
                .map(Reason::clause)
                .findFirst();
    }

    /** Whether the run with these options has been repeated with processes. */
    public boolean hasRepeated(TestOptions options) {
        return repeatedRuns.contains(options);
    }

    /** Returns the note on the first run that needed processes, or empty if none has so far. */
    public Optional<Finding> firstFallbackNote() {
        return Optional.ofNullable(firstNote.get());
    }
}
