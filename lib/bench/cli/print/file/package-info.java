/**
 * Writes the results of tests for other programs: the files of {@code --json} and {@code --junit}. {@link
 * bench.cli.print.file.ResultFiles} decides what they hold at each moment of a command. {@link
 * bench.cli.print.file.OutputFile} keeps such an option from replacing a user's own file.
 */
package bench.cli.print.file;
