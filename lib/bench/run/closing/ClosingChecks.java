package bench.run.closing;

import module java.base;
import bench.base.text.Nouns;
import bench.check.Status;
import bench.check.Verdict;
import bench.check.Violation;
import bench.check.liveness.Recovery;
import bench.finding.Code;
import bench.finding.Finding;
import bench.history.History;
import bench.history.Journal;
import bench.net.EventLoop;
import bench.rules.Rule;
import bench.run.ClosingAudit;
import bench.run.TestOptions;
import bench.run.client.RpcClient;
import bench.run.result.Judge;
import bench.workload.ReplicaAudit;
import bench.workload.Workload;
import bench.workload.backlog.Backlog;
import bench.workload.model.QuietClient;

/** The phases after a test's last operation, in which the bench asks the nodes questions of its own. */
public final class ClosingChecks {

    /** An hour of audits. Nodes whose answers keep changing for so long do not converge. */
    private static final int MAX_AUDITS = 360;

    private final TestOptions options;
    private final boolean mayLag;
    private final Workload workload;
    private final EventLoop loop;
    private final Supplier<RpcClient> clients;
    private final Consumer<String> beginPhase;
    private final RecoveryPhase recovery;
    private final Executor calming;
    private final LateReplies lateReplies = new LateReplies();
    private final Set<String> auditedAnswers = new HashSet<>();
    private final List<Finding> notes = new ArrayList<>();
    private final List<Violation> stillMissing = new ArrayList<>();
    private final List<Violation> lostCommits = new ArrayList<>();
    private ClosingAudit.Result audited = ClosingAudit.Result.NONE;
    private boolean hasCheckedRecovery;

    /**
     * @param beginPhase gets the name of each phase that has anything to ask
     * @param calming    runs the recovery phase as soon as nothing disturbs the network any more
     */
    public ClosingChecks(
            TestOptions options,
            Workload workload,
            EventLoop loop,
            Supplier<RpcClient> clients,
            Consumer<String> beginPhase,
            RecoveryPhase recovery,
            Executor calming) {
        this.options = options;
        this.mayLag = options.follows(Rule.TOLERATE_LAG);
        this.workload = workload;
        this.loop = loop;
        this.clients = clients;
        this.beginPhase = beginPhase;
        this.recovery = recovery;
        this.calming = calming;
    }

    /** What must get the events of the run. */
    public Journal journal() {
        return lateReplies;
    }

    /** The recovery phase comes last, because it may write. */
    public void run(History history, Runnable next) {
        catchUp(history, () -> auditCommits(history, () -> audit(history, () -> recover(history, next))));
    }

    /** Waits for nodes whose final reads lack values, unless the workload's checker fails the run anyway. */
    private void catchUp(History history, Runnable next) {
        List<Backlog> backlogs = canRecover() ? workload.audits().backlogs().apply(history) : List.of();
        boolean fails = !backlogs.isEmpty() && Judge.checkWorkload(options, history).valid() == Status.INVALID;
        await("waiting for nodes that lag", fails ? List.of() : backlogs, history, stillMissing, next);
    }

    /** Only a node that lacks a commit is waited for, so a correct one usually gets a single request. */
    private void auditCommits(History history, Runnable next) {
        boolean audits = options.follows(Rule.AUDIT_COMMITS) && canRecover();
        List<Backlog> backlogs = audits ? workload.audits().commits().get() : List.of();
        await(
                "auditing",
                backlogs,
                history,
                lostCommits,
                () -> {
                    List<String> silent =
                            backlogs.stream().filter(backlog -> backlog.size() > 0).map(Backlog::node).toList();
                    if (lostCommits.isEmpty() && !silent.isEmpty()) {
                        notes.add(Finding.of(Code.COMMITS_UNAUDITED).with("silent", Nouns.list(silent)));
                    }
                    next.run();
                });
    }

    /** @param unmet gets the violation of the first node that never shows all of its backlog */
    private void await(String phase, List<Backlog> backlogs, History history, List<Violation> unmet, Runnable next) {
        if (backlogs.isEmpty()) {
            next.run();
            return;
        }
        beginPhase.accept(phase);
        new CatchUp(
                        loop,
                        workload.timeoutMillis(),
                        newTimeout(history),
                        backlogs,
                        violations -> {
                            unmet.addAll(violations);
                            next.run();
                        })
                .start(clients);
    }

