package bench.run.result;

import module java.base;
import bench.base.text.Nouns;
import bench.check.Status;
import bench.check.Verdict;
import bench.check.raft.RaftChecker;
import bench.finding.Code;
import bench.finding.Finding;
import bench.history.History;
import bench.history.Journal;
import bench.history.Op;
import bench.run.TestOptions;

/** Follows one run for {@code --invariants raft}, and adds to its result. Without that option, it does nothing. */
public final class RaftCheck {

    private static final String VERDICT = "invariants";
    private static final String NOT_RECOGNIZED =
            "--invariants raft has checked nothing: requests succeeded, but no "
                    + "message between the nodes is an append_entries with a term, or has term, prev_log_index and "
                    + "leader_commit. See: maelstrom help raft";
    private static final List<Code> NOTES =
            List.of(
                    Code.RAFT_RULES_HELD,
                    Code.RAFT_ON_ONE_NODE,
                    Code.RAFT_RULES_SUSPENDED,
                    Code.RAFT_FIELD_MISSING,
                    Code.RAFT_HALF_READ);

    private final List<String> nodes;
    private final Optional<RaftChecker> checker;
    private final boolean isUndisturbed;

    /** @param isSimulated in real time, a busy machine may delay any heartbeat */
    public RaftCheck(TestOptions test, boolean isSimulated) {
        this.isUndisturbed = isSimulated && isUndisturbed(test);
        this.nodes = test.settings().nodes();
        this.checker = test.checksRaft() ? Optional.of(new RaftChecker(nodes)) : Optional.empty();
    }

    /** Whether a run has no faults, latency or stalls, so that no follower has a reason to begin an election. */
    private static boolean isUndisturbed(TestOptions test) {
        boolean plansFaults = test.hasPlan() && (!test.plan().faults().isEmpty() || test.plan().hasMishaps());
        return test.nemesis().isEmpty() && !plansFaults && test.latency().meanMillis() == 0 && !test.stress();
    }

    /** A journal that passes the events of the run on to another one. */
    public Journal besides(Journal other) {
        return checker.map(own -> Journal.all(List.of(other, own))).orElse(other);
    }

    /** What this check alone says about the run. */
    public Status status(History history) {
        if (checker.isEmpty() || nodes.size() == 1) {
            return Status.VALID;
        } else if (checker.get().violation().isPresent()) {
            return Status.INVALID;
        }
        boolean isUnread = !checker.get().hasSeenLeader() && history.clientOps().anyMatch(RaftCheck::hasSucceeded);
        return isUnread ? Status.UNKNOWN : Status.VALID;
    }

    /** Adds a violation, or else says how much was checked. A run that the checker cannot read gets no verdict. */
    public RunResult complete(RunResult run) {
        if (checker.isEmpty()) {
            return run;
        } else if (nodes.size() == 1) {
            return run.with(Finding.of(Code.RAFT_ON_ONE_NODE));
        }
        RaftChecker raft = checker.get();
        return switch (status(run.history())) {
            case INVALID -> run.failedBy(raft.violation().orElseThrow()).with(warnings(raft));
            case UNKNOWN -> run.ledBy(VERDICT, Verdict.unknown(Map.of(), NOT_RECOGNIZED));
            default -> run.with(warnings(raft)).with(notes(raft));
        };
    }

    private Finding[] warnings(RaftChecker raft) {
        List<Finding> warnings = new ArrayList<>();
        List<String> unread = raft.unreadFields();
        if (!unread.isEmpty()) {
            warnings.add(Finding.of(Code.RAFT_HALF_READ).with("fields", String.join("; ", unread)));
        }
        raft.electionLog()
                .describeNeedlessElections()
                .filter(_ -> isUndisturbed)
                .ifPresent(why -> warnings.add(Finding.of(Code.NEEDLESS_ELECTIONS).with("why", why)));
        return warnings.toArray(Finding[]::new);
    }

    private static Finding[] notes(RaftChecker raft) {
        List<Finding> notes = new ArrayList<>();
        notes.add(
                Finding.of(Code.RAFT_RULES_HELD)
                        .with(
                                "requests",
                                Nouns.count(raft.requests(), "request")
                                        + " recognized"
                                        + (raft.unlinkedReplies() == 0
                                                ? ""
                                                : ", and "
                                                        + Nouns.count(raft.unlinkedReplies(), "answer")
                                                        + " unmatched")));
        raft.suspensions()
                .forEach((reason, rules) -> notes.add(about(rules, Code.RAFT_RULES_SUSPENDED).with("reason", reason)));
        if (raft.hasSeenLeader()) {
            raft.missingFields()
                    .forEach((field, rules) ->
                            notes.add(
                                    about(rules, Code.RAFT_FIELD_MISSING).with("reason", "no message had a " + field)));
        } else {
            notes.add(
                    Finding.of(Code.RAFT_FIELD_MISSING)
                            .with("rules", "rules for leaders and logs")
                            .with("reason", "no node sent an append_entries"));
        }
        return notes.toArray(Finding[]::new);
    }

    /** A request that a scenario has written in JSON ends well with any reply. */
    private static boolean hasSucceeded(Op op) {
        return op.isOk() && !(op.value() instanceof Map<?, ?> reply && "error".equals(reply.get("type")));
    }

    private static Finding about(List<String> rules, Code code) {
        return Finding.of(code)
                .with(
                        "rules",
                        (rules.size() == 1 ? "rule " : "rules ")
                                + Nouns.list(rules.stream().map("\"%s\""::formatted).toList(), rules.size()));
    }

    /** Whether a run was checked, and its messages are Raft's as far as that shows. */
    public static boolean hasRead(RunResult run) {
        return run.test().checksRaft()
                && !run.verdicts().containsKey(VERDICT)
                && run.findings().stream().noneMatch(finding -> finding.is(Code.RAFT_HALF_READ));
    }

    /** What {@link #complete} has noted about a run. */
    public static List<Finding> notesOn(RunResult run) {
        return run.findings().stream().filter(finding -> NOTES.stream().anyMatch(finding::is)).toList();
    }
}
