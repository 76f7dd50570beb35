import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.check.SetFull;
import bench.check.Verdict;
import bench.check.Violation;
import bench.history.History;
import bench.history.Op;
import bench.report.explain.Explanation;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.print.ExplanationLayout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Which events of a {@link WrittenRun} a trace has, and how it folds them. The cases are in traces.txt. Each ends with
 * a finding: a value is {@code lost}, the cluster is {@code stuck}, or an {@code invariant} broke at a node and a time.
 * This writes the traces again, to be read in the diff:
 *
 * <pre>REWRITE=1 lib/bin/jbang tests/AllTests.java SliceTest</pre>
 */
class SliceTest {

    private static final CasesFile FILE = CasesFile.named("bench/report/explain/trace/traces.txt");

    private final WrittenRun run = new WrittenRun();

    static List<String> cases() throws IOException {
        return FILE.cases();
    }

    @ParameterizedTest
    @MethodSource("cases")
    void aRunHasTheseSteps(String text) throws IOException {
        FILE.check(
                text,
                line -> {
                    run.add(line);
                    return line.endsWith(" ->") ? steps(line.split(" ")) : List.of();
                });
    }

    private List<String> steps(String[] finding) {
        History history = run.history();
        List<Op> last = List.of(history.ops().getLast());
        Violation named = new Violation("failed-requests", List.of(), last, _ -> List.of("It fails."));
        Verdict verdict =
                switch (finding[0]) {
                    case "lost" -> new SetFull("broadcast").check(history);
                    case "stuck" -> Verdict.of(Map.of(), List.of(named.atEnd()));
                    default ->
                            Verdict.of(
                                    Map.of(),
                                    List.of(
                                            named.at(
                                                    new Violation.NodeTurn(
                                                            finding[1],
                                                            (long) (Double.parseDouble(finding[2]) * 1e9)))));
                };
        Explanation leading = new Explainer(history, run::replay).leading(Map.of("workload", verdict));
        assertEquals(1, leading.trace().steps().stream().filter(step -> step.role() == Trace.Role.FAILURE).count());
        return ExplanationLayout.unabridged(leading).table(110).rows();
    }
}
