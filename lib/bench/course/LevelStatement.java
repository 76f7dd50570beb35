package bench.course;

import module java.base;
import bench.base.io.Paragraph;
import bench.base.text.LineWrapper;
import bench.check.Requirement;
import bench.course.Catalogue.Challenge;
import bench.finding.Finding;
import bench.report.BeyondFlyIo;
import bench.report.explain.FindingText;
import bench.run.TestOption;
import bench.run.TestOptions;

/**
 * Composes the statement of a level: the page that tells a learner what to build, and what the test checks.
 *
 * <p>The page begins with what is new in the level: the task, the Java that it needs, its services, its faults and its
 * rules. Then follows the protocol, which all levels of a challenge share. The prose comes from {@code statements.txt},
 * and the rules are derived from the level's official test.
 *
 * <p>There are two forms. The full one is for {@code maelstrom help}. The short one is for {@code maelstrom watch},
 * where it should fit the window.
 */
record LevelStatement(Challenge challenge) {

    /** The width of the full statement. */
    private static final int COLUMNS = 80;

    /** The short statement is no wider than this in any window, because longer lines are hard to read. */
    private static final int MAX_COLUMNS = 100;

    /** The width of the column on the left, which has labels such as {@code Faults:}. */
    private static final int LABEL_COLUMNS = 12;

    private static final String RULES_LABEL = "Checked:";

    private static final String NO_SERVICES = "Services:   None are needed.";

    /** Matches the line break before a label such as {@code Faults:}. */
    private static final Pattern BEFORE_LABEL = Pattern.compile("\\R(?=\\S)");

    /** The requirements that all challenges share, and that therefore say nothing about one level. */
    private static final Set<Requirement> GENERAL = Set.of(Requirement.LIVENESS, Requirement.SAFETY);

    /** Returns the full statement, which ends with the closing question and with links. */
    String fullText() {
        LevelProse prose = LevelProse.of(challenge.level());
        List<String> lines = new ArrayList<>(List.of(prose.task(), "", prose.labelledNotes()));
        stricterSection().ifPresent(lines::add);
        lines.add(rulesSection(rules(), COLUMNS));
        lines.add("");
        lines.add(protocolSection(COLUMNS));
        lines.add("");
        lines.add(LineWrapper.wrap(LevelProse.QUESTION_LABEL + " " + prose.closingQuestion(), LABEL_COLUMNS, COLUMNS));
        lines.add(references());
        return String.join("\n", lines);
    }

    /** Returns only what a learner needs to solve this level, in as few rows as a window of this width allows. */
    String shortText(int windowColumns) {
        int columns = Math.min(windowColumns, MAX_COLUMNS);
        LevelProse prose = LevelProse.of(challenge.level());
        List<String> lines = new ArrayList<>(List.of(refill(prose.task(), 0, columns), ""));
        for (String note : BEFORE_LABEL.split(prose.labelledNotes())) {
            if (!note.equals(NO_SERVICES)) {
                lines.add(fitNote(note, columns));
            }
        }
        lines.add(rulesSection(specificRules(), columns));
        lines.add("");
        lines.add(protocolSection(columns).replace("\n\n", "\n"));
        return String.join("\n", lines);
    }

    /** Fits a labelled note to a width. Notes that may contain code or commands keep their line breaks. */
    private static String fitNote(String note, int columns) {
        boolean isPlainProse = note.startsWith("Services:") || note.startsWith("Faults:");
        return isPlainProse ? refill(note, LABEL_COLUMNS, columns) : LineWrapper.reflow(note, columns);
    }

    /** Joins the lines of a paragraph, and breaks it again for this width. */
    private static String refill(String paragraph, int indent, int columns) {
        return LineWrapper.wrap(paragraph.replaceAll("\\R *", " "), indent, columns);
    }

    /** Returns the lines that say what the bench checks beyond fly.io's own test, if there is anything to say. */
    private Optional<String> stricterSection() {
        Optional<Finding> addedChecks = BeyondFlyIo.noteForTest(challenge.test());
        if (addedChecks.isEmpty() || !challenge.isFlyIos()) {
            return Optional.empty();
        }
        String description = FindingText.of(addedChecks.get()).title();
        return Optional.of(LineWrapper.wrap("Stricter:   " + description, LABEL_COLUMNS, COLUMNS));
    }

    /** Returns the rules, each on its own lines. */
    private static String rulesSection(List<String> rules, int columns) {
        String indented =
                rules.stream()
                        .map(rule -> LineWrapper.wrap(" ".repeat(LABEL_COLUMNS) + rule, LABEL_COLUMNS, columns))
                        .collect(Collectors.joining("\n"));
        // The label overwrites the start of the first line's indentation.
        return indented.replaceFirst(" ".repeat(RULES_LABEL.length()), RULES_LABEL);
    }

    /** Returns the example messages, which are the workload's help page without its first paragraph. */
    private String protocolSection(int columns) {
        String helpPage = WorkloadPage.of(challenge.workload()).orElseThrow().text();
        String examples = helpPage.split("\n\n", 2)[1];
        return "Requests (>) and their replies (<):\n" + LineWrapper.reflow(examples, columns);
    }

    private String references() {
        String help = "See also:   maelstrom help terms; for Java, maelstrom help helper";
        if (!challenge.isFlyIos()) {
            return help;
        }
        return help + "\nAt fly.io:  https://fly.io/dist-sys/" + challenge.level() + "/";
    }

    // ---- the rules, in sentences such as "The median latency is below 400 ms." ----

    /** Returns the rules that are new in this level, and then those of earlier levels. */
    private List<String> rules() {
        Set<String> familiar = rulesOfEarlierLevels();
        List<String> rules = rulesOf(challenge.test());
        rules.sort(Comparator.comparing(familiar::contains)); // moves the familiar rules to the end
        return rules;
    }

    /** Returns the {@link #rules} without the {@link #GENERAL} rules. */
    private List<String> specificRules() {
        List<String> generalRules = GENERAL.stream().map(Requirement::rule).toList();
        return rules().stream().filter(rule -> !generalRules.contains(rule)).toList();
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
