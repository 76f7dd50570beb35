/**
 * Tells the user about a finished run: why it failed, on the console and as a web page. {@link FinishedRun} is what is
 * told, and {@link StoredRun} reads it back from a folder. Uses {@code run} and what is below it.
 */
package bench.report;
