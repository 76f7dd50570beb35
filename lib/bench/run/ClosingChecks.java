package bench.run;

import module java.base;
import bench.base.text.Nouns;
import bench.check.Status;
import bench.check.Verdict;
import bench.check.Violation;
import bench.finding.Code;
import bench.finding.Finding;
import bench.history.History;
import bench.history.Journal;
import bench.net.EventLoop;
import bench.rules.Rule;
import bench.run.client.RpcClient;
import bench.run.result.Judge;
import bench.workload.Backlog;
import bench.workload.ReplicaAudit;
import bench.workload.Workload;

/** The phases after a test's last operation, in which the bench asks the nodes questions of its own. */
final class ClosingChecks {

    /** An hour of audits. Nodes whose answers keep changing for so long do not converge. */
    private static final int MAX_AUDITS = 360;

    private final TestOptions options;
    private final boolean mayLag;
    private final Workload workload;
    private final EventLoop loop;
    private final Supplier<RpcClient> clients;
    private final Consumer<String> beginPhase;
    private final FailedRequests failedRequests = new FailedRequests();
    private final LateReplies lateReplies = new LateReplies();
    private final Set<String> auditedAnswers = new HashSet<>();
    private final List<Finding> notes = new ArrayList<>();
    private final List<Violation> stillMissing = new ArrayList<>();
    private final List<Violation> lostCommits = new ArrayList<>();
    private ClosingAudit.Result audited = ClosingAudit.Result.NONE;
    private Optional<Violation> stuck = Optional.empty();

    /** @param beginPhase gets the name of each phase that has anything to ask */
    ClosingChecks(TestOptions options, Workload workload, EventLoop loop, Supplier<RpcClient> clients,
                  Consumer<String> beginPhase) {
        this.options = options;
        this.mayLag = options.follows(Rule.TOLERATE_LAG);
        this.workload = workload;
        this.loop = loop;
        this.clients = clients;
        this.beginPhase = beginPhase;
    }

    /** What must get the events of the run. */
    Journal journal() {
        return options.follows(Rule.TOLERATE_FAILED_REQUESTS) ? Journal.all(List.of(failedRequests, lateReplies))
                : lateReplies;
    }

    /** The probes come last, because they may write. */
    void run(History history, Runnable next) {
        catchUp(history, () -> auditCommits(history, () -> audit(history, () -> probe(history, next))));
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
        await("auditing", backlogs, history, lostCommits, () -> {
            List<String> silent = backlogs.stream().filter(backlog -> backlog.size() > 0).map(Backlog::node).toList();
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
        new CatchUp(loop, workload.timeoutMillis(), newTimeout(history), backlogs, violations -> {
            unmet.addAll(violations);
            next.run();
        }).start(clients);
    }

    /** A scenario may end before its faults do, or have requests of its own whose effects nobody knows. */
    private boolean canRecover() {
        boolean hasFaultsLeft = options.hasPlan() && (!options.plan().faultsAt(loop.now()).isEmpty()
                || options.plan().faults().stream().anyMatch(change -> change.nanos() > loop.now()));
        return !hasFaultsLeft && !options.hasOwnRequests();
    }

    private ProgressTimeout newTimeout(History history) {
        return new ProgressTimeout(loop, mayLag, history.invocations().count());
    }

    /** Runs the workload's audit, if it has one. */
    private void audit(History history, Runnable next) {
        workload.audits().replicas().ifPresentOrElse(replicas -> {
            beginPhase.accept("auditing");
            audit(replicas.apply(history), newTimeout(history), 1, next);
        }, next);
    }

    /** Nodes that may be slow, or may still be at work on a write, are audited again while their answers change. */
    private void audit(ReplicaAudit audit, ProgressTimeout timeout, int round, Runnable next) {
        notes.clear();
        boolean findsCycles = options.follows(Rule.CHECK_FINAL_WRITES) && canRecover();
        loop.after(options.rules().stress().recoveryNanos(), () -> new ClosingAudit(loop, clients, workload, audit,
                findsCycles, lateReplies, notes::add).ask(nodes(), result -> {
                    audited = result;
                    boolean hasChanged = auditedAnswers.addAll(result.answers());
                    if (hasChanged) {
                        timeout.noteProgress();
                    }
                    boolean maySettle = mayLag ? result.mayLag()
                            : options.follows(Rule.PATIENT_AUDITS) && result.differsByPendingWrite() && hasChanged;
                    if (maySettle && !timeout.isOver() && round < MAX_AUDITS) {
                        audit(audit, timeout, round + 1, next);
                    } else {
                        next.run();
                    }
                }));
    }

    private void probe(History history, Runnable next) {
        if (failedRequests.all().isEmpty() || !canRecover()) {
            next.run();
            return;
        }
        beginPhase.accept("repeating failed requests");
        long largestValue = history.invocations().flatMap(op -> workload.accesses(op).stream())
                .mapToLong(access -> access.value() instanceof Long value ? value : 0).max().orElse(0);
        probe(history, failedRequests.all().iterator(), new AtomicLong(largestValue)::incrementAndGet, next);
    }

    /** Repeats one request after the other, up to the first that is never served. */
    private void probe(History history, Iterator<FailedRequests.Request> rest, LongSupplier unusedValues,
                       Runnable next) {
        if (stuck.isPresent() || !rest.hasNext()) {
            next.run();
            return;
        }
        new ProgressProbe(loop, workload, nodes(), clients.get(), newTimeout(history), rest.next(), unusedValues,
                violation -> {
                    stuck = violation;
                    probe(history, rest, unusedValues, next);
                }).start();
    }

    private List<String> nodes() {
        return options.settings().nodes();
    }

    List<Finding> notes() {
        return notes;
    }

    Map<String, Verdict> auditVerdicts() {
        return audited.verdicts();
    }

    /** The verdict that replaces the checks of liveness and of final reads, if nodes may be slow. */
    Map<String, Verdict> progressVerdict() {
        return !mayLag ? Map.of() : Map.of("progress",
                Verdict.of(Map.of(), Stream.concat(stuck.stream(), stillMissing.stream()).toList()));
    }

    /** The violations that count only in a test that requires safety. */
    List<Violation> safetyViolations() {
        List<Violation> missing = mayLag ? List.of() : stillMissing;
        return Stream.of(missing, lostCommits, audited.violations()).flatMap(List::stream).toList();
    }
}
