package bench.report.explain.trace.print;

import module java.base;
import bench.finding.Frame;
import bench.report.explain.trace.Trace.Step;

/** Makes the labels in the margin of a code listing, such as {@code 2,5} for a line that steps 2 and 5 executed. */
final class LineLabels {

    /** A label with more step numbers would push the code to the right, so it names only the first and the last. */
    private static final int MAX_STEPS_IN_LABEL = 3;

    private LineLabels() {}

    /**
     * Returns the label of each line: the numbers of the printed steps that have executed it. A line that only hidden
     * steps have executed names those, or it would look as if it had not run.
     *
     * @param markedLines the lines that the finding points to, whose labels begin with {@code >}
     */
    static Map<Frame, String> of(List<Step> allSteps, List<Step> printedSteps, List<Frame> markedLines) {
        Map<Frame, String> labels = labelsFrom(allSteps, allSteps);
        labels.putAll(labelsFrom(printedSteps, allSteps));
        for (Frame line : Set.copyOf(markedLines)) {
            labels.put(line, labels.containsKey(line) ? "> " + labels.get(line) : ">");
        }
        return labels;
    }

    /** Labels the lines of some steps. A step is numbered by its place among all steps. */
    private static Map<Frame, String> labelsFrom(List<Step> steps, List<Step> allSteps) {
        Map<Frame, SortedSet<Integer>> stepNumbersByLine = new HashMap<>();
        for (Step step : steps) {
            int number = allSteps.indexOf(step) + 1;
            for (Frame line : step.allLines().toList()) {
                stepNumbersByLine.computeIfAbsent(line, _ -> new TreeSet<>()).add(number);
            }
        }

        Map<Frame, String> labels = new HashMap<>();
        stepNumbersByLine.forEach((line, numbers) -> labels.put(line, labelFor(numbers)));
        return labels;
    }

    private static String labelFor(SortedSet<Integer> stepNumbers) {
        if (stepNumbers.size() > MAX_STEPS_IN_LABEL) {
            return stepNumbers.first() + ",…," + stepNumbers.last();
        }
        return stepNumbers.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}
