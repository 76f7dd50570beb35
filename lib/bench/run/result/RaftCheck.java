package bench.run.result;

import module java.base;
import bench.base.text.Nouns;
import bench.check.Status;
import bench.check.Verdict;
import bench.check.Violation;
import bench.check.raft.ForgottenVote;
import bench.check.raft.RaftChecker;
import bench.finding.Code;
import bench.finding.Finding;
import bench.history.History;
import bench.history.Journal;
import bench.history.Op;
import bench.run.TestOptions;

/**
 * Carries out {@code --invariants raft} for one run. It passes the run's messages to a {@link RaftChecker}, and adds
 * the outcome to the run's result: a violation, or notes on how much could be checked. Without that option, it does
 * nothing.
 */
public final class RaftCheck {

    /** The name of the verdict that a run gets if its messages cannot be recognized as Raft's. */
    private static final String UNRECOGNIZED_VERDICT = "invariants";

    private static final String UNRECOGNIZED_EXPLANATION =
            "--invariants raft has checked nothing: requests succeeded, but no "
                    + "message between the nodes is an append_entries with a term, or has term, prev_log_index and "
                    + "leader_commit. See: maelstrom help raft";

    /** The codes of the findings that say how much was checked. */
    private static final List<Code> COVERAGE_CODES =
            List.of(
                    Code.RAFT_RULES_HELD,
                    Code.RAFT_ON_ONE_NODE,
                    Code.RAFT_RULES_SUSPENDED,
                    Code.RAFT_FIELD_MISSING,
                    Code.RAFT_HALF_READ);

    private final List<String> nodes;

    /** Empty without {@code --invariants raft}. */
    private final Optional<RaftChecker> checker;

    /** Whether the first leader should stay the leader. False in real time, where any heartbeat may be late. */
    private final boolean expectsStableLeader;

    public RaftCheck(TestOptions options, boolean isSimulated) {
        this.expectsStableLeader = isSimulated && isUndisturbed(options);
        this.nodes = options.settings().nodes();
        this.checker = options.checksRaft() ? Optional.of(new RaftChecker(nodes)) : Optional.empty();
    }

    /** Whether a run has no faults, latency or stress. */
    private static boolean isUndisturbed(TestOptions options) {
        boolean plansFaults =
                options.hasPlan() && (!options.plan().faults().isEmpty() || options.plan().hasMessageFaults());
        boolean hasFaults = plansFaults || !options.nemesis().isEmpty();
        return !hasFaults && options.latency().meanMillis() == 0 && !options.stress();
    }

    /** Returns a journal that passes each event to {@code other}, and then to the Raft checker if there is one. */
    public Journal besides(Journal other) {
        return checker.isPresent() ? Journal.all(List.of(other, checker.get())) : other;
    }

    /** Returns the rule that the messages have broken so far, if any. */
    public Optional<Violation> violation() {
        return checker.flatMap(RaftChecker::violation);
    }

    /**
     * Returns what this check alone says about the run. That is unknown if the nodes served requests without any
     * message that the checker recognizes as a leader's.
     */
    public Status status(History history) {
        if (checker.isEmpty() || nodes.size() == 1) {
            return Status.VALID;
        }
        RaftChecker raft = checker.get();
        if (raft.violation().isPresent()) {
            return Status.INVALID;
        }
        boolean isUnrecognized = !raft.hasSeenLeader() && history.clientOps().anyMatch(RaftCheck::hasSucceeded);
        return isUnrecognized ? Status.UNKNOWN : Status.VALID;
    }

    /** Whether an operation was served. One that a scenario has written in JSON is "ok" even with an error reply. */
    private static boolean hasSucceeded(Op op) {
        boolean hasErrorReply = op.value() instanceof Map<?, ?> reply && "error".equals(reply.get("type"));
        return op.isOk() && !hasErrorReply;
    }

    /** Returns the result with the outcome of this check: a violation, an unknown verdict, or what was checked. */
    public RunResult complete(RunResult run) {
        boolean hasShownNothing = run.wasCutShort() && violation().isEmpty();
        if (checker.isEmpty() || hasShownNothing) {
            return run;
        }
        if (nodes.size() == 1) {
            return run.with(Finding.of(Code.RAFT_ON_ONE_NODE));
        }
        RaftChecker raft = checker.get();
        return switch (status(run.history())) {
            case INVALID -> run.failedBy(raft.violation().orElseThrow()).with(warnings(raft));
            case UNKNOWN ->
                    run.withFirstVerdict(UNRECOGNIZED_VERDICT, Verdict.unknown(Map.of(), UNRECOGNIZED_EXPLANATION));
            default -> run.with(warnings(raft)).with(coverageNotes(raft));
        };
    }

