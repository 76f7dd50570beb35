/** Prints the results of searches, and writes the files of {@code --json} and {@code --junit}. */
package bench.cli.print;
