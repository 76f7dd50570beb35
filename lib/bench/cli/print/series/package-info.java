/**
 * Prints the results of the options that repeat one test many times: {@code --seeds}, {@code --exhaustive} and {@code
 * --check-determinism}, and those of soaks.
 */
package bench.cli.print.series;
