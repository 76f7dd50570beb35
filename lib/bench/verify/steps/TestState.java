package bench.verify.steps;

import module java.base;
import bench.check.raft.ElectionGrader;
import bench.engine.EngineKind;
import bench.finding.Code;
import bench.finding.Finding;
import bench.report.RunReport;
import bench.verify.SearchResult;
import bench.verify.TestResult;
import bench.verify.plan.Outcome;

/**
 * What the steps of a test have found so far. Each step gets it, and returns a changed copy.
 *
 * @param result   the verdict, if the test ended here
 * @param quietRun present once it has been made
 * @param official likewise
 */
public record TestState(
        TestResult result, SearchResult search, Optional<RunReport> quietRun, Optional<RunReport> official) {

    /** What a step returns. */
    record After(Outcome outcome, TestState state) {}

    TestState with(TestResult other) {
        return new TestState(other, search, quietRun, official);
    }

    TestState with(SearchResult other) {
        return new TestState(result, other, quietRun, official);
    }

    TestState withQuietRun(RunReport run) {
        return new TestState(result, search, Optional.of(run), official);
    }

    /** Upstream Maelstrom's run shows no latency, so a simulated one stays. */
    TestState withOfficialRun(TestResult run) {
        return official.isPresent() && run.ranOn(EngineKind.JEPSEN)
                ? this
                : new TestState(result, search, quietRun, run.runs().deciding());
    }

    /** The warnings on Raft that the result lacks, because another run than the deciding one has shown them. */
    List<Finding> raftWarningsOfOtherRuns() {
        List<Finding> all = new ArrayList<>();
        Stream.concat(official.stream(), quietRun.stream()).forEach(report -> all.addAll(report.run().findings()));
        search.swarm().ifPresent(swarm -> all.addAll(swarm.raftFindings()));
        boolean explainsElections =
                result.findings().errors().stream()
                        .anyMatch(error -> error.finding().code().equals(ElectionGrader.ANOMALY));
        return Stream.of(Code.RAFT_HALF_READ, Code.NEEDLESS_ELECTIONS)
                .filter(code -> code != Code.NEEDLESS_ELECTIONS || !explainsElections)
                .filter(code -> result.findings().ranked().stream().noneMatch(known -> known.finding().is(code)))
                .flatMap(code -> all.stream().filter(finding -> finding.is(code)).limit(1))
                .toList();
    }

    After after(Outcome outcome) {
        return new After(outcome, this);
    }
}