    /** A scenario may end before its faults do, or have requests of its own whose effects nobody knows. */
    private boolean canRecover() {
        boolean hasFaultsLeft =
                options.hasPlan()
                        && (!options.plan().faultsAt(loop.now()).isEmpty()
                                || options.plan().faults().stream().anyMatch(change -> change.nanos() > loop.now()));
        return !hasFaultsLeft && !options.hasOwnRequests();
    }

    private ProgressTimeout newTimeout(History history) {
        return new ProgressTimeout(loop, QuietClient.MAX_WAIT_NANOS, history.invocations().count(), mayLag, mayLag);
    }

    /** Runs the workload's audit, if it has one. */
    private void audit(History history, Runnable next) {
        workload.audits()
                .replicas()
                .ifPresentOrElse(
                        replicas -> {
                            beginPhase.accept("auditing");
                            audit(replicas.apply(history), newTimeout(history), 1, next);
                        },
                        next);
    }

    /** Nodes that may be slow, or may still be at work on a write, are audited again while their answers change. */
    private void audit(ReplicaAudit audit, ProgressTimeout timeout, int round, Runnable next) {
        notes.clear();
        boolean findsCycles = options.follows(Rule.CHECK_FINAL_WRITES) && canRecover();
        loop.after(
                options.rules().stress().recoveryNanos(),
                () ->
                        new ClosingAudit(loop, clients, workload, audit, findsCycles, lateReplies, notes::add)
                                .ask(
                                        nodes(),
                                        result -> {
                                            audited = result;
                                            boolean hasChanged = auditedAnswers.addAll(result.answers());
                                            if (hasChanged) {
                                                timeout.noteProgress();
                                            }
                                            boolean maySettle =
                                                    mayLag
                                                            ? result.mayLag()
                                                            : options.follows(Rule.PATIENT_AUDITS)
                                                                    && result.differsByPendingWrite()
                                                                    && hasChanged;
                                            if (maySettle && !timeout.isOver() && round < MAX_AUDITS) {
                                                audit(audit, timeout, round + 1, next);
                                            } else {
                                                next.run();
                                            }
                                        }));
    }

    private void recover(History history, Runnable next) {
        hasCheckedRecovery = options.hasRecoveryPhase() && !(recovery.hasRequests() && hasNeverWorked(history));
        // Versions 1 to 4 repeat failed requests, too, if they tolerate those.
        boolean repeats = hasCheckedRecovery || options.follows(Rule.TOLERATE_FAILED_REQUESTS) && canRecover();
        if (!repeats || !recovery.hasRequests()) {
            next.run();
            return;
        }
        beginPhase.accept("repeating failed requests");
        Executor whenCalm = hasCheckedRecovery ? calming : Runnable::run;
        whenCalm.execute(() ->
                recovery.run(
                        history,
                        () -> {
                            recovery.shortfall().ifPresent(notes::add);
                            next.run();
                        }));
    }

    /**
     * Whether the run fails already, because a kind of request never succeeded although nothing disturbed the nodes.
     * There is nothing to recover from then. A search does not count that failure in its runs under stress.
     */
    private boolean hasNeverWorked(History history) {
        boolean isDisturbed =
                options.stress()
                        || history.faults().findAny().isPresent()
                        || options.hasPlan() && options.plan().hasMishaps();
        return !isDisturbed && Judge.checkStats(options, history).valid() == Status.INVALID;
    }

    private List<String> nodes() {
        return options.settings().nodes();
    }

    public List<Finding> notes() {
        return notes;
    }

    public Map<String, Verdict> auditVerdicts() {
        return audited.verdicts();
    }

    /** The verdict that replaces the checks of liveness and of final reads, if nodes may be slow. */
    public Map<String, Verdict> progressVerdict() {
        return !mayLag
                ? Map.of()
                : Map.of(
                        "progress",
                        Verdict.of(Map.of(), Stream.concat(recovery.stuck().stream(), stillMissing.stream()).toList()));
    }

    /** What the recovery phase adds to the verdict on liveness, unless that on progress has it. */
    public Recovery recovery() {
        return new Recovery(hasCheckedRecovery, mayLag ? Optional.empty() : recovery.stuck());
    }

    /** The violations that count only in a test that requires safety. */
    public List<Violation> safetyViolations() {
        List<Violation> missing = mayLag ? List.of() : stillMissing;
        return Stream.of(missing, lostCommits, audited.violations()).flatMap(List::stream).toList();
    }
}
