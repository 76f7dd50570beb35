package bench.verify.steps;

import module java.base;
import bench.check.raft.checklist.ElectionGrader;
import bench.finding.Code;
import bench.finding.Finding;
import bench.report.explain.Explanation;
import bench.report.explain.Explanations;
import bench.report.explain.FindingText;
import bench.search.swarm.RunFinding;
import bench.search.swarm.SwarmResult;
import bench.verify.TestResult;
import bench.verify.TestSpec;
import bench.verify.TestState;

/** Collects the warnings that a test's result lacks, because they come from other runs than the deciding one. */
final class OtherRunWarnings {

    /**
     * The warnings of {@code --invariants raft}. They may help to understand a failure, so they are reported whatever
     * the verdict is. Other warnings would only distract from a failure, so they are reported only after a pass.
     */
    private static final List<Code> RAFT_CHECK_WARNINGS =
            List.of(Code.RAFT_HALF_READ, Code.RAFT_OWN_VOTE_FORGOTTEN, Code.NEEDLESS_ELECTIONS);

    private OtherRunWarnings() {}

    /** Returns the first warning of each code that the result does not have yet. */
    static Explanations of(TestSpec spec, TestState state) {
        Set<String> reportedCodes = new HashSet<>();
        state.result().findings().ranked().forEach(known -> reportedCodes.add(known.finding().code()));

        List<Explanation> candidates = new ArrayList<>(ofOfficialAndQuietRun(state));
        candidates.addAll(ofRandomizedRuns(spec, state));

        List<Explanation> warnings = new ArrayList<>();
        for (Explanation candidate : candidates) {
            Finding warning = candidate.finding();
            if (!reportedCodes.contains(warning.code()) && isUseful(warning, state.result())) {
                reportedCodes.add(warning.code());
                warnings.add(candidate);
            }
        }
        return new Explanations(warnings);
    }

    /** Returns the {@link #RAFT_CHECK_WARNINGS} of the official run and the quiet run, in the order of that list. */
    private static List<Explanation> ofOfficialAndQuietRun(TestState state) {
        List<Finding> findings = new ArrayList<>();
        state.official().ifPresent(run -> findings.addAll(run.report().run().findings()));
        state.quietRun().ifPresent(report -> findings.addAll(report.run().findings()));

        List<Explanation> warnings = new ArrayList<>();
        for (Code code : RAFT_CHECK_WARNINGS) {
            findings.stream().filter(finding -> finding.is(code)).map(FindingText::of).forEach(warnings::add);
        }
        return warnings;
    }

    /** Returns the warnings of valid randomized runs, each with the command that shows it. */
    private static List<Explanation> ofRandomizedRuns(TestSpec spec, TestState state) {
        List<RunFinding> found = state.search().swarm().map(SwarmResult::runFindings).orElse(List.of());
        return found.stream()
                .filter(RunFinding::isWarning)
                .map(warning -> FindingText.ofOtherRun(warning.finding(), spec.commandFor(warning.shownBy())))
                .toList();
    }

    private static boolean isUseful(Finding warning, TestResult result) {
        if (warning.is(Code.NEEDLESS_ELECTIONS) && reportsFailedElection(result)) {
            return false; // that error makes a warning on elections redundant
        }
        return result.isValid() || RAFT_CHECK_WARNINGS.stream().anyMatch(warning::is);
    }

    private static boolean reportsFailedElection(TestResult result) {
        return result.findings().errors().stream()
                .anyMatch(error -> error.finding().code().equals(ElectionGrader.ANOMALY));
    }
}
