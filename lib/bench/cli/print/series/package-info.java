/**
 * Prints the results of the commands that repeat one test many times: {@code why}, {@code --seeds}, {@code
 * --exhaustive} and {@code --check-determinism}.
 */
package bench.cli.print.series;
