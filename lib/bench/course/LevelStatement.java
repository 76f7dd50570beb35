package bench.course;

import module java.base;
import bench.base.text.LineWrapper;
import bench.course.Catalogue.Challenge;
import bench.finding.Finding;
import bench.report.BeyondFlyIo;
import bench.report.explain.FindingText;

/**
 * Composes the statement of a level: the page that tells a learner what to build, and what the test checks.
 *
 * <p>The page begins with what is new in the level: the task, the Java that it needs, its services, its faults and its
 * rules. Then follow the protocol, which all levels of a challenge share, and a question to think about afterwards. The
 * prose comes from {@code statements.txt}, and the rules are derived from the level's official test.
 */
record LevelStatement(Challenge challenge) {

    /** The width of the page. */
    private static final int COLUMNS = 80;

    /** The width of the column on the left, which has labels such as {@code Faults:}. */
    private static final int LABEL_COLUMNS = 12;

    private static final String RULES_LABEL = "Checked:";

    /** Returns the whole statement. */
    String text() {
        LevelProse prose = LevelProse.of(challenge.level());
        String question =
                LineWrapper.wrap(LevelProse.QUESTION_LABEL + " " + prose.closingQuestion(), LABEL_COLUMNS, COLUMNS);
        return prose.task() + "\n" + stricterSection() + rulesSection() + protocolSection() + question + references();
    }

    /** Returns the lines that say what the bench checks beyond fly.io's own test, or "" if there is nothing to say. */
    private String stricterSection() {
        Optional<Finding> addedChecks = BeyondFlyIo.noteForTest(challenge.test());
        if (addedChecks.isEmpty() || !challenge.isFlyIos()) {
            return "";
        }
        String description = FindingText.of(addedChecks.get()).title();
        return LineWrapper.wrap("Stricter:   " + description, LABEL_COLUMNS, COLUMNS) + "\n";
    }

    /** Returns the level's rules, each on its own lines. */
    private String rulesSection() {
        List<String> rules = new LevelRules(challenge).sentences();
        String indented =
                rules.stream()
                        .map(rule -> LineWrapper.wrap(" ".repeat(LABEL_COLUMNS) + rule, LABEL_COLUMNS, COLUMNS))
                        .collect(Collectors.joining("\n"));
        // The label overwrites the start of the first line's indentation.
        return indented.replaceFirst(" ".repeat(RULES_LABEL.length()), RULES_LABEL);
    }

    /** Returns the example messages, which are the workload's help page without its first paragraph. */
    private String protocolSection() {
        String helpPage = WorkloadPage.of(challenge.workload()).orElseThrow().text();
        String examples = helpPage.split("\n\n", 2)[1];
        return "\n\nRequests (>) and their replies (<):\n" + LineWrapper.reflow(examples, COLUMNS) + "\n\n";
    }

    private String references() {
        String help = "\nSee also:   maelstrom help terms; for Java, maelstrom help helper";
        if (!challenge.isFlyIos()) {
            return help;
        }
        return help + "\nAt fly.io:  https://fly.io/dist-sys/" + challenge.level() + "/";
    }
}
