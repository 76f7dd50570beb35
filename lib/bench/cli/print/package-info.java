/**
 * Prints the events and the result of a test. Begin with {@link TestPrinter}. The subpackages have the progress line
 * ({@code progress}), the tables of a profile ({@code table}), the results of many runs ({@code series}), and the files
 * for other programs ({@code file}).
 */
package bench.cli.print;
