package bench.course;

import module java.base;
import bench.base.io.Resource;

/**
 * The prose of a level, from its section of {@code statements.txt}.
 *
 * @param task            the opening paragraph, in the lines of the file
 * @param labelledNotes   the notes on Java, services and faults, in the lines of the file
 * @param closingQuestion a question to think about after a pass, as one line
 * @param remarkOnPass    what a learner should know if the level passes without an edit, as one line
 */
record LevelProse(String task, String labelledNotes, String closingQuestion, Optional<String> remarkOnPass) {

    static final String QUESTION_LABEL = "Afterwards:";

    private static final String REMARK_LABEL = "On a pass:";

    /** Returns the texts of a level such as {@code 3a}. */
    static LevelProse of(String level) {
        String[] taskAndRest = section(level).split("\\r?\\n\\r?\\n", 2);
        String[] notesAndRest = taskAndRest[1].split(QUESTION_LABEL, 2);
        String[] questionAndRemark = notesAndRest[1].split(REMARK_LABEL, 2);

        boolean hasRemark = questionAndRemark.length == 2;
        Optional<String> remark = hasRemark ? Optional.of(asOneLine(questionAndRemark[1])) : Optional.empty();
        return new LevelProse(taskAndRest[0], notesAndRest[0].strip(), asOneLine(questionAndRemark[0]), remark);
    }

    /** Returns the text that follows a heading such as {@code == 3a}. */
    private static String section(String level) {
        String[] sections = Resource.text("bench/course/statements.txt").split("\\R== ");
        String[] headingAndBody =
                Stream.of(sections)
                        .map(section -> section.split("\\R", 2))
                        .filter(parts -> parts[0].equals(level))
                        .findFirst()
                        .orElseThrow();
        return headingAndBody[1];
    }

    private static String asOneLine(String text) {
        return text.strip().replaceAll("\\s+", " ");
    }
}
