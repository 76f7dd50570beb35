package bench.verify.steps;

import module java.base;
import bench.check.Status;
import bench.check.Violation;
import bench.check.raft.checklist.ElectionGrader;
import bench.finding.Code;
import bench.finding.Finding;
import bench.report.RunExplainer;
import bench.report.RunReport;
import bench.report.explain.Explanation;
import bench.report.explain.Explanations;
import bench.report.explain.ViolationDetail;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.result.Advice;
import bench.run.result.RunResult;
import bench.search.swarm.RunFinding;
import bench.search.swarm.SwarmResult;
import bench.verify.TestResult;
import bench.verify.TestSpec;
import bench.workload.file.Reach;

/**
 * Collects the warnings of all runs of a test, and adds to its result those that the deciding run lacks. Each warning
 * is reported once, with the command that shows it.
 */
final class TestWarnings {

    private final TestSpec spec;
    private final RunExplainer explainer;

    /** The warnings of the runs that have passed, in the order of those runs. */
    private final List<Explanation> ofPassedRuns = new ArrayList<>();

    /** The errors and warnings of the other runs. */
    private final List<Explanation> ofFailedRuns = new ArrayList<>();

    private final Set<String> succeededTypes = new HashSet<>();
    private Reach reach = Reach.NONE;

    TestWarnings(TestSpec spec, RunExplainer explainer) {
        this.spec = spec;
        this.explainer = explainer;
    }

    /**
     * Takes a run that has been explained.
     *
     * @param isRepeatable whether the run's seed repeats it
     */
    void add(RunReport report, boolean isRepeatable) {
        RunResult run = report.run();
        if (run.simulatorGaveUp()) {
            return; // its findings are about the simulator
        }
        TestOptions options = isRepeatable ? run.test() : run.test().reset(TestOption.SEED);
        String command = run.test().hasPlan() ? "" : spec.commandFor(options);
        List<Explanation> problems = run.ending() == Status.VALID ? ofPassedRuns : ofFailedRuns;
        report.findings().problems().forEach(problem -> problems.add(problem.shownBy(command)));
        succeededTypes.addAll(run.succeededTypes());
        reach = reach.plus(run.reach());
    }

    void add(SwarmResult search) {
        add(search.runFindings(), search.coverage().succeededTypes());
        reach = reach.plus(search.coverage().reach());
    }

    /** Takes the findings of runs that have passed, and the types of request that have succeeded in them. */
    void add(List<RunFinding> findings, Set<String> typesInRuns) {
        for (RunFinding found : findings) {
            if (!found.isNote()) {
                Explanation warning = explainer.explainWarning(found.finding(), found.shownBy());
                ofPassedRuns.add(warning.shownBy(spec.commandFor(found.shownBy())));
            }
        }
        succeededTypes.addAll(typesInRuns);
    }

    /** Returns the result with all warnings that hold for the test as a whole. */
    TestResult complete(TestResult result) {
        // A run may fail without failing the test, such as a quiet run in real time that passes when it is repeated.
        // If the test fails, the problems of such runs are its symptoms, and only their caveats say something new.
        Explanations ofFailed = new Explanations(ofFailedRuns).asWarnings();
        List<Explanation> candidates = new ArrayList<>(ofPassedRuns);
        candidates.addAll(result.isValid() ? ofFailed.ranked() : ofFailed.with(Finding.Kind.CAVEAT));

        TestResult completed = result.keepingFindings(finding -> !isRefuted(finding));
        for (Explanation candidate : candidates) {
            if (!isRefuted(candidate.finding()) && !isRedundant(candidate.finding(), completed)) {
                completed = completed.withFindings(new Explanations(List.of(candidate)));
            }
        }
        return completed;
    }

    /** Returns what a workload file has reached in all runs, or has missed. A scenario claims nothing of that kind. */
    List<Finding> judgeReach(boolean hasSearched) {
        TestOptions options = spec.options();
        if (options.hasPlan() || options.isQuietRun()) {
            return List.of();
        }
        return options.fileWorkload().map(workload -> workload.judge(reach, hasSearched)).orElse(List.of());
    }

    /** Whether a warning says that a type of request never succeeded, although it did in another run. */
    private boolean isRefuted(Finding warning) {
        Optional<Violation> advice =
                warning.detail(ViolationDetail.class)
                        .map(ViolationDetail::violation)
                        .or(() -> warning.detail(Advice.class).map(Advice::violation));
        return advice.flatMap(Violation::typeWithOnlyErrors).filter(succeededTypes::contains).isPresent();
    }

    private static boolean isRedundant(Finding warning, TestResult result) {
        for (Explanation problem : result.findings().problems()) {
            Finding known = problem.finding();
            boolean saysMore = warning.is(Code.NEEDLESS_ELECTIONS) && known.code().equals(ElectionGrader.ANOMALY);
            if (saysMore || known.isAboutSameAs(warning)) {
                return true;
            }
        }
        return false;
    }
}
