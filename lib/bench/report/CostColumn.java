package bench.report;

import module java.base;
import bench.check.Status;
import bench.run.result.Figures;

/** A column in the table that compares the designs of a class: one metric of one level, such as 3d's median latency. */
record CostColumn(String level, Metric metric) {

    /** The columns for the levels that are about cost. Only broadcast, level 3, has a stable latency. */
    static final List<CostColumn> ALL =
            List.of(
                    new CostColumn("3d", Metric.MESSAGES),
                    new CostColumn("3d", Metric.MEDIAN),
                    new CostColumn("3d", Metric.MAX),
                    new CostColumn("3e", Metric.MESSAGES),
                    new CostColumn("3e", Metric.MEDIAN),
                    new CostColumn("3e", Metric.MAX),
                    new CostColumn("5c", Metric.MESSAGES));

    /**
     * Something that is measured in an official run.
     *
     * @param field   its name in CSV and JSON, which is the same as in the JSON of a single test
     * @param heading its name in a table for people
     */
    record Metric(String field, String heading, Function<Figures, Double> value) {
        static final Metric MESSAGES = new Metric("msgs-per-op", "msg/op", Figures::msgsPerOp);
        static final Metric MEDIAN = new Metric("median-ms", "median ms", Figures::medianMillis);
        static final Metric MAX = new Metric("max-ms", "max ms", Figures::maxMillis);
    }

    /**
     * Returns a person's value, or null if there is none. A level that is not passed has none, because a node that
     * loses values, or ignores one limit, would look cheap.
     */
    Double valueFor(ClassroomTable.Person person) {
        if (person.verdictsByLevel().get(level) != Status.VALID) {
            return null;
        }
        return metric.value().apply(person.metricsByLevel().getOrDefault(level, Figures.NONE));
    }

    /** Returns a person's value as people read it, or a dash if there is none. */
    String textFor(ClassroomTable.Person person) {
        Double value = valueFor(person);
        return value == null ? "-" : Figures.digits(value);
    }
}
