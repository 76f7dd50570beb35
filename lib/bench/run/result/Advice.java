package bench.run.result;

import bench.check.Violation;
import bench.finding.Detail;
import bench.finding.Finding;

/** A violation that does not fail its run, as the detail of a warning. It needs neither the history nor the journal. */
public record Advice(Violation violation) implements Detail {

    public Finding toWarning() {
        return Finding.of(violation.anomaly(), Finding.Kind.VIOLATION, Finding.Severity.WARNING).with(this);
    }
}
