/**
 * Writes the results of tests for other programs: the files of {@code --json} and {@code --junit}.
 */
package bench.cli.print.file;
