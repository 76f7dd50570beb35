/**
 * Reads a shell script, without running it, to find out whether it only starts Java.
 *
 * <p>{@link StartScriptReader} is the entry point. {@code ShellParser} turns the text into {@code ShellSyntax}.
 * {@code ShellInterpreter} follows every branch of that tree, and refuses whatever {@code AllowedCommand} does not
 * list. To know which file {@code "$here/common.sh"} is, it keeps the possible {@code Values} of each variable in a
 * {@code ShellState}. This technique is called abstract interpretation.
 *
 * <p>The check guards against accidents. It is not a sandbox, since a script that it refuses is run for each node.
 *
 * <p>This package is closed: it takes on no further command or syntax. A script that needs more runs as separate
 * processes, with a note that names its line. Change the reader only if it admits too much, or gives a false reason.
 */
package bench.program.shell;
