/** Prints the progress and the result of one run. Begin with {@link Summary}. */
package bench.report.console;