    private Finding[] warnings(RaftChecker raft) {
        List<Finding> warnings = new ArrayList<>();
        List<String> unreadFields = raft.describeUnreadFields();
        if (!unreadFields.isEmpty()) {
            warnings.add(Finding.of(Code.RAFT_HALF_READ).with("fields", String.join("; ", unreadFields)));
        }
        if (raft.violation().isEmpty() && raft.forgottenVote().isPresent()) {
            warnings.add(warningOf(raft.forgottenVote().get()));
        }
        if (expectsStableLeader) {
            Optional<String> needlessElections = raft.electionLog().describeNeedlessElections();
            needlessElections.ifPresent(why -> warnings.add(Finding.of(Code.NEEDLESS_ELECTIONS).with("why", why)));
        }
        return warnings.toArray(Finding[]::new);
    }

    public static Finding warningOf(ForgottenVote vote) {
        return Finding.of(Code.RAFT_OWN_VOTE_FORGOTTEN)
                .with("voter", vote.voter())
                .with("term", vote.term())
                .with("candidate", vote.otherCandidate());
    }

    /** Returns the notes for a run without a violation: how much was checked, and which rules were not. */
    private static Finding[] coverageNotes(RaftChecker raft) {
        List<Finding> notes = new ArrayList<>();
        notes.add(Finding.of(Code.RAFT_RULES_HELD).with("requests", describeRequests(raft)));
        for (Map.Entry<String, List<String>> suspension : raft.suspendedRulesByReason().entrySet()) {
            notes.add(uncheckedRules(Code.RAFT_RULES_SUSPENDED, nameRules(suspension.getValue()), suspension.getKey()));
        }
        if (raft.hasSeenLeader()) {
            for (Map.Entry<String, List<String>> missing : raft.uncheckedRulesByMissingField().entrySet()) {
                String reason = "no message had a " + missing.getKey();
                notes.add(uncheckedRules(Code.RAFT_FIELD_MISSING, nameRules(missing.getValue()), reason));
            }
        } else {
            String reason = "no node sent an append_entries";
            notes.add(uncheckedRules(Code.RAFT_FIELD_MISSING, "rules for leaders and logs", reason));
        }
        return notes.toArray(Finding[]::new);
    }

    private static Finding uncheckedRules(Code code, String rules, String reason) {
        return Finding.of(code).with("rules", rules).with("reason", reason);
    }

    /** Returns a text such as "12 requests recognized, and 1 answer unmatched". */
    private static String describeRequests(RaftChecker raft) {
        String recognized = Nouns.count(raft.requestCount(), "request") + " recognized";
        if (raft.unlinkedReplyCount() == 0) {
            return recognized;
        }
        return recognized + ", and " + Nouns.count(raft.unlinkedReplyCount(), "answer") + " unmatched";
    }

    /** Returns a text such as {@code rules "A" and "B"}. */
    private static String nameRules(List<String> titles) {
        List<String> quoted = titles.stream().map("\"%s\""::formatted).toList();
        return (titles.size() == 1 ? "rule " : "rules ") + Nouns.list(quoted, quoted.size());
    }

    /** Whether a run was checked, and nothing in its result says that its messages could not be read as Raft's. */
    public static boolean couldReadMessages(RunResult run) {
        return run.test().checksRaft()
                && !run.verdicts().containsKey(UNRECOGNIZED_VERDICT)
                && run.findings().stream().noneMatch(finding -> finding.is(Code.RAFT_HALF_READ));
    }

    /** Returns the findings with which {@link #complete} has said how much of a run was checked. */
    public static List<Finding> coverageNotesOf(RunResult run) {
        return run.findings().stream().filter(RaftCheck::isAboutCoverage).toList();
    }

    private static boolean isAboutCoverage(Finding finding) {
        return COVERAGE_CODES.stream().anyMatch(finding::is);
    }
}
