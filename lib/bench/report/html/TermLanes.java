package bench.report.html;

import module java.base;
import bench.check.raft.RaftChecker;
import bench.check.raft.ServerState;
import bench.finding.Code;
import bench.history.Event;
import bench.history.Journal;
import bench.history.format.Keyword;
import bench.report.explain.Explanations;
import bench.report.explain.Run;

/**
 * Collects the data for the web page's chart of a Raft run, which has one lane for each node. A lane shows each change
 * of the node's role, term or log, as far as Raft's messages imply it. {@code terms.js} draws the chart.
 */
final class TermLanes implements Journal {

    /** Infers the nodes' states from their messages. */
    private final RaftChecker checker;

    private final Map<String, ServerState> latestStates = new HashMap<>();

    /** By node, its changes in the order of time, each in the form of {@link #toRow}. */
    private final Map<String, List<List<Object>>> changesByNode = new LinkedHashMap<>();

    private TermLanes(List<String> nodes) {
        this.checker = new RaftChecker(nodes);
    }

    /**
     * Returns the data of the chart. It is empty unless {@code --invariants raft} has checked the run, and could read
     * the terms in its messages.
     */
    static Optional<Map<Keyword, Object>> of(Run run, Explanations findings) {
        if (!wasRaftChecked(findings)) {
            return Optional.empty();
        }
        TermLanes lanes = run.index.replay(new TermLanes(run.nodes()));
        boolean hasTerms = lanes.checker.requestCount() != 0 && lanes.checker.canReadTerms();
        return hasTerms ? Optional.of(lanes.toMap()) : Optional.empty();
    }

    /** Whether the check has left its mark: a note that Raft's rules held, or Raft's state in the trace. */
    private static boolean wasRaftChecked(Explanations findings) {
        boolean haveRulesHeld = findings.ranked().stream().anyMatch(found -> found.finding().is(Code.RAFT_RULES_HELD));
        return haveRulesHeld || !findings.firstTrace().raft().isEmpty();
    }

    @Override
    public void record(long nanos, Event event) {
        checker.record(nanos, event);
        if (event instanceof Event.Send || event instanceof Event.Fault || event instanceof Event.NodeChange) {
            checker.states().forEach((node, state) -> noteIfChanged(nanos, node, state));
        }
    }

    private void noteIfChanged(long nanos, String node, ServerState state) {
        ServerState previous = latestStates.put(node, state);
        if (!state.equals(previous)) {
            changesByNode.computeIfAbsent(node, _ -> new ArrayList<>()).add(toRow(nanos, state));
        }
    }

    /** Returns a change as a list without the names of its fields, because a long run has thousands of changes. */
    private static List<Object> toRow(long nanos, ServerState state) {
        return List.of(
                nanos, state.role(), state.term(), state.vote(), state.commit(), state.lastTerm(), state.lastIndex());
    }

    private Map<Keyword, Object> toMap() {
        boolean hasLogs = checker.describeUnreadFields().isEmpty();
        long baseIndex = checker.baseIndex();

        // By term, the log entry after which the term begins. From these, the page reconstructs each node's log.
        Map<String, List<Long>> beginnings = new LinkedHashMap<>();
        checker.beginningsOfTerms().forEach((term, entryBefore) -> beginnings.put(term.toString(), entryBefore));

        return Keyword.map("changes", changesByNode, "hasLogs", hasLogs, "base", baseIndex, "beginnings", beginnings);
    }
}
