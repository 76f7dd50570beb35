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

/** Gathers what {@code terms.js} draws: each change of a node's role, term or log, as Raft's messages imply it. */
final class TermLanes implements Journal {

    private final RaftChecker checker;
    private final Map<String, ServerState> latest = new HashMap<>();

    /** By node. A change is a list, because a long run has thousands. */
    private final Map<String, List<List<Object>>> changes = new LinkedHashMap<>();

    private TermLanes(List<String> nodes) {
        this.checker = new RaftChecker(nodes);
    }

    /** Empty unless {@code --invariants raft} has checked the run, and could read the terms in its messages. */
    static Optional<Map<Keyword, Object>> of(Run run, Explanations findings) {
        Predicate<Code> has = code -> findings.ranked().stream().anyMatch(each -> each.finding().is(code));
        boolean isChecked = has.test(Code.RAFT_RULES_HELD) || !findings.trace().raft().isEmpty();
        if (!isChecked) {
            return Optional.empty();
        }
        TermLanes lanes = run.replay(new TermLanes(run.nodes()));
        RaftChecker checker = lanes.checker;
        if (checker.requests() == 0 || !checker.readsTerms()) {
            return Optional.empty();
        }
        Map<String, List<Long>> beginnings = new LinkedHashMap<>();
        checker.beginningsOfTerms().forEach((term, after) -> beginnings.put(term.toString(), after));
        return Optional.of(
                Keyword.map(
                        "changes",
                        lanes.changes,
                        "hasLogs",
                        checker.unreadFields().isEmpty(),
                        "base",
                        checker.baseIndex(),
                        "beginnings",
                        beginnings));
    }

    @Override
    public void record(long nanos, Event event) {
        checker.record(nanos, event);
        if (event instanceof Event.Send || event instanceof Event.Fault || event instanceof Event.NodeChange) {
            checker.states().forEach((node, state) -> note(nanos, node, state));
        }
    }

    private void note(long nanos, String node, ServerState state) {
        if (!state.equals(latest.put(node, state))) {
            changes.computeIfAbsent(node, _ -> new ArrayList<>())
                    .add(
                            List.of(
                                    nanos,
                                    state.role(),
                                    state.term(),
                                    state.vote(),
                                    state.commit(),
                                    state.lastTerm(),
                                    state.lastIndex()));
        }
    }
}
