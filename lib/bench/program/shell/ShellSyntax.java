package bench.program.shell;

import module java.base;

/**
 * The syntax tree of a shell script. It says which commands can run in which order, but not under which condition: an
 * {@code if} is its condition's commands, followed by a {@link Choice}.
 *
 * <p>A script consists of {@link Command}s, a simple command of {@link Word}s, and a word of {@link Part}s.
 */
interface ShellSyntax {

    sealed interface Command {}

    /** Assignments, followed by a program with its arguments, as in {@code A=1 java Main}. Either may be missing. */
    record Simple(int line, List<Word> words) implements Command {}

    record Sequence(List<Command> commands) implements Command {}

    /** Exactly one of the branches runs. */
    record Choice(List<Command> branches) implements Command {}

    /** The body runs any number of times, including never. */
    record Loop(Command body) implements Command {}

    record Subshell(Command body) implements Command {}

    record Pipeline(List<Command> stages) implements Command {}

    record FunctionDefinition(String name, Command body) implements Command {}

    record Redirected(int line, Command command, List<Redirection> redirections) implements Command {}

    /**
     * Connects a standard stream to a target.
     *
     * @param descriptor the file descriptor that is redirected
     * @param isCopy     whether the target is another descriptor, as in {@code 2>&1}
     * @param target     the name of a file, the number of a descriptor, or the text of a here-document
     */
    record Redirection(int descriptor, boolean isCopy, Word target) {

        static final int STDIN = 0;
        static final int STDOUT = 1;
        static final int STDERR = 2;

        static Redirection toFile(int descriptor, Word file) {
            return new Redirection(descriptor, false, file);
        }

        static Redirection toDescriptor(int descriptor, Word otherDescriptor) {
            return new Redirection(descriptor, true, otherDescriptor);
        }
    }

    /**
     * A word before its expansion. Its value is the concatenation of its parts.
     *
     * @param isAssignment whether the first part is the text {@code NAME=}
     */
    record Word(List<Part> parts, boolean isAssignment) {

        static Word of(List<Part> parts) {
            return new Word(parts, false);
        }

        static Word of(Part... parts) {
            return of(List.of(parts));
        }

        static Word literal(String text) {
            return of(new Text(text));
        }

        static Word assignment(Text nameAndEqualsSign, Part value) {
            return new Word(List.of(nameAndEqualsSign, value), true);
        }
    }

    sealed interface Part {}

    /** Literal text, without its quotes and backslashes. */
    record Text(String text) implements Part {}

    /**
     * A value that is not worked out, such as a glob, arithmetic, or the content of a file.
     *
     * @param inputs what the value is made from. These are still expanded, because they may run commands
     */
    record Unknown(Word inputs) implements Part {

        static final Unknown WITHOUT_INPUTS = new Unknown(Word.of());
    }

    /** A parameter expansion such as <code>${name:-operand}</code>, whose operator is {@code :-}. */
    record Parameter(String name, String operator, Word operand, boolean isQuoted) implements Part {

        /** Returns {@code $name}, whose operator and operand are empty. */
        static Parameter plain(String name, boolean isQuoted) {
            return new Parameter(name, "", Word.of(), isQuoted);
        }
    }

    /** A command substitution: {@code $(command)}, or a command in backquotes. */
    record Substitution(Command command, boolean isQuoted) implements Part {}
}
