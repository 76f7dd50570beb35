package bench.program.shell;

import module java.base;

/** The syntax tree of a shell script. It says which commands can run in which order, but not under which condition. */
interface ShellSyntax {

    sealed interface Command {}

    /** Assignments, and then a program with its arguments. Either may be missing. */
    record Simple(int line, List<Word> words) implements Command {}

    record Sequence(List<Command> commands) implements Command {}

    /** Exactly one of the branches runs. */
    record Choice(List<Command> branches) implements Command {}

    /** The body runs any number of times. */
    record Loop(Command body) implements Command {}

    record Subshell(Command body) implements Command {}

    record Pipeline(List<Command> commands) implements Command {}

    record FunctionDefinition(String name, Command body) implements Command {}

    record Redirected(int line, Command command, List<Redirection> redirections) implements Command {}

    /** @param isCopy whether the target is another descriptor, as in {@code 2>&1} */
    record Redirection(int descriptor, boolean isCopy, Word target) {}

    /** @param isAssignment whether it begins with {@code NAME=} */
    record Word(List<Part> parts, boolean isAssignment) {

        static Word of(Part... parts) {
            return new Word(List.of(parts), false);
        }
    }

    sealed interface Part {}

    record Text(String text) implements Part {}

    /** A pattern of file names, arithmetic, or the text of a file. Its inputs are expanded for their effects. */
    record Unknown(Word inputs) implements Part {}

    /** Such as {@code ${name:-operand}}. The operator of a plain {@code $name} is empty. */
    record Parameter(String name, String operator, Word operand, boolean isQuoted) implements Part {}

    record Substitution(Command command, boolean isQuoted) implements Part {}
}
