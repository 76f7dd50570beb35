package bench.report.finding;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Times;
import bench.check.Violation;
import bench.history.Op;
import bench.history.OpError;
import bench.net.Cluster;
import bench.report.explain.Hint;
import bench.report.explain.Story;
import bench.report.finding.Finding.Kind;
import bench.report.finding.Finding.Severity;
import bench.run.client.Conduct;
import bench.run.result.Judge;

/**
 * Something that a node did wrong, and that the history does not show: an exception, a line that made it deaf, a reply
 * that nobody could use. It fails no test by itself.
 *
 * @param nanos  when it first happened
 * @param isLate whether the node took longer than its client waits
 */
public record Incident(long nanos, Finding finding, boolean isLate) {

    public Incident(long nanos, Finding finding) {
        this(nanos, finding, false);
    }

    /** One incident for all nodes that went deaf by the same mistake. */
    public static List<Incident> ofDeafNodes(List<Cluster.Warning> deaf) {
        return deaf.stream().collect(Collectors.groupingBy(Cluster.Warning::kind, LinkedHashMap::new,
                Collectors.toList())).values().stream().map(Incident::ofSameMistake).toList();
    }

    private static Incident ofSameMistake(List<Cluster.Warning> same) {
        Cluster.Warning first = same.getFirst();
        List<String> text = new ArrayList<>(List.of("%s went deaf at %s, because %s.".formatted(first.node(),
                Times.seconds(first.nanos()), first.mistake())));
        if (!first.line().isEmpty()) {
            text.add("The line was: " + first.line());
        }
        List<String> others = same.stream().map(Cluster.Warning::node).distinct().skip(1).toList();
        if (!others.isEmpty()) {
            text.add("%s made the same mistake.".formatted(Nouns.list(others, 2)));
        }
        return new Incident(first.nanos(), new Finding(Kind.DEAF_NODE, Severity.WARNING, "a deaf node",
                new Story(text, Hint.named("went-deaf").lines(), List.of())));
    }

    /** Whether a reply may be late or missing depends on the faults, so that is left to the liveness checker. */
    public static List<Incident> ofMisconduct(List<Conduct.Misconduct> all) {
        return all.stream().filter(each -> each.offence() != Conduct.Offence.SILENCE).map(each -> {
            boolean isLate = each.offence() == Conduct.Offence.LATE;
            Severity severity = isLate ? Severity.NOTE : Severity.WARNING;
            return new Incident(each.nanos(), new Finding(Kind.PROTOCOL, severity, "a node " + each.offence().words(),
                    new Story(List.of(each.describe()), List.of(each.offence().advice()), List.of())), isLate);
        }).toList();
    }

    /** Whether it is the malformed reply that ended one of a violation's operations. */
    boolean isQuotedBy(Violation violation) {
        return finding.kind() == Kind.PROTOCOL && violation.operations().stream()
                .anyMatch(op -> op.time() == nanos && op.error() instanceof OpError.Malformed);
    }

    /** Whether it came before a violation was proven. An exceeded limit follows from no single event. */
    boolean mayHaveCaused(Violation violation) {
        return finding.kind().isCause() && finding.severity() != Severity.NOTE
                && !violation.anomaly().equals(Judge.LIMITS)
                && nanos <= violation.operations().stream().mapToLong(Op::time).max().orElse(Long.MAX_VALUE);
    }
}
