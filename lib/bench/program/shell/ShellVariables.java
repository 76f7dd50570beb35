package bench.program.shell;

import module java.base;
import bench.program.shell.ShellSyntax.Command;
import bench.program.shell.ShellSyntax.Parameter;
import bench.program.shell.ShellSyntax.Part;
import bench.program.shell.ShellSyntax.Substitution;
import bench.program.shell.ShellSyntax.Text;
import bench.program.shell.ShellSyntax.Unknown;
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

    /** Follows the command of a command substitution, and returns what that command may print. */
    private final Function<Command, Values> outputOf;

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

    ShellVariables(ShellState state, ScriptCursor cursor, String diskVariable, Function<Command, Values> outputOf) {
        this.state = state;
        this.cursor = cursor;
        this.diskVariable = diskVariable;
        this.outputOf = outputOf;
        this.onVaryingValue = () -> cursor.refuse(StartScriptReader.VARIES);
    }

    /** Returns the names of the variables that may hold a varying value. */
    Set<String> varying() {
        return varying;
    }

    /** Returns the values that a word may have. As in a shell, the value of an assignment is not split into fields. */
    Values expand(Word word) {
        return concat(word, word.isAssignment() ? this::valuesOf : this::splitValuesOf);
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
        Values values = expand(word);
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

    // ---- expanding the parts of a word ----

    private static Values concat(Word word, Function<Part, Values> expansion) {
        Values result = Values.EMPTY;
        for (Part part : word.parts()) {
            result = result.concat(expansion.apply(part));
        }
        return result;
    }

    private Values splitValuesOf(Part part) {
        Values values = valuesOf(part);
        return isUnquotedExpansion(part) ? values.map(ShellVariables::markFieldsAndGlobs) : values;
    }

    private static boolean isUnquotedExpansion(Part part) {
        return switch (part) {
            case Parameter parameter -> !parameter.isQuoted();
            case Substitution substitution -> !substitution.isQuoted();
            case Text _, Unknown _ -> false;
        };
    }

    /** The shell splits an unquoted expansion at whitespace, and expands its globs, whose results are unknown. */
    private static String markFieldsAndGlobs(String value) {
        return value.replaceAll("\\s+", Values.SPLIT).replaceAll("[*?\\[]", Values.ANY);
    }

    private Values valuesOf(Part part) {
        return switch (part) {
            case Text(String text) -> Values.of(text);
            case Parameter parameter -> expandParameter(parameter);
            case Substitution(Command command, _) -> outputOf.apply(command).map(ShellVariables::stripFinalLineBreaks);
            case Unknown(Word inputs) -> {
                concat(inputs, this::valuesOf); // only for its effects: it may read variables and run commands
                yield Values.UNKNOWN;
            }
        };
    }

    private static String stripFinalLineBreaks(String output) {
        return output.replaceFirst("\n+\\z", "");
    }

    /**
     * Expands a parameter such as <code>${name:-operand}</code>. An operator without a colon treats an empty variable
     * differently from an unset one. The state cannot distinguish the two, so such an operator gets both results.
     */
    private Values expandParameter(Parameter parameter) {
        checkRead(parameter.name());
        Values variable = state.get(parameter.name());
        Values operand = concat(parameter.operand(), this::valuesOf);
        Values result =
                switch (parameter.operator()) {
                    case "", "?", ":?" -> variable;
                    case ":-", ":=" -> variable.flatMap(value -> value.isEmpty() ? operand : Values.of(value));
                    case "-", "=" -> variable.mayBe("") ? variable.union(operand) : variable;
                    case "+", ":+" -> operand.union(Values.EMPTY);
                    case "%/*" -> variable.mapKnown(ShellVariables::removeLastComponent);
                    default -> Values.UNKNOWN;
                };

        boolean assignsDefault = parameter.operator().endsWith("=");
        if (assignsDefault) {
            state.set(parameter.name(), result);
        }
        return result;
    }

    private static String removeLastComponent(String path) {
        return path.replaceFirst("/[^/]*\\z", "");
    }
}
