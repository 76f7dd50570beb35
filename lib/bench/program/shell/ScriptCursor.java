package bench.program.shell;

import module java.base;
import bench.base.text.Printable;

/** Tracks which line of which shell script is being read, so that a {@link Refusal} can name that line. */
final class ScriptCursor {

    /** The limit for nested calls of functions and scripts. In a start script, only recursion goes deeper. */
    private static final int MAX_CALL_DEPTH = 16;

    /** A longer line is shortened in messages. */
    private static final int MAX_QUOTED_CHARACTERS = 70;

    /**
     * A line of a script.
     *
     * @param script the whole text of the file
     * @param number counts from 1; 0 stands for the command that the user has typed, which is in no file
     */
    record Line(String file, String script, int number) {

        static final Line USER_COMMAND = new Line("", "", 0);

        Line withNumber(int otherNumber) {
            return new Line(file, script, otherNumber);
        }

        /** Describes the line as the subject of a sentence, such as {@code run.sh:2 (echo starting)}. */
        @Override
        public String toString() {
            if (number == 0) {
                return "The command";
            }
            String text = script.split("\n", -1)[number - 1].strip();
            String quoted = Printable.truncated(text, MAX_QUOTED_CHARACTERS);
            return Printable.text("%s:%d (%s)".formatted(ShellPaths.basename(file), number, quoted));
        }
    }

    private Line line = Line.USER_COMMAND;
    private int callDepth;

    Line line() {
        return line;
    }

    /** Moves to another line of the current file. */
    void moveTo(int lineNumber) {
        line = line.withNumber(lineNumber);
    }

    /**
     * Moves to a function or a script while its commands are followed, and then back to the caller. After an exception,
     * the cursor stays where that was thrown, so that the message can name the line.
     */
    void visit(Line callee, Runnable commands) {
        require(callDepth < MAX_CALL_DEPTH, "calls itself");
        Line caller = line;
        line = callee;
        callDepth++;
        commands.run();
        callDepth--;
        line = caller;
    }

    /** Refuses the script at the current line, unless the condition holds. */
    void require(boolean condition, String reasonOtherwise) {
        if (!condition) {
            refuse(reasonOtherwise);
        }
    }

    /** Refuses the script at the current line, by throwing a {@link Refusal}. */
    void refuse(String reason) {
        throw new Refusal(line.toString(), reason);
    }
}
