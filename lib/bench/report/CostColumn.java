package bench.report;

import module java.base;
import bench.check.Status;
import bench.report.ClassroomTable.Metrics;
import bench.run.result.Figures;

/** A column in the table that compares the designs of a class: one metric of one level, such as 3d's median latency. */
record CostColumn(String level, Metric metric) {

    /** The columns for the levels that are about cost. Only broadcast, level 3, has a stable latency. */
    static final List<CostColumn> ALL =
            List.of(
                    new CostColumn("3d", Metric.MESSAGES),
                    new CostColumn("3d", Metric.BYTES),
                    new CostColumn("3d", Metric.MEDIAN),
                    new CostColumn("3d", Metric.MAX),
                    new CostColumn("3e", Metric.MESSAGES),
                    new CostColumn("3e", Metric.BYTES),
                    new CostColumn("3e", Metric.MEDIAN),
                    new CostColumn("3e", Metric.MAX),
                    new CostColumn("5c", Metric.MESSAGES),
                    new CostColumn("5c", Metric.BYTES));

    /** The columns in the order of CSV and JSON. Bytes come last, because scripts count on the other positions. */
    static final List<CostColumn> FOR_SCRIPTS =
            Stream.concat(
                            ALL.stream().filter(column -> column.metric() != Metric.BYTES),
                            ALL.stream().filter(column -> column.metric() == Metric.BYTES))
                    .toList();

    /**
     * Something that is measured in an official run.
     *
     * @param field    its name in CSV and JSON. Where the JSON of a single test has the metric, the name is the same
     * @param quantity the first part of its heading in a table for people
     * @param unit     the rest of that heading, with its separator
     */
    record Metric(String field, String quantity, String unit, Function<Metrics, Double> value) {
        static final Metric MESSAGES = new Metric("msgs-per-op", "msg", "/op", run -> run.figures().msgsPerOp());
        static final Metric BYTES = new Metric("bytes-per-op", "bytes", "/op", Metrics::bytesPerOperation);
        static final Metric MEDIAN = new Metric("median-ms", "median", " ms", run -> run.figures().medianMillis());
        static final Metric MAX = new Metric("max-ms", "max", " ms", run -> run.figures().maxMillis());
    }

    /** Returns a text such as {@code 3d msg/op} or {@code 3e median ms}. */
    String heading() {
        return level + " " + metric.quantity() + metric.unit();
    }

    /** Returns the heading in three lines. */
    String narrowHeading() {
        return String.join("\n", level, metric.quantity(), metric.unit().strip());
    }

    /**
     * Returns a person's value, or null if there is none. A level that is not passed has none, because a node that
     * loses values, or ignores one limit, would look cheap.
     */
    Double valueFor(ClassroomTable.Person person) {
        if (person.verdictsByLevel().get(level) != Status.VALID) {
            return null;
        }
        Metrics metrics = person.metricsByLevel().get(level);
        return metrics == null ? null : metric.value().apply(metrics);
    }

    /** Returns a person's value as people read it, or a dash if there is none. */
    String textFor(ClassroomTable.Person person) {
        Double value = valueFor(person);
        return value == null ? "-" : Figures.digits(value);
    }
}
