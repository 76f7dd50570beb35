package bench.program.shell;

import module java.base;

/**
 * Decides from a shell script's text whether the script only starts Java. If so, its nodes can run in-process, and the
 * script need not run for each of them.
 *
 * <p>Such a script may find its folder, set variables, check conditions and print errors. It must start Java once, at
 * its end. This must hold on every branch, and for all scripts that it calls or sources.
 */
public final class StartScriptReader {

    /** How much of a script is read: several times the size of a generated start script. A jar may follow the text. */
    public static final int MAX_BYTES = 65_536;

    /** The reason for refusing a line or a variable that may differ between two starts of the script. */
    public static final String VARIES = "depends on the time or on a random number";

    /** The verdict on a script. */
    public sealed interface Result {}

    /**
     * The script only starts Java.
     *
     * @param line              describes the line that starts Java, such as {@code run.sh:3 (exec java Main)}
     * @param mayRedirectStderr whether Java's stderr may lead somewhere other than the node's stderr
     * @param varying           the variables that depend on the time or on a random number. The caller must check that
     *                          Java inherits none of them
     */
    public record OnlyStartsJava(String line, boolean mayRedirectStderr, Set<String> varying) implements Result {}

    /**
     * The script may do more than start Java.
     *
     * @param reason a sentence that names the offending line, without a full stop
     */
    public record Refused(String reason) implements Result {}

    private StartScriptReader() {}

    /**
     * Reads the scripts that a command would run in this folder and environment.
     *
     * @param diskVariable the variable with the path of the node's disk. A script that uses it is refused, because it
     *                     must run at each start of each node
     */
    public static Result read(List<String> command, Path folder, Map<String, String> environment, String diskVariable) {
        ScriptCursor cursor = new ScriptCursor();
        ShellInterpreter interpreter = new ShellInterpreter(cursor, environment, diskVariable);
        try {
            return interpreter.followUserCommand(command, folder);
        } catch (InvalidPathException e) {
            return new Refused(cursor.line() + " names a file with letters that this locale lacks");
        } catch (ShellScanner.SyntaxException e) {
            return new Refused(cursor.line().withNumber(e.line) + " uses shell syntax that the bench does not read");
        } catch (Refusal refusal) {
            return new Refused(refusal.getMessage());
        }
    }
}
