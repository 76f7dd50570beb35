package bench.run.result;

import module java.base;
import bench.base.text.Nouns;
import bench.check.Requirement;
import bench.check.SafetyChecker;
import bench.check.Verdict;
import bench.check.Violation;
import bench.check.liveness.LivenessChecker;
import bench.check.liveness.MajorityChecker;
import bench.check.liveness.Recovery;
import bench.finding.Finding;
import bench.history.History;
import bench.history.Op;
import bench.history.OpError;
import bench.rules.Rule;
import bench.run.TestOptions;
import bench.workload.Checkers.Expectation;
import bench.workload.Workload;
import bench.workload.model.QuietRun;

/**
 * Checks a run of any engine for what upstream Maelstrom accepts, although the node does not work. The violations of a
 * {@link Requirement} are verdicts if the test has it, and advice otherwise.
 */
public final class RequirementChecker {

    public static final String DEAF_NODE = "deaf-node";

    private final TestOptions options;
    private final Workload workload;
    private final History history;
    private final List<Finding> deafNodes;
    private final SafetyChecker safety;
    private final ServiceUseChecker serviceUse;
    private final Optional<QuietRun.Deviations> quiet;
    private final List<Violation> audited;
    private final Recovery recovery;
    private final Map<Requirement, List<Violation>> violations = new ConcurrentHashMap<>();

    /**
     * @param deafNodes the nodes that Maelstrom stopped listening to
     * @param safety    the workload's checker, which has read the run's journal
     * @param audited   the violations of safety that requests after the test have shown; upstream Maelstrom sends none
     */
    public RequirementChecker(
            TestOptions options,
            History history,
            List<Finding> deafNodes,
            SafetyChecker safety,
            ServiceUseChecker serviceUse,
            List<Violation> audited,
            Recovery recovery) {
        this.options = options;
        this.workload = options.newWorkload();
        this.history = history;
        this.deafNodes = deafNodes;
        this.safety = safety;
        this.serviceUse = serviceUse;
        this.audited = audited;
        this.recovery = recovery;
        this.quiet = options.isQuietRun() ? Optional.of(options.newQuietRun().check(history)) : Optional.empty();
    }

    /** A verdict for each requirement that counts, by its name. */
    public Map<String, Verdict> verdicts() {
        Map<String, Verdict> verdicts = new LinkedHashMap<>();
        counted()
                .forEach(each ->
                        verdicts.put(
                                each.toString(), Judge.check(_ -> Verdict.of(Map.of(), violations(each)), history)));
        return verdicts;
    }

    /** Those of the test. A node that is stuck violates liveness in any test, but a wrong answer comes first. */
    private SequencedSet<Requirement> counted() {
        SequencedSet<Requirement> counted = new LinkedHashSet<>(new TreeSet<>(options.required()));
        if (recovery.stuck().isPresent()) {
            counted.addLast(Requirement.LIVENESS);
        }
        return counted;
    }

    /** The violations of all other requirements, the mistakes that never fail a test, and this further advice. */
    public Map<String, Verdict> advice(Map<String, Verdict> further) {
        Map<String, Verdict> advice = new LinkedHashMap<>();
        Stream.of(Requirement.LIVENESS, Requirement.SAFETY, Requirement.MAJORITY)
                .filter(each -> !counted().contains(each))
                .forEach(each -> advice.put(each.toString(), Verdict.of(Map.of(), violations(each))));
        if (violations(Requirement.SAFETY).isEmpty() && !options.hasOwnRequests()) {
            Optional<Violation> odd = workload.checkers().oddReply().apply(history);
            advice.put("replies", Verdict.of(Map.of(), odd.stream().toList()));
        }
        if (violations(Requirement.LIVENESS).isEmpty()) {
            advice.put(
                    "answers",
                    Verdict.of(
                            Map.of(),
                            liveness().map(checker -> checker.warnings(workload::accesses)).orElse(List.of())));
        }
        quiet.flatMap(QuietRun.Deviations::warning)
                .ifPresent(warning -> advice.put("replies", Verdict.of(Map.of(), List.of(warning))));
        advice.values().removeIf(verdict -> verdict.violations().isEmpty());
        advice.putAll(further);
        return advice;
    }

    private List<Violation> violations(Requirement requirement) {
        return violations.computeIfAbsent(
                requirement,
                _ ->
                        switch (requirement) {
                            case LIVENESS ->
                                    deafness()
                                            .or(() -> ofModel(requirement))
                                            .or(recovery::stuck)
                                            .or(() ->
                                                    liveness().flatMap(checker -> checker.violation(options.stress())))
                                            .stream()
                                            .toList();
                            case SAFETY ->
                                    options.hasOwnRequests()
                                            ? ofModel(requirement).stream().toList()
                                            : Stream.concat(
                                                            audited.stream(),
                                                            safety.violations(history, audited).stream())
                                                    .toList();
                            case MAJORITY -> stalledMajority().stream().toList();
                            case NO_SERVICES -> serviceUse.violation().stream().toList();
                        });
    }

    private Optional<Violation> ofModel(Requirement requirement) {
        return quiet.map(found -> found.violations().get(requirement));
    }

    /** Whether requests failed, and the history has all faults. It lacks the single messages that a scenario loses. */
    private boolean hasFailuresToCheck() {
        return history.clientOps().anyMatch(op -> op.error() != null)
                && !options.hasOwnRequests()
                && !options.follows(Rule.TOLERATE_FAILED_REQUESTS)
                && (!options.hasPlan() || !options.plan().losesMessages());
    }

    private Optional<LivenessChecker> liveness() {
        return hasFailuresToCheck()
                ? Optional.of(new LivenessChecker(history, this::nodeOf, workload.coordination(), recovery.isChecked()))
                : Optional.empty();
    }

    private Optional<Violation> stalledMajority() {
        boolean applies =
                options.required().contains(Requirement.MAJORITY)
                        || workload.checkers().expects().contains(Expectation.FAILOVER);
        return applies && hasFailuresToCheck()
                ? MajorityChecker.in(history, options.settings().nodes(), this::nodeOf)
                : Optional.empty();
    }

    private Optional<Violation> deafness() {
        if (deafNodes.isEmpty()) {
            return Optional.empty();
        }
        List<Op> unanswered =
                history.clientOps()
                        .filter(op -> op.error() instanceof OpError.Timeout)
                        .filter(op ->
                                deafNodes.stream()
                                        .anyMatch(deaf ->
                                                deaf.nodes().contains(nodeOf(op))
                                                        && deaf.nanos().orElseThrow() <= op.time()))
                        .limit(1)
                        .toList();
        List<String> names = deafNodes.stream().flatMap(deaf -> deaf.nodes().stream()).distinct().toList();
        return Optional.of(
                new Violation(
                        DEAF_NODE,
                        List.of(),
                        unanswered,
                        _ -> List.of("Maelstrom stopped listening to " + Nouns.list(names) + ".")));
    }

    private String nodeOf(Op op) {
        return options.settings().nodeOf(op.process());
    }
}
