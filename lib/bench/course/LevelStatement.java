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

    /** Returns the full statement, which ends with the closing question and with links. */
    String fullText() {
        LevelProse prose = LevelProse.of(challenge.level());
        List<String> lines = new ArrayList<>(List.of(prose.task(), "", prose.labelledNotes()));
        stricterSection().ifPresent(lines::add);
        lines.add(rulesSection(new LevelRules(challenge).sentences(), COLUMNS));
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
        lines.add(rulesSection(new LevelRules(challenge).specificSentences(), columns));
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
}
