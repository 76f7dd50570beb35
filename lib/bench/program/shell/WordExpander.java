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
 * Works out the strings that a word of a shell script may expand to, given the possible values of the variables.
 *
 * @param outputOf follows the command of a command substitution, and returns what that command may print
 * @param onRead   is called with the name of each variable that is read
 */
record WordExpander(ShellState state, Function<Command, Values> outputOf, Consumer<String> onRead) {

    /** Expands a word. As in a shell, the value of an assignment is not split into fields. */
    Values expand(Word word) {
        boolean splitsFields = !word.isAssignment();
        return expandParts(word, splitsFields);
    }

    private Values expandWithoutSplitting(Word word) {
        return expandParts(word, /* splitsFields= */ false);
    }

    private Values expandParts(Word word, boolean splitsFields) {
        Values result = Values.EMPTY;
        for (Part part : word.parts()) {
            Values values = valuesOf(part);
            if (splitsFields && isUnquotedExpansion(part)) {
                values = values.map(WordExpander::markFieldsAndGlobs);
            }
            result = result.concat(values);
        }
        return result;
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
            case Substitution(Command command, _) -> outputOf.apply(command).map(WordExpander::stripFinalLineBreaks);
            case Unknown(Word inputs) -> {
                expandWithoutSplitting(inputs); // only for its effects: it may read variables and run commands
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
        onRead.accept(parameter.name());
        Values variable = state.get(parameter.name());
        Values operand = expandWithoutSplitting(parameter.operand());
        Values result =
                switch (parameter.operator()) {
                    case "", "?", ":?" -> variable;
                    case ":-", ":=" -> variable.flatMap(value -> value.isEmpty() ? operand : Values.of(value));
                    case "-", "=" -> variable.mayBe("") ? variable.union(operand) : variable;
                    case "+", ":+" -> operand.union(Values.EMPTY);
                    case "%/*" -> variable.mapKnown(WordExpander::removeLastComponent);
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
