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
 * Works out the values that a word may have.
 *
 * @param outputOf follows a command substitution, and gives what that may print
 * @param onUse    gets the name of each variable that is read
 */
record WordExpander(ShellState state, Function<Command, Values> outputOf, Consumer<String> onUse) {

    Values expand(Word word) {
        return expand(word, !word.isAssignment());
    }

    private Values expand(Word word, boolean splits) {
        Values result = Values.EMPTY;
        for (Part part : word.parts()) {
            result =
                    result.concat(
                            switch (part) {
                                case Text(String text) -> Values.of(text);
                                case Unknown(Word inputs) -> expand(inputs, false).flatMap(_ -> Values.UNKNOWN);
                                case Parameter parameter ->
                                        splitIf(splits && !parameter.isQuoted(), valuesOf(parameter));
                                case Substitution(Command command, boolean isQuoted) ->
                                        splitIf(
                                                splits && !isQuoted,
                                                outputOf.apply(command)
                                                        .map(output -> output.replaceFirst("\n+\\z", "")));
                            });
        }
        return result;
    }

    private static Values splitIf(boolean isUnquoted, Values values) {
        return !isUnquoted
                ? values
                : values.map(value -> value.replaceAll("\\s+", Values.SPLIT).replaceAll("[*?\\[]", Values.ANY));
    }

    /** An empty variable may also be unset, which matters to the operators without a colon. */
    private Values valuesOf(Parameter parameter) {
        onUse.accept(parameter.name());
        Values own = state.get(parameter.name());
        Values operand = expand(parameter.operand(), false);
        Values result =
                switch (parameter.operator()) {
                    case "", "?", ":?" -> own;
                    case ":-", ":=" -> own.flatMap(value -> value.isEmpty() ? operand : Values.of(value));
                    case "-", "=" -> own.mayBe("") ? own.or(operand) : own;
                    case "+", ":+" -> operand.or(Values.EMPTY);
                    case "%/*" -> own.mapKnown(value -> value.replaceFirst("/[^/]*\\z", ""));
                    default -> Values.UNKNOWN;
                };
        if (parameter.operator().endsWith("=")) {
            state.set(parameter.name(), result);
        }
        return result;
    }
}
