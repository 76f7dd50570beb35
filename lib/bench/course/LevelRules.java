package bench.course;

import module java.base;
import bench.base.io.Paragraph;
import bench.check.Requirement;
import bench.course.Catalogue.Challenge;
import bench.run.TestOption;
import bench.run.TestOptions;

/** Describes what the official test of a level checks, in sentences such as "The median latency is below 400 ms." */
record LevelRules(Challenge challenge) {

    /** The requirements that all challenges share, and that therefore say nothing about one level. */
    private static final Set<Requirement> GENERAL = Set.of(Requirement.LIVENESS, Requirement.SAFETY);

    /** Returns the rules that are new in this level, and then those of earlier levels. */
    List<String> sentences() {
        Set<String> familiar = rulesOfEarlierLevels();
        List<String> rules = rulesOf(challenge.test());
        rules.sort(Comparator.comparing(familiar::contains)); // moves the familiar rules to the end
        return rules;
    }

    /** Returns the {@link #sentences} without the {@link #GENERAL} rules. */
    List<String> specificSentences() {
        List<String> generalRules = GENERAL.stream().map(Requirement::rule).toList();
        return sentences().stream().filter(rule -> !generalRules.contains(rule)).toList();
    }

    private Set<String> rulesOfEarlierLevels() {
        return Catalogue.levels().stream()
                .takeWhile(earlier -> !earlier.level().equals(challenge.level()))
                .flatMap(earlier -> rulesOf(earlier.test()).stream())
                .collect(Collectors.toSet());
    }

    /** Returns a new list with one sentence for each thing that a test checks. */
    private static List<String> rulesOf(TestOptions test) {
        List<String> rules = new ArrayList<>(workloadRules(test));

        Double availability = test.get(TestOption.AVAILABILITY);
        if (availability != null) {
            rules.add("%s %% of the requests succeed.".formatted(Math.round(availability * 100)));
        }
        limitRule("Nodes exchange fewer than %s messages per operation.", test.limits().maxMsgsPerOp())
                .ifPresent(rules::add);
        limitRule("The median latency is below %s ms.", test.limits().maxMedianMillis()).ifPresent(rules::add);
        limitRule("The largest latency is below %s ms.", test.limits().maxLatencyMillis()).ifPresent(rules::add);

        rules.addAll(test.required().stream().sorted().map(Requirement::rule).toList());
        return rules;
    }

    /** Returns the sentence about a limit, or empty if the limit is null because the test does not have it. */
    private static Optional<String> limitRule(String format, Double limit) {
        return limit == null ? Optional.empty() : Optional.of(format.formatted(Math.round(limit)));
    }

    /**
     * Returns the entries of {@code checks.txt} that apply to a test. An entry's heading is a workload, either alone or
     * followed by a consistency model or a requirement, as in {@code kafka safety}.
     */
    private static List<String> workloadRules(TestOptions test) {
        String workload = test.workload();
        Set<String> headings = new HashSet<>();
        headings.add(workload);
        test.get(TestOption.CONSISTENCY_MODELS).forEach(model -> headings.add(workload + " " + model));
        test.required().forEach(requirement -> headings.add(workload + " " + requirement));

        return Paragraph.read("bench/course/checks.txt").stream()
                .filter(entry -> headings.contains(entry.headings().getFirst()))
                .map(entry -> entry.body().getFirst())
                .toList();
    }
}
