package bench.program.shell;

import module java.base;
import bench.program.shell.ShellSyntax.Command;
import bench.program.shell.ShellSyntax.Text;
import bench.program.shell.ShellSyntax.Word;

/**
 * Expands the words of a start script and assigns its variables, and refuses two kinds of use: of the node's disk, and
 * of varying values.
 *
 * <p>A value is <em>varying</em> if it depends on the time or on a random number. Comparing two starts of the script
 * may not reveal that, since {@code $(date +%F)} changes only once a day. What happens depends on where such a value
 * goes: an assignment makes its variable varying, too; a log may contain it; and any other use is refused.
 *
 * <p>The node's <em>disk</em> is the folder whose files survive a restart. A script that uses this folder has to run at
 * each start of each node.
 */
final class ShellVariables {

    /** Matches an expanded word of the form {@code NAME=value}. */
    static final String ASSIGNMENT = "(?s)\\w+=.*";

    private final ShellState state;
    private final ScriptCursor cursor;
    private final WordExpander expander;

    /** The name of the variable with the path of the node's disk. */
    private final String diskVariable;

    /** The variables that may hold a varying value. At first, these are the shell's clocks and random numbers. */
    private final Set<String> varying =
            new TreeSet<>(Set.of("EPOCHSECONDS", "EPOCHREALTIME", "SECONDS", "RANDOM", "SRANDOM"));

    /**
     * What to do when a varying value is read. By default, the script is refused. While an assignment or a word for a
     * log is expanded, {@link #expandWith} puts another action here. It cannot be a parameter: in {@code a=$(date)},
     * the value is read by a nested command, which the interpreter follows without knowing of the assignment.
     */
    private Runnable onVaryingValue;

    /**
     * Creates the variables of one reading of a script.
     *
     * @param outputOf follows a command substitution, and returns what that may print
     */
    ShellVariables(ShellState state, ScriptCursor cursor, String diskVariable, Function<Command, Values> outputOf) {
        this.state = state;
        this.cursor = cursor;
        this.diskVariable = diskVariable;
        this.expander = new WordExpander(state, outputOf, this::checkRead);
        this.onVaryingValue = () -> cursor.refuse(StartScriptReader.VARIES);
    }

    /** Returns the names of the variables that may hold a varying value. */
    Set<String> varying() {
        return varying;
    }

    /** Returns the values that a word may have. */
    Values expand(Word word) {
        return expander.expand(word);
    }

    /** Expands a word that only affects a log, such as its text or its file name, and so may vary. */
    Values expandForLog(Word word) {
        return expandWith(() -> {}, word);
    }

    /** Expands a word of the form {@code NAME=value}. If the value varies, the variable is marked as varying. */
    Values expandAssignment(Word word) {
        return expandWith(() -> varying.add(assignedName(word)), word);
    }

    private static String assignedName(Word assignment) {
        Text nameAndEqualsSign = (Text) assignment.parts().getFirst();
        return nameAndEqualsSign.text().replace("=", "");
    }

    private Values expandWith(Runnable ifVarying, Word word) {
        Runnable outer = onVaryingValue;
        onVaryingValue = ifVarying;
        Values values = expander.expand(word);
        onVaryingValue = outer;
        return values;
    }

    /** Carries out an expanded assignment. Each of its possible values has the form {@code NAME=value}. */
    void assign(Values assignment) {
        cursor.require(assignment.allMatch(ASSIGNMENT), "sets variables whose names the script does not show");
        state.followBranches(assignment.all(), this::assignOne);
    }

    private void assignOne(String assignment) {
        String[] nameAndValue = assignment.split("=", 2);
        requireNotDisk(nameAndValue[0]);
        state.set(nameAndValue[0], Values.of(nameAndValue[1]));
    }

    /** Reports that the script reads a varying value here, such as the output of {@code date}. */
    void reportVaryingValue() {
        onVaryingValue.run();
    }

    private void checkRead(String variable) {
        requireNotDisk(variable);
        if (varying.contains(variable)) {
            reportVaryingValue();
        }
    }

    private void requireNotDisk(String variable) {
        cursor.require(!variable.equals(diskVariable), "uses the node's disk");
    }
}
