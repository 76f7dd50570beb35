/**
 * Reads a shell script, without running it, to find out whether it only starts Java.
 *
 * <p>{@code ShellParser} turns the text into {@code ShellSyntax}. {@link StartScriptReader} follows every branch of it,
 * and refuses whatever {@code AllowedCommand} does not list. To know which file {@code "$here/common.sh"} is, it keeps
 * the possible {@code Values} of each variable in a {@code ShellState}: this is an abstract interpretation. It guards
 * against accidents, and is no sandbox, since a script that it refuses is run for each node.
 *
 * <p>This package is closed: it takes on no further command or syntax. A script that needs more runs as separate
 * processes, with a note that names its line. Change the reader only if it admits too much, or gives a false reason.
 */
package bench.program.shell;
